import { memoised } from '#base/memoised.ts';
import { STARTUP_MS, STOPPING_MS } from '../signals/durations.ts';
import type { Report } from '../signals/reports.ts';
import { between, endOf, firstAfter, type Period, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Outage } from './outage.ts';

/** An orderly stop of a whole network of FTL's own nodes, such as the demonstration. It lasts from the first stop until a node starts. */
export interface Shutdown extends Period {
  readonly stops: readonly Report[];
}

/** A network of containers is a `TearDown` instead, and stopped Go nodes without containers are a `stoppedNetwork`. */
export const shutdownsOf = memoised((timeline: Timeline): Shutdown[] => {
  const all = timeline.reports.filter(({ kind, source, isEnd }) => kind === 'stopped' && source === 'node' && !isEnd);
  return runsOf(all, (a, b) => b.at - a.at > STOPPING_MS)
    .map((run) => shutdownOf(timeline, run))
    .filter((shutdown) => isOfWholeNetwork(timeline, shutdown));
});

function shutdownOf(timeline: Timeline, run: readonly Report[]): Shutdown {
  const lastAt = run.at(-1)!.at;
  // In a rolling restart, each node is back before the next one stops.
  const stops = run.filter(({ node, at }) => !timeline.hasStarted(node, at, lastAt));
  const backAt = Math.min(...timeline.nodes.map(({ starts }) => firstAfter(starts, lastAt)?.at ?? Infinity));
  return { from: stops[0]!.at, to: backAt === Infinity ? null : backAt, stops };
}

/** A node that had failed before logs no stop, so the other nodes only have to be silent. */
function isOfWholeNetwork(timeline: Timeline, shutdown: Shutdown): boolean {
  const stopped = new Set(shutdown.stops.map(({ node }) => node));
  const lastAt = shutdown.stops.at(-1)!.at;
  // A running node soon reports the orderers. A later record may be of a new process whose start has not been read yet.
  const silentUntil = Math.min(lastAt + STARTUP_MS, endOf(shutdown) - 1);
  return (
    stopped.size > 1 &&
    stopped.values().some((id) => timeline.isOrderer(id)) &&
    timeline.nodes.every(({ id, life }) => stopped.has(id) || between(life, shutdown.from, silentUntil).length === 0) &&
    // A new block would show that orderers are running elsewhere.
    timeline.channels.every((one) => (timeline.blockAfter(one, lastAt + STOPPING_MS) ?? Infinity) >= endOf(shutdown))
  );
}

/** When all nodes should work again; Infinity while none has started. */
export const settledAt = (shutdown: Shutdown): number => endOf(shutdown) + STARTUP_MS;

/** Whether the node stopped with the whole network, and the network has been running without it since its start. */
export const wasLeftStopped = (timeline: Timeline, { node, own }: Outage): boolean =>
  shutdownsOf(timeline).some((shutdown) => {
    const [stop, at] = [shutdown.stops.find((one) => own.includes(one)), settledAt(shutdown)];
    const hasRun = ({ id }: { readonly id: string }) => timeline.ranThrough(id, at, at);
    return stop !== undefined && !timeline.hasStarted(node, stop.at, at) && timeline.nodes.some(hasRun);
  });
