import { consentersOf } from '../signals/consenters.ts';
import { BRIEF_MS, REPORT_HOLDS_MS } from '../signals/durations.ts';
import type { Report } from '../signals/reports.ts';
import { firstAfter } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/** Whether a channel has failed while the node's process keeps running. Go nodes also log this event for other reasons. */
export const isChannelStop = ({ kind, source, says }: Report): boolean =>
  kind === 'channel_stopped' && (source === 'node' || says.has('ledger_not_loaded') || says.has('chain_halted'));

export const channelStopsOf = (reports: readonly Report[]): Report[] => reports.filter(isChannelStop);

/** Whether an orderer was stopped after it had been removed from all its channels. */
export function isRetirement(timeline: Timeline, { at, node, kind }: Report): boolean {
  const channels = kind === 'stopped' ? [...timeline.node(node).channels] : [];
  return channels.length > 0 && channels.every((channel) => consentersOf(timeline, channel).isRemovedAt(node, at));
}

/**
 * The earliest time at which a stopped channel may be running again; Infinity if it is still stopped. Until then, the node's responses and
 * its work on other channels do not prove a recovery.
 */
export function stoppedUntil(timeline: Timeline, stop: Report): number {
  const { at, node, channel } = stop;
  const restart = firstAfter(timeline.node(node).starts, at + BRIEF_MS);
  const nextBlock = timeline.workAfter(node, channel, at);
  const nextLeader = timeline.viewsOf(channel, node).find((view) => view.at > at && view.leader !== null);
  return Math.min(reportedUntil(timeline, stop), ...[restart, nextBlock, nextLeader].map((one) => one?.at ?? Infinity));
}

/** FTL's own nodes repeat the report while the channel is stopped, so their last report expires. A Go node logs the stop only once. */
function reportedUntil(timeline: Timeline, stop: Report): number {
  const { at, node, kind, channel, source } = stop;
  const reports = timeline.reportsBy(node, at - 1).filter((one) => one.kind === kind && one.channel === channel);
  const expiresAt = source === 'log' ? Infinity : (reports.at(-1) ?? stop).at + REPORT_HOLDS_MS;
  return reports.find(({ isEnd }) => isEnd)?.at ?? expiresAt;
}
