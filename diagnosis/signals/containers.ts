import { memoised } from '#base/memoised.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { CONTAINER_EXITS, type ContainerEvent, PRESSURES, runsNode } from '#trace/record/containerEvent.ts';
import { nodeOfContainer } from '#trace/topology/nodeOfContainer.ts';
import { causeOf } from '../causes/findCause.ts';
import type { Report } from './reports.ts';
import { endOf, firstAfter, isWithin, type Period, runsBy } from './time.ts';
import type { Timeline } from './timeline.ts';

export interface ContainerSignal extends ContainerEvent {
  readonly at: number;
  readonly record: string;
  /** A key that is equal for containers that replace each other. */
  readonly slot: string;
  readonly stage: string | undefined;
  readonly message: string | undefined;
  /** For an exit, the time at which the container had started. */
  readonly startedAt: number;
}

/** A container's exit. Its period lasts until the next start. */
export interface Exit extends ContainerSignal, Period {
  /** `orderly`: it was told to stop, even if it then took so long that it was killed. `killed`: by SIGKILL, without a known request. */
  readonly manner: 'orderly' | 'killed' | 'failed' | 'unknown';
  /** When the platform was told to stop the container. */
  readonly requestedAt: number | undefined;
}

/** The time in which a container was stopping, and kept its replacement from starting. */
interface Handover extends Period {
  readonly request: ContainerSignal;
  /** The replacement's reports that the ledger is locked. */
  readonly refusals: readonly Report[];
}

/** The exit codes for success, SIGINT, SIGTERM and SIGKILL. */
const MANNERS: Record<number, Exit['manner']> = { 0: 'orderly', 130: 'orderly', 143: 'orderly', 137: 'killed' };
/** Kubernetes truncates its times to seconds, so two times of the same event can differ. */
const SAME_EVENT_MS = 2 * SECOND_MS;
/** The longest time that a stop takes: the 30 s that Kubernetes waits for a process, and a margin. */
const GRACE_MS = 35 * SECOND_MS;
/** An exit later than this after a stop request is not attributed to that request. */
const MAX_STOP_MS = 15 * MINUTE_MS;
const EVALUATION_MS = 10 * SECOND_MS;

/** Whether a container may run this chaincode. It is named after its package's label, which usually contains the chaincode's name. */
export const mayRun = ({ workload }: ContainerSignal, chaincode: string | null): boolean =>
  chaincode === null || workload.toLowerCase().includes(chaincode.toLowerCase());

/** The events that Docker or Kubernetes reported. The signals of each container are sorted by time. */
export const containersOf = memoised((timeline: Timeline) => {
  const { network } = timeline.evidence;
  const all = network.facts.flatMap(({ id, record }): ContainerSignal[] => {
    const { point, container, stage, error: message, duration_us = 0 } = record.ftl;
    if (point !== 'container.event' || container === undefined) {
      return [];
    }
    const { role, workload } = container;
    const [at, node] = [Date.parse(record['@timestamp']), nodeOfContainer(network, container)];
    const slot = `${node} ${role === 'chaincode' ? workload : role}`;
    return [{ ...container, node, slot, at, record: id, stage, message, startedAt: at - duration_us / 1000 }];
  });
  const allEnds = all.filter(({ event }) => CONTAINER_EXITS.some((one) => one === event));
  const requests = all.filter(({ event }) => event === 'stopping');
  const handovers = requests.flatMap((request) => handoverOf(timeline, request, allEnds));
  const { lockedOut = [], ends = [] } = Object.groupBy(allEnds, (exit) =>
    handovers.some((one) => isLockedOut(exit, one)) ? 'lockedOut' : 'ends',
  );
  const starts = Map.groupBy(
    all.filter((one) => one.event === 'started' && !lockedOut.some((exit) => isSameRun(exit, one))),
    ({ slot }) => slot,
  );
  // Merge the records of one exit and prefer one with a reason, because the reason may be reported after the exit.
  const exits = runsBy(ends, ['slot', 'startedAt'], () => false).map((same): Exit => {
    const exit = same.find(({ event }) => event !== 'exited') ?? same[0]!;
    const next = firstAfter(starts.get(exit.slot) ?? [], exit.startedAt);
    const to = backAt(timeline, exit, next?.at);
    const requestedAt = requests.find((one) => isSameRun(one, exit) && exit.at - one.at < MAX_STOP_MS)?.at;
    return Object.assign({ from: exit.at, to, requestedAt, manner: mannerOf(timeline, exit, requestedAt) }, exit);
  });
  const periodsOf = (...events: ContainerSignal['event'][]) => {
    const edges = all.filter(({ event, stage }) => events.includes(event) && stage !== undefined);
    return runsBy(edges, ['slot', 'event'], isEnd)
      .filter(([first]) => !isEnd(first!))
      .map((run) => Object.assign({ from: run[0]!.at, to: run.find(isEnd)?.at ?? null }, run[0]!));
  };
  const gaps = periodsOf('unobserved').map((gap) => Object.assign(gap, { to: gap.to ?? seenAgainAt(timeline, gap) }));
  const pauses = periodsOf('paused').map((pause) => Object.assign(pause, { to: backAt(timeline, pause, pause.to) }));
  return { starts, exits, pressures: periodsOf(...PRESSURES), pauses, unobserved: gaps, handovers };
});

const isEnd = ({ stage }: ContainerSignal): boolean => stage === 'ended';
const isSameRun = (a: ContainerSignal, b: ContainerSignal): boolean => a.slot === b.slot && a.startedAt === b.startedAt;

/** Kubernetes starts the replacement of a deleted pod at once. It fails on the ledger's lock until the old process has gone. */
function handoverOf(timeline: Timeline, request: ContainerSignal, ends: readonly ContainerSignal[]): Handover | [] {
  const from = request.at;
  const to = Math.min(ends.find((one) => isSameRun(one, request))?.at ?? Infinity, from + MAX_STOP_MS) + SAME_EVENT_MS;
  const own = timeline.reportsBy(request.node, from, to);
  const refusals = own.filter(({ message }) => causeOf(message)?.id === 'ledger_locked');
  return refusals.length === 0 ? [] : { request, from, to, refusals };
}

const isLockedOut = (exit: ContainerSignal, handover: Handover): boolean =>
  exit.event === 'exited' &&
  exit.slot === handover.request.slot &&
  !isSameRun(exit, handover.request) &&
  isWithin(exit.startedAt, handover) &&
  isWithin(exit.at, handover, 0, SAME_EVENT_MS);

/** The node's first block under a later collector, which may read it from another source and then records no end of the gap. */
function seenAgainAt(timeline: Timeline, { node, at }: ContainerSignal): number | null {
  const since = timeline.evidence.followedSince ?? -Infinity;
  return since > at ? (firstAfter(timeline.node(node).work, since)?.at ?? null) : null;
}

/** A new block also shows that the container is back, even if FTL missed its start. */
function backAt(timeline: Timeline, { node, role, at }: ContainerSignal, reported?: number | null): number | null {
  const work = role === 'chaincode' ? [] : timeline.node(node).work;
  const back = Math.min(reported ?? Infinity, firstAfter(work, at + GRACE_MS)?.at ?? Infinity);
  return back === Infinity ? null : Math.max(back, at);
}

function mannerOf(timeline: Timeline, exit: ContainerSignal, requestedAt: number | undefined): Exit['manner'] {
  if (exit.event !== 'exited') {
    return 'failed';
  }
  const last = timeline.reportsBy(exit.node, Math.max(exit.startedAt, exit.at - GRACE_MS), exit.at + SAME_EVENT_MS);
  const wasAsked = requestedAt !== undefined || last.some(({ kind }) => kind === 'stopped');
  return wasAsked ? 'orderly' : exit.exit_code === undefined ? 'unknown' : (MANNERS[exit.exit_code] ?? 'failed');
}

/** The time until which FTL has a node's log. Lines that FTL had missed take a moment to be evaluated. */
export const observedUntil = (timeline: Timeline, node: string): number =>
  containersOf(timeline).unobserved.find((one) => one.node === node && timeline.at < endOf(one) + EVALUATION_MS)
    ?.from ?? timeline.at;

/** The exit of a node's own container with which an outage began. */
export const exitAt = (timeline: Timeline, node: string, at: number): Exit | undefined =>
  containersOf(timeline).exits.find((one) => one.node === node && runsNode(one) && isWithin(at, one, SAME_EVENT_MS));
