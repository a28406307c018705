import type { Incident } from '#diagnosis/basics/incident.ts';
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { render } from '#trace/texts/render.ts';
import type { RecordedIncidents } from './incidentsOf.ts';

/** Other nodes may notice a fault, and its end, this much later than the faulty node itself. */
const TOLERANCE_MS = 30_000;

const OF_NODES: readonly IncidentKind[] = [
  'node_down',
  'node_frozen',
  'node_unreachable',
  'quorum_lost',
  'state_database_unavailable',
];

/** For each incident kind in a partial recording, the other kinds that the whole recording may assign to the same fault. */
const ALSO: Partial<Record<IncidentKind, readonly IncidentKind[]>> = {
  node_down: ['quorum_lost', 'state_database_unavailable'],
  node_unreachable: [...OF_NODES, 'orderer_removed'],
  no_leader: [...OF_NODES, 'orderer_removed'],
  peer_behind: [...OF_NODES, 'chaincode_unavailable', 'no_leader'],
  transactions_slow: [...OF_NODES, 'no_leader'],
  transactions_failing: OF_NODES,
  orderer_not_consenter: ['orderer_removed'],
  blocks_overdue: ['quorum_lost', 'no_leader'],
  node_cut_off: OF_NODES,
  peer_censored: OF_NODES,
  misconfiguration: OF_NODES,
};
/** These kinds name the affected node, and say that the cause is unknown. */
const OF_VICTIMS: ReadonlySet<IncidentKind> = new Set<IncidentKind>(['peer_behind', 'node_cut_off']);

/** A gateway's error suggests several causes at once. This suspicion is true if a node was out, which is one of them. */
const NEEDED_PEER_IS_OUT = /a needed peer has no external endpoint, is down, is cut off/;

/** Returns the statements of a partial recording's incidents that the whole recording contradicts. */
export function incidentContradictions(whole: RecordedIncidents, part: RecordedIncidents): string[] {
  return part.incidents.flatMap((incident) => {
    const { kind, nodes, from, to } = incident;
    const said = `${from} to ${to}: ${kind} of [${nodes.join(', ')}]: ${render(incident.cause).en}`;
    // A notice blames nobody. Its lines belong to a fault that only the whole recording shows, or are a notice there too.
    const isNotice = incident.isNotice === true;
    const same = whole.incidents.filter(
      (one) =>
        (one.kind === kind || isNotice || ALSO[kind]?.includes(one.kind) === true) &&
        Date.parse(from) >= Date.parse(one.from) - TOLERANCE_MS &&
        Date.parse(from) <= endOf(one) + TOLERANCE_MS,
    );
    if (same.length === 0) {
      return `It did not happen: ${said}`;
    }
    if (isNotice) {
      return [];
    }
    const guilty = new Set(same.flatMap((one) => one.nodes));
    if (kind.startsWith('transactions_') && !isTrueHarm(whole, part, incident)) {
      return `They were not harmed: ${said}`;
    }
    if (kind.startsWith('transactions_') && incident.certainty !== 'unknown' && !isTrueSuspicion(incident, same)) {
      return `It had another cause: ${said}`;
    }
    // A delay is correctly placed at a peer that waits for the blocks of a failed orderer.
    const isOfVictim = OF_VICTIMS.has(kind) || (kind === 'transactions_slow' && incident.place.stage === 'deliver');
    if (!isOfVictim && !nodes.every((node) => guilty.has(wholeId(whole, node)))) {
      return `The node was not at fault: ${said}`;
    }
    const isEffect =
      !same.some((one) => one.kind === kind) && (isOfVictim || nodes.length === 0 || kind === 'peer_censored');
    return isEffect || same.some((one) => endOf(incident) >= endOf(one) - TOLERANCE_MS)
      ? []
      : `It had not ended: ${said}`;
  });
}

const isTrueSuspicion = ({ certainty, cause }: Incident, same: readonly Incident[]): boolean =>
  certainty === 'suspected' &&
  NEEDED_PEER_IS_OUT.test(render(cause).en) &&
  same.some(({ kind }) => OF_NODES.includes(kind));

/** Whether the whole recording ties most of the incident's transactions to incidents. A partial recording may know only a prefix of an ID. */
function isTrueHarm(whole: RecordedIncidents, part: RecordedIncidents, incident: Incident): boolean {
  const harmed = whole.incidents.flatMap((one) => transactionsOf(whole, one));
  const own = transactionsOf(part, incident);
  const confirmed = own.filter((id) => harmed.some((one) => one.startsWith(id)));
  return confirmed.length > own.length / 2;
}

const transactionsOf = ({ affected, related }: RecordedIncidents, { id }: Incident): string[] =>
  [...(affected.get(id) ?? []), ...(related?.get(id) ?? [])].map(({ txId }) => txId);

const endOf = ({ to }: Incident): number => (to === null ? Infinity : Date.parse(to));

/** Returns a node's ID in the whole recording. A partial recording may know it only by its file name, address or consenter ID. */
function wholeId({ network, incidents }: RecordedIncidents, id: string): string {
  const seat = /^consensus node (\d+)$/.exec(id)?.[1];
  const name = id.slice(id.indexOf('/') + 1);
  const channel = incidents.find((one) => one.channel !== null)?.channel;
  const known = network.resolve(seat === undefined ? { name, address: name } : { seat: `${channel}/${seat}` }).id;
  return network.nodes.find((node) => node.id === known || node.id.includes(`/${name}.`))?.id ?? id;
}
