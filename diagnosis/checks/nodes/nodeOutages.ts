import { nodeIncident } from '../../outages/nodeIncidents.ts';
import type { Check } from '../check.ts';

/** Finds the nodes that did not work, each with the best supported reason. */
export const nodeOutage: Check = ({ timeline, outages }) =>
  outages.filter((one) => !one.isIsolated).map((one) => nodeIncident(timeline, one));
