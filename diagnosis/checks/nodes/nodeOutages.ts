import { nodeIncident } from '../../hypotheses/ofNodes/nodeIncidents.ts';
import { isBeyond } from '../../outages/restarts.ts';
import type { Check } from '../../hypotheses/check.ts';

/** Finds the nodes that did not work, each with the best supported reason. */
export const nodeOutage: Check = ({ timeline, outages, harms }) =>
  outages.filter((one) => !one.isIsolated && !isBeyond(one, harms)).map((one) => nodeIncident(timeline, one));
