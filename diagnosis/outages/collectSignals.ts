import { SETTLING_MS } from '../signals/durations.ts';
import { backlogsOf, lagsOf } from '../signals/lags.ts';
import { seenAt } from '../signals/seen.ts';
import { byTime, isWithin } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { failedContactsOf } from './failedContacts.ts';
import { type LateBlocks, type OutageSignal, SIGNAL_TEXTS } from './outageSignal.ts';
import { reportedFailuresOf } from './reportedFailures.ts';
import { tearDownsOf } from './tearDowns.ts';

/** The signals that each node may have failed, sorted by time. */
export function signalsByNode(timeline: Timeline): Map<string, OutageSignal[]> {
  const all = [...reportedFailuresOf(timeline), ...failedContactsOf(timeline), ...lateBlocksOf(timeline)];
  const signals = all.filter((signal) => !isCausedByTearDown(timeline, signal));
  return Map.groupBy(signals.toSorted(byTime), ({ node }) => node);
}

const lateBlocksOf = (timeline: Timeline): LateBlocks[] =>
  timeline.nodes.flatMap((node) =>
    [...lagsOf(timeline, node), ...backlogsOf(timeline, node)].map((lag): LateBlocks => {
      const seen = seenAt(lag.first.at, null, SIGNAL_TEXTS.late({ block: lag.first.number, node: { node: node.id } }));
      return { type: 'lag', at: seen.at, node: node.id, lag, seen };
    }),
  );

/**
 * Nodes stop and miss each other shortly before and after a shutdown of the whole network. A node's own fault, such as a panic, is not
 * expected at those times, so it gets no margin.
 */
function isCausedByTearDown(timeline: Timeline, signal: OutageSignal): boolean {
  const isOwnFault = signal.type === 'own' && signal.report.kind !== 'stopped';
  const marginMs = isOwnFault ? 0 : SETTLING_MS;
  return tearDownsOf(timeline).some((tearDown) => isWithin(signal.at, tearDown, marginMs, marginMs));
}
