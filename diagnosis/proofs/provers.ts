import { memoised } from '#base/memoised.ts';
import { EXITS, type NodeEventKind } from '#trace/record/nodeEvents.ts';
import { causeOf, isHearsay } from '../causes/findCause.ts';
import { BY_EVENT } from '../checks/requests/reportedCauses.ts';
import type { Signals } from '../hypotheses/check.ts';
import { APART_MS, IN_FLIGHT_MS } from '../signals/durations.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import { consentersOf } from '../signals/consenters.ts';
import { isOfNode } from '../hypotheses/ofNodes/nodeIncidents.ts';
import { newAddressesOf } from '../reach/newAddresses.ts';
import { changesOf } from '../signals/changes.ts';
import { reportsOfCalls } from '../signals/loggedLines.ts';
import { probeFailuresOf } from '../signals/probeFailures.ts';
import type { Report } from '../signals/reports.ts';
import { between, byTime, endOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { CauseProof, ProofKind } from '../basics/proofKinds.ts';

/** Looks for one kind of proof of a hypothesis. */
export type Prover = (signals: Signals, hypothesis: Hypothesis) => CauseProof | null;

const reportsByRecord = memoised((signals: Signals) => {
  const { timeline } = signals;
  const ofNodes = timeline.reports.filter(({ isEnd }) => !isEnd);
  return Map.groupBy([...ofNodes, ...probeFailuresOf(timeline), ...reportsOfCalls(signals)], ({ record }) => record);
});

const citedIds = ({ evidence }: Hypothesis): string[] => evidence.flatMap(({ records }) => records);

/** What the records that a hypothesis cites really say. A prover trusts these reports, and not the words of the hypothesis. */
const citedReports = (signals: Signals, hypothesis: Hypothesis): Report[] =>
  citedIds(hypothesis).flatMap((id) => reportsByRecord(signals).get(id) ?? []);

const provedBy = (kind: ProofKind, record: string | undefined): CauseProof | null =>
  record === undefined ? null : { kind, records: [record] };

const startsOf = memoised(({ evidence, names }: Timeline) =>
  evidence.network
    .factsAt('node.start')
    .map(({ id, record }) => ({
      at: Date.parse(record['@timestamp']),
      node: names.ofWriter(record, record.ftl.sender),
      record: id,
    }))
    .toSorted(byTime),
);

/** The events in which a node or an error states the fault itself, whatever their words. */
const EVENTS: Partial<Record<NodeEventKind, IncidentKind>> = {
  ...BY_EVENT,
  disk_full: 'disk_full',
  channel_stopped: 'channel_stopped',
  state_database_unreachable: 'state_database_unavailable',
  consenter_removed: 'orderer_removed',
};

/** Each blamed node logged its exit or its fault. A start proves that the process before it has ended. */
export const ownLog: Prover = (signals, hypothesis) => {
  const { kind, nodes, from } = hypothesis;
  const own = citedReports(signals, hypothesis).filter(({ source }) => source !== 'probe');
  const isLastWord = (one: Report) =>
    EXITS.has(one.kind) || EVENTS[one.kind] === kind || causeOf(one.message)?.incident === kind;
  const starts = between(startsOf(signals.timeline), from - IN_FLIGHT_MS, endOf(hypothesis) + APART_MS);
  const records = nodes.flatMap((id) => {
    const start = kind === 'node_down' || kind === 'node_crashing' ? starts.find(({ node }) => node === id) : undefined;
    return (own.find((one) => one.node === id && isLastWord(one)) ?? start)?.record ?? [];
  });
  return nodes.length > 0 && records.length === nodes.length ? { kind: 'own_log', records } : null;
};

const containerRecords = memoised(
  ({ evidence }: Timeline) => new Set(evidence.network.factsAt('container.event').map(({ id }) => id)),
);

export const platformEvent: Prover = ({ timeline }, hypothesis) =>
  provedBy(
    'platform_event',
    citedIds(hypothesis).find((id) => containerRecords(timeline).has(id)),
  );

/** An error states this kind of fault, and the catalogue knows no other cause of it. */
export const statingError: Prover = (signals, hypothesis) => {
  const { kind } = hypothesis;
  const states = ({ kind: event, message, release, says, missingChannel }: Report) => {
    const cause = causeOf(message, release);
    const isUnserved = missingChannel !== null || says.has('following') || says.has('no_channel');
    const isClear = cause?.isAmbiguous === false && !isHearsay(message, cause);
    return (
      EVENTS[event] === kind ||
      (kind === 'orderer_not_consenter' && isUnserved) ||
      // These two kinds stand for any reason that has no kind of its own.
      (isClear && (cause.incident === kind || kind === 'repeated_error' || kind === 'misconfiguration'))
    );
  };
  const logged = citedReports(signals, hypothesis).filter(({ source }) => source !== 'probe');
  return provedBy('error', logged.find(states)?.record);
};

/** A node responded to FTL with the fault. A timeout does not count. */
export const probeResponse: Prover = (signals, hypothesis) => {
  const responses = citedReports(signals, hypothesis).filter(({ source }) => source === 'probe');
  return provedBy('probe', responses.find(({ kind }) => kind !== 'not_answering')?.record);
};

/** A node was missed, and the same process wrote a record afterwards. So it was not down. */
export const bothEnds: Prover = (signals, hypothesis) => {
  const keptRunning = (id: string, at: number) => signals.timeline.nextLife(id, at + IN_FLIGHT_MS)?.isStart === false;
  if (hypothesis.kind === 'node_frozen' && isOfNode(hypothesis)) {
    const { node, from } = hypothesis.outage;
    return keptRunning(node, from) ? { kind: 'both_ends', records: citedIds(hypothesis).slice(0, 1) } : null;
  }
  const failed = citedReports(signals, hypothesis).filter(({ source, other }) => source !== 'probe' && other !== null);
  const reportsBack = (one: Report) => failed.some(({ node, other }) => node === one.other && other === one.node);
  return provedBy('both_ends', failed.find((one) => keptRunning(one.other!, one.at) || reportsBack(one))?.record);
};

/** The hypothesis cites a change that its check tied to the calls, or a link to an address that has never worked since its update. */
export const recordedChange: Prover = ({ timeline }, hypothesis) => {
  const cited = new Set(citedIds(hypothesis));
  const texts = new Set(hypothesis.evidence.map(({ text }) => text));
  const isCited =
    changesOf(timeline).some(({ text }) => texts.has(text)) ||
    newAddressesOf(timeline)
      .keys()
      .some(({ reports }) => cited.has(reports[0]!.record));
  return isCited ? { kind: 'change', records: [] } : null;
};

/** Only a configuration says how many orderers a channel has. */
export const countedQuorum: Prover = ({ timeline }, { channel }) =>
  (channel === null ? timeline.channels : [channel]).some((one) => consentersOf(timeline, one).isComplete)
    ? { kind: 'recomputed', records: [] }
    : null;

/** FTL verified signatures, or more orderers report the misbehaviour than may be faulty. */
export const verifiedAccusation: Prover = (_signals, { accusation }) =>
  accusation === undefined || accusation.basis === 'reported' ? null : { kind: 'recomputed', records: [] };

/** The peers wrote the reason into the block. */
export const validationCode: Prover = (_signals, { harm }) =>
  harm?.effect === 'invalid' ? { kind: 'recomputed', records: [] } : null;

/** For the kinds whose check is itself a calculation or a measurement, and infers nothing. */
export const byItsCheck =
  (kind: 'recomputed' | 'measurement'): Prover =>
  () => ({ kind, records: [] });
