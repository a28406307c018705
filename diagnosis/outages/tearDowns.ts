import { memoised } from '#base/memoised.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import { containersOf } from '../signals/containers.ts';
import { between, byTime, endOf, firstAfter, isWithin, lastUntil, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { APART_MS, STOPPING_MS } from '../signals/durations.ts';

/** The periods from a stop of all nodes' containers to the first start. Containers that include no orderer are only a part of a network. */
export const tearDownsOf = memoised((timeline: Timeline) => {
  const all = containersOf(timeline).exits.filter(runsNode).toSorted(byTime);
  const stops = all.filter(({ manner }) => manner !== 'failed');
  return runsOf(stops, (a, b) => b.at - a.at > STOPPING_MS).flatMap((run) => {
    const last = run.at(-1)!.at;
    const exits = run.filter((one) => endOf(one) >= last);
    const since = Math.min(...exits.map(({ startedAt }) => startedAt));
    // Any node's next record also ends the period, because the nodes of the next network may have different names.
    const lives = timeline.nodes.map(({ life }) => firstAfter(life, last + STOPPING_MS)?.at ?? Infinity);
    const back = Math.min(...exits.map(endOf), ...lives);
    const isAway = (id: string) => all.some((one) => one.node === id && isWithin(last, one));
    const isWhole =
      exits.length > 1 &&
      exits.some(({ role }) => role === 'orderer') &&
      timeline.nodes.every(({ id, life }) => isAway(id) || between(life, since, back - 1).length === 0) &&
      timeline.channels.every((channel) => (timeline.blockAfter(channel, last + APART_MS) ?? back) >= back - APART_MS);
    return isWhole ? { from: exits[0]!.at, to: back === Infinity ? null : back, exits } : [];
  });
});

/** Whether the node's container stopped at about this time and stayed down, while that of another node kept running. */
export function wasStoppedAlone(timeline: Timeline, node: string, at: number): boolean {
  const { starts, exits } = containersOf(timeline);
  const exit = exits.find((one) => one.node === node && runsNode(one) && isWithin(at, one, STOPPING_MS));
  if (exit === undefined || Math.min(endOf(exit), timeline.at) < exit.at + STOPPING_MS) {
    return false;
  }
  const to = exit.at + STOPPING_MS;
  return [...starts.values()]
    .flatMap((own) => lastUntil(own, exit.at) ?? [])
    .filter(runsNode)
    .some(({ slot, at: from }) => !exits.some((one) => one.slot === slot && isWithin(one.at, { from, to })));
}
