import { SECOND_MS } from '#base/timeUnits.ts';
import type { Point } from '#trace/record/points.ts';
import type { eventRecords } from '#trace/topology/eventRecords.ts';
import type { Network } from '#trace/topology/network.ts';
import { NO_LONGER_ATTEMPTED, type NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { NodeNames } from './nodeNames.ts';
import { type ReadMessage, readMessage } from './readMessage.ts';
import { between, byTime } from './time.ts';
import { refusedIn } from './troubledTransaction.ts';

/** One record of a problem or of its end. Unlike a `NodeEvent`, it keeps the time and the message of each occurrence. */
export interface Report extends ReadMessage {
  readonly at: number;
  /** For a probe: the node that was asked. */
  readonly node: string;
  readonly kind: NodeEventKind;
  readonly channel: string | null;
  readonly other: string | null;
  readonly isEnd: boolean;
  /** The node's release of Go Fabric, if known. With it, `causeOf` confirms or rules out known defects. */
  readonly release?: string | undefined;
  /** Only for the error of a transaction: the MSP ID of the organisation that started it, or null if unknown. */
  readonly starter?: string | null;
  /** The number of such lines in this burst so far, if they were counted. */
  readonly count?: number;
  /** The identity that a refused caller claimed. */
  readonly refused?: string | undefined;
  readonly record: string;
  /** FTL's own nodes and its probes report the end of each problem. Go's logs often do not. */
  readonly source: 'log' | 'node' | 'probe';
}

export const isCrash = ({ kind }: Report): boolean => kind === 'panic' || kind === 'start_failed';
export const isUntraced = ({ kind }: Report): boolean => kind === 'call_failed' || kind === 'call_slow';

/** The facts of one kind that orderers recorded about a channel, sorted by time. `origin` says who recorded each, where and when. */
export const ordererFacts = (network: Network, names: NodeNames, point: Point) =>
  network.factsAt(point).flatMap(({ id, record, record: { ftl } }) => {
    const [at, orderer] = [Date.parse(record['@timestamp']), names.ofWriter(record, ftl.sender)];
    return ftl.channel === undefined ? [] : { ftl, origin: { at, orderer, channel: ftl.channel, record: id } };
  });

type Origin = Readonly<ReturnType<typeof ordererFacts>[number]['origin']>;

/** Which node an orderer regarded as the leader, starting at a time. */
export interface LeaderView extends Origin {
  readonly leader: string | null;
  /** BFT's leaders take turns, so this one led only for a few blocks. */
  readonly isRotating: boolean;
  /** The orderer has heard from this leader. One of FTL's BFT orderers also computes a leader from its ledger when it starts. */
  readonly isHeard: boolean;
  /** The number of the BFT view. Only FTL's own orderers report it. */
  readonly bftView: number | null;
}

/** A request by one of FTL's BFT orderers to replace a leader. */
interface LeaderComplaint extends Origin {
  readonly leader: string;
  readonly reason: string | undefined;
  /** How long the orderer had not heard from the leader, if that is the reason for the complaint. */
  readonly waitedMs: number | null;
}

/** Sorted by time. */
export function reportsOf(
  records: ReturnType<typeof eventRecords>,
  names: NodeNames,
  { views, complaints }: { readonly views: readonly LeaderView[]; readonly complaints: readonly LeaderComplaint[] },
): Report[] {
  const reports = records.flatMap(({ id, record, release }): Report | [] => {
    const { event, sender, receiver, channel, stage, error, source, duration_us } = record.ftl;
    if (event === undefined || error === NO_LONGER_ATTEMPTED) {
      return [];
    }
    const at = Date.parse(record['@timestamp']);
    const node = names.ofWriter(record, sender);
    // The error of a call may quote the request, so it states no facts about nodes.
    const read = readMessage((event === 'call_failed' ? error?.split(': ')[0] : error) ?? '');
    // FTL's BFT orderers state the wait in the complaint that they record with the report.
    const complaint = read.says.has('heartbeat_timeout')
      ? between(complaints, at - SECOND_MS, at + SECOND_MS).find(
          (one) => one.orderer === node && one.channel === channel,
        )
      : undefined;
    // Detect a wait that began under an earlier leader. A frozen orderer learns of a new leader and blames it for the time before.
    const isOfNewLeader =
      read.leaderSeat !== null &&
      read.waitedMs !== null &&
      between(views, at - read.waitedMs / 2, at - 1).some(
        (one) =>
          one.orderer === node && one.channel === channel && one.leader === names.ofSeat(channel, read.leaderSeat!),
      );
    return {
      ...read,
      message: error ?? '',
      ...(isOfNewLeader && { leaderSeat: null }),
      at,
      node,
      release,
      kind: event,
      channel: channel ?? null,
      other: receiver === undefined ? null : names.of(receiver),
      isEnd: stage === 'ended',
      waitedMs: duration_us === undefined ? (complaint?.waitedMs ?? read.waitedMs) : duration_us / 1000,
      ...(record.ftl.duplicates !== undefined && { count: record.ftl.duplicates + 1 }),
      refused: refusedIn(record.ftl),
      record: id,
      source: source === 'log' ? 'log' : record['service.node.name'] === undefined ? 'probe' : 'node',
    };
  });
  return withLaterEnds(reports);
}

/**
 * Dates the end of a problem at least a millisecond after its last report, because only a later sign proves a recovery. One of FTL's nodes
 * reports a failure and tries again in the same step, so both records can be in the same millisecond.
 */
function withLaterEnds(reports: readonly Report[]): Report[] {
  const failedAt = new Map<string, number>();
  const dated = reports.map((report) => {
    const { at, node, kind, source, isEnd } = report;
    if (source !== 'node') {
      return report;
    }
    const problem = `${node} ${kind}`;
    if (!isEnd) {
      failedAt.set(problem, at);
    }
    return isEnd && failedAt.get(problem) === at ? Object.assign({}, report, { at: at + 1 }) : report;
  });
  return dated.toSorted(byTime);
}

/** Sorted by time. */
export const leaderViewsOf = (network: Network, names: NodeNames): LeaderView[] =>
  ordererFacts(network, names, 'leader.consensus').flatMap(({ origin, ftl: { consensus, stage, source } }) => {
    // Skip rotation records, because a leader's turn is recorded only just before a complaint about that leader.
    if (stage === 'rotation' || consensus?.leader === undefined) {
      return [];
    }
    const { node, leader: number, view = null, rotation } = consensus;
    const leader = number === 0 ? null : number === node ? origin.orderer : names.ofSeat(origin.channel, number);
    const bftView = source === 'log' ? null : view;
    const isHeard = bftView === null || stage === 'view_change';
    return Object.assign(origin, { leader, isRotating: rotation !== undefined, isHeard, bftView });
  });

/** Sorted by time. */
export const leaderComplaintsOf = (network: Network, names: NodeNames): readonly LeaderComplaint[] =>
  ordererFacts(network, names, 'leader.complaint').flatMap(({ origin, ftl: { stage, consensus, duration_us } }) => {
    const waitedMs = duration_us === undefined ? null : duration_us / 1000;
    const leader = consensus?.leader === undefined ? null : names.ofSeat(origin.channel, consensus.leader);
    return leader === null ? [] : Object.assign(origin, { leader, reason: stage, waitedMs });
  });
