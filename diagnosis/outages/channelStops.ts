import type { Report } from '../signals/reports.ts';
import { firstAfter } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { consentersOf } from '../signals/consenters.ts';
import { BRIEF_MS, REPORT_HOLDS_MS } from '../signals/durations.ts';

/** The reports that a channel has failed while the node's process keeps running. Go nodes also log this event for other reasons. */
export const channelStopsOf = (own: readonly Report[]): Report[] =>
  own.filter(
    ({ kind, source, says }) =>
      kind === 'channel_stopped' && (source === 'node' || says.has('ledger_not_loaded') || says.has('chain_halted')),
  );

/** Whether an orderer was stopped after it had been removed from all its channels. */
export function isRetirement(timeline: Timeline, { at, node, kind }: Report): boolean {
  const channels = kind === 'stopped' ? [...timeline.node(node).channels] : [];
  return channels.length > 0 && channels.every((channel) => consentersOf(timeline, channel).isRemovedAt(node, at));
}

/** Until this time, the node's work on other channels and its responses prove nothing. */
export function stoppedUntil(timeline: Timeline, stop: Report): number {
  const { at, node, kind, channel } = stop;
  const later = timeline.reportsBy(node, at - 1).filter((one) => one.kind === kind && one.channel === channel);
  return Math.min(
    later.find(({ isEnd }) => isEnd)?.at ??
      (stop.source === 'log' ? Infinity : (later.at(-1) ?? stop).at + REPORT_HOLDS_MS),
    firstAfter(timeline.node(node).starts, at + BRIEF_MS)?.at ?? Infinity,
    timeline.workAfter(node, channel, at)?.at ?? Infinity,
    timeline.viewsOf(channel, node).find((one) => one.at > at && one.leader !== null)?.at ?? Infinity,
  );
}
