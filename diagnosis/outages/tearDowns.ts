import { memoised } from '#base/memoised.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import { type ContainerSignal, containersOf, type Exit } from '../signals/containers.ts';
import { APART_MS, STOPPING_MS } from '../signals/durations.ts';
import { between, byTime, endOf, firstAfter, isWithin, lastUntil, type Period, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/** A shutdown of the whole network, as by `docker compose down`. It lasts from the first exit until a node runs again. */
interface TearDown extends Period {
  readonly exits: Exit[];
}

/** Nodes' containers that were stopped together. */
interface JointStop {
  /** The exits of the containers that were still down at the last exit. */
  readonly exits: Exit[];
  readonly lastExitAt: number;
  /** When a node ran again; Infinity if none has. */
  readonly backAt: number;
}

/** A joint stop is a tear-down if all these conditions hold. */
const TEAR_DOWN_CONDITIONS: readonly ((timeline: Timeline, stop: JointStop) => boolean)[] = [
  includesOrdererAndAnotherNode,
  leftNoNodeRunning,
  stoppedAllBlocks,
];

const nodeExitsOf = memoised((timeline: Timeline) => containersOf(timeline).exits.filter(runsNode).toSorted(byTime));

export const tearDownsOf = memoised((timeline: Timeline): TearDown[] => {
  const stops = nodeExitsOf(timeline).filter(({ manner }) => manner !== 'failed');
  return runsOf(stops, (a, b) => b.at - a.at > STOPPING_MS)
    .map((run) => jointStopOf(timeline, run))
    .filter((stop) => TEAR_DOWN_CONDITIONS.every((holds) => holds(timeline, stop)))
    .map(({ exits, backAt }) => ({ from: exits[0]!.at, to: backAt === Infinity ? null : backAt, exits }));
});

function jointStopOf(timeline: Timeline, run: readonly Exit[]): JointStop {
  const lastExitAt = run.at(-1)!.at;
  // In a rolling restart, each container is back before the next one stops.
  const exits = run.filter((exit) => endOf(exit) >= lastExitAt);
  // Any node's next record also ends the stop, because the nodes of the next network may have different names.
  const nextRecords = timeline.nodes.map(({ life }) => firstAfter(life, lastExitAt + STOPPING_MS)?.at ?? Infinity);
  return { exits, lastExitAt, backAt: Math.min(...exits.map(endOf), ...nextRecords) };
}

/** Containers that include no orderer are only a part of a network. */
function includesOrdererAndAnotherNode(_: Timeline, { exits }: JointStop): boolean {
  return exits.length > 1 && exits.some(({ role }) => role === 'orderer');
}

/** Each node is down, or belongs to an earlier network and has logged nothing since these containers started. */
function leftNoNodeRunning(timeline: Timeline, { exits, lastExitAt, backAt }: JointStop): boolean {
  const startedAt = Math.min(...exits.map((exit) => exit.startedAt));
  const isDown = (id: string) => nodeExitsOf(timeline).some((exit) => exit.node === id && isWithin(lastExitAt, exit));
  return timeline.nodes.every(({ id, life }) => isDown(id) || between(life, startedAt, backAt - 1).length === 0);
}

/** A new block would show that orderers are running elsewhere. */
function stoppedAllBlocks(timeline: Timeline, { lastExitAt, backAt }: JointStop): boolean {
  const nextBlockAt = (channel: string) => timeline.blockAfter(channel, lastExitAt + APART_MS) ?? backAt;
  return timeline.channels.every((channel) => nextBlockAt(channel) >= backAt - APART_MS);
}

/** Whether the node's container stopped at about this time and stayed down, while the container of another node kept running. */
export function wasStoppedAlone(timeline: Timeline, node: string, at: number): boolean {
  const { starts, exits } = containersOf(timeline);
  const exit = exits.find((one) => one.node === node && runsNode(one) && isWithin(at, one, STOPPING_MS));
  if (exit === undefined) {
    return false;
  }
  // In a tear-down, all other containers would have exited by this time.
  const to = exit.at + STOPPING_MS;
  const stayedDown = Math.min(endOf(exit), timeline.at) >= to;
  const keptRunning = ({ slot, at: from }: ContainerSignal) =>
    !exits.some((one) => one.slot === slot && isWithin(one.at, { from, to }));
  const latestStarts = [...starts.values()].flatMap((ofContainer) => lastUntil(ofContainer, exit.at) ?? []);
  return stayedDown && latestStarts.filter(runsNode).some(keptRunning);
}
