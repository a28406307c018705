import { mspIdOf } from '#trace/organizationOf.ts';
import type { Incident } from '../basics/incident.ts';

export const isFaultOf = ({ nodes, place }: Pick<Incident, 'nodes' | 'place'>, msp: string): boolean =>
  place.organization === msp || nodes.some((id) => mspIdOf(id) === msp);
