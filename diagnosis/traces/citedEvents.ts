import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { causeOf } from '../causes/findCause.ts';
import { readMessage } from '../signals/readMessage.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { isAboutUnknownCaller } from '#trace/findings/eventSentence.ts';
import { nameOf } from '#trace/findings/wording.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { EXITS, type NodeEvent, type NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { Trace } from '#trace/trace.ts';
import type { Incident } from '../basics/incident.ts';

/** Lines about the same failure are written at most this far apart. */
const SAME_MOMENT_MS = 100;
/** A report this long after a transaction may still explain it, because a silent node shows the reason only when a timeout expires. */
const SHOWN_WITHIN_MS = 30 * SECOND_MS;

/** These events concern one request without naming it, or are not failures. */
const NEVER_CITED: ReadonlySet<NodeEventKind> = new Set([
  'request_refused',
  'endorsements_differ',
  'certificate_expires',
  'unrecognised',
]);

/** Problems that can be too small for an incident, with the findings that they explain. */
const MINOR: Readonly<Partial<Record<NodeEventKind, readonly FindingCode[]>>> = {
  no_leader: ['rejected_by_orderer', 'never_ordered', 'outcome_unknown', 'slow_stage'],
  query_without_index: ['slow_stage', 'no_response'],
  state_database_error: ['slow_stage', 'no_response'],
  chaincode_overdue: ['slow_stage', 'no_response'],
  disk_slow: ['slow_stage', 'late_commit'],
};

/** The period from a transaction's first step until the last time at which a node can report what delayed it. */
function periodOf({ state, startedAt, endedAt, commits, missing, findings }: Trace) {
  const times = [startedAt, endedAt, ...commits.map(({ at }) => at)].flatMap((at) =>
    at === null ? [] : Date.parse(at),
  );
  const isWaiting = state === 'unknown' || missing.length > 0 || findings.some(({ code }) => code === 'no_response');
  const last = Math.max(...times) + SAME_MOMENT_MS;
  return { first: Math.min(...times), last, shownBy: isWaiting ? last + SHOWN_WITHIN_MS : last };
}

/** No incident counts a transaction whose records simply end. Returns the incidents that affected the nodes on its path at that time. */
export function incidentsInTheWay(
  trace: Trace,
  incidents: readonly Incident[],
  orderers: readonly string[],
): Incident[] {
  if (trace.state !== 'unknown' || trace.block !== null) {
    return [];
  }
  const { first, shownBy } = periodOf(trace);
  const needed = new Set([...orderers, ...trace.participants.map(({ id }) => id)]);
  return incidents.filter(
    ({ area, channel, nodes, from, to, isNotice }) =>
      !isNotice &&
      (channel ?? trace.channel) === trace.channel &&
      (area === 'ordering' || nodes.some((id) => needed.has(id))) &&
      Date.parse(from) <= shownBy &&
      (to === null || Date.parse(to) >= first),
  );
}

/** The nodes' reports about the incidents, or about a minor problem, while the transaction ran. Reports from a node at fault come first. */
export function citedEvents(trace: Trace, incidents: readonly Incident[], events: readonly NodeEvent[]): NodeEvent[] {
  const { first, last, shownBy } = periodOf(trace);
  const evidence = new Set(incidents.flatMap((incident) => incident.evidence.flatMap(({ records }) => records)));
  const rankOf = ({ node, kind }: NodeEvent) =>
    Number(kind === 'no_leader' || incidents.some(({ nodes }) => nodes.includes(node)));
  return events
    .filter((event) => {
      const { node, kind, ended, records } = event;
      if (!canConcern(trace, event)) {
        return false;
      }
      const offset = (trace.clockOffsets[node] ?? 0) / 1000;
      const [from, to] = [Date.parse(event.from) + offset, Date.parse(event.to) + offset];
      if (records.some((id) => evidence.has(id))) {
        // An ended problem can still explain a transaction in a block, because a peer has to catch up afterwards.
        return from <= shownBy && (!ended || to >= first || trace.block !== null);
      }
      // Also match events that the incident's evidence omits. A lasting problem is reported every minute, a wrong setting only once.
      const isCurrent = to + (ended ? 0 : MINUTE_MS) >= first;
      const isOfIncident = (incident: Incident) =>
        incident.kind === 'misconfiguration'
          ? !ended &&
            trace.participants.some(({ id }) => id === node) &&
            causeOf(event.message)?.incident === incident.kind
          : incident.nodes.includes(node) && !EXITS.has(kind) && isCurrent;
      // Cite the unreachable peer only if no incident blames another node, because such an incident has better evidence.
      if (incidents.every(({ nodes }) => nodes.every((id) => id === node)) && leftTooFewPeers(trace, event)) {
        return from <= last && isCurrent;
      }
      if (MINOR[kind] === undefined) {
        return from <= last && incidents.some(isOfIncident);
      }
      const findings = trace.findings.filter(({ code }) => MINOR[kind]?.includes(code));
      if (kind === 'no_leader') {
        return findings.length > 0 && from <= last && to >= first;
      }
      // The first or last report must fall within the transaction, because nothing is known about the time between them.
      const until = kind === 'chaincode_overdue' ? shownBy : last;
      return (
        findings.some(({ identities }) => identities?.includes(node)) &&
        [from, to].some((at) => at >= first && at <= until)
      );
    })
    .toSorted((a, b) => rankOf(b) - rankOf(a) || a.from.localeCompare(b.from));
}

/**
 * Whether the gateway peer found too few endorsers while it could not reach a peer of another organisation. Just after a start, that is not
 * an incident.
 */
const leftTooFewPeers = ({ findings }: Trace, { kind, node, other }: NodeEvent): boolean =>
  kind === 'peer_unreachable' &&
  mspIdOf(other ?? '') !== mspIdOf(node) &&
  findings.some(
    ({ code, identities, message }) =>
      code === 'endorsement_failed' && identities?.includes(node) && readMessage(message).says.has('too_few_peers'),
  );

function canConcern({ channel, chaincode }: Trace, event: NodeEvent): boolean {
  const { kind, other } = event;
  if (NEVER_CITED.has(kind) || isAboutUnknownCaller(event) || (event.channel ?? channel) !== channel) {
    return false;
  }
  if (!kind.startsWith('chaincode_') || other === null || chaincode === null) {
    return true;
  }
  // A package ID begins with its label, which usually is the chaincode's name and version.
  return ['_', ':'].some((separator) => `${nameOf(other)}:`.startsWith(chaincode + separator));
}
