import type { Identity, Trace } from '../../shared/api/types.ts';
import { mspOf } from '../../shared/model/names.ts';

/** All nodes in the trace, each once: participants, ends of edges, missing and unobserved peers. */
export function identitiesOf(trace: Trace): Map<string, Identity> {
  const found = new Map(trace.participants.map((participant) => [participant.id, participant]));
  const orderers = new Set(
    trace.edges.flatMap((edge) =>
      edge.point === 'broadcast' ? [edge.to] : edge.point === 'deliver' && edge.from !== null ? [edge.from] : [],
    ),
  );
  const others = [
    ...trace.edges.flatMap((edge) => (edge.from === null ? [edge.to] : [edge.from, edge.to])),
    ...trace.missing,
    ...trace.unobserved,
  ];
  for (const id of others) {
    if (found.has(id)) {
      continue;
    }
    found.set(id, {
      id,
      kind: orderers.has(id) ? 'orderer' : 'peer',
      msp: mspOf(id),
    });
  }
  return found;
}

/** Whether a peer made calls for the client, or was asked to. */
export const isGateway = ({ id, kind }: Identity, { edges }: Trace): boolean =>
  kind === 'peer' &&
  edges.some(({ point, from, to }) =>
    point === 'gateway' ? to === id : (point === 'endorse' || point === 'broadcast') && from === id,
  );
