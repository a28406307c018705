import type { Timeline } from '../signals/timeline.ts';
import { signalsByNode } from './collectSignals.ts';
import { isCausedByCut } from './isolation.ts';
import type { Outage } from './outage.ts';
import { splitIntoOutages } from './splitIntoOutages.ts';

/**
 * The outages of all nodes, sorted by start. They are found in three steps:
 *
 * 1. `signalsByNode` collects the events that suggest that a node has failed.
 * 2. `splitIntoOutages` splits a node's signals wherever `recoveryOf` finds proof that the node worked again.
 * 3. `judgeOutage` keeps each part whose signals prove an outage.
 */
export function outagesOf(timeline: Timeline): Outage[] {
  return [...signalsByNode(timeline)]
    .flatMap(([id, signals]) => {
      // A node may also fail while it is cut off, so the signals that the cut explains form outages of their own.
      const { ofCut = [], ofNode = [] } = Object.groupBy(signals, (signal) =>
        isCausedByCut(timeline, signal) ? 'ofCut' : 'ofNode',
      );
      const node = timeline.node(id);
      return splitIntoOutages(timeline, node, ofNode).concat(splitIntoOutages(timeline, node, ofCut).map(asIsolated));
    })
    .toSorted((a, b) => a.from - b.from || (a.node < b.node ? -1 : 1));
}

const asIsolated = (outage: Outage): Outage => ({ ...outage, isIsolated: true });
