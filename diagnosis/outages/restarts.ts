import type { Signals } from '../checks/check.ts';
import { APART_MS, BACKOFF_MS, NOTICE_MS } from '../checks/durations.ts';
import { type Hypothesis, uniqueIds } from '../checks/hypothesis.ts';
import type { Harm } from '../harm/harm.ts';
import { isSymptom } from '../model/explains.ts';
import { follows } from '../signals/changeEffects.ts';
import { isWithin } from '../signals/time.ts';
import { seenStart } from './nodeIncidents.ts';
import type { Outage } from './outages.ts';

/** Whether a harm around a brief restart reaches too far from it for the node's absence to be the cause. */
export function isBeyond({ isBrief, from, starts }: Outage, harms: readonly Harm[]): boolean {
  const isFar = ({ at }: { at: number }) => !isWithin(at, { from, to: starts[0]! }, NOTICE_MS, NOTICE_MS);
  return isBrief && harms.some((harm) => isWithin(from, harm, NOTICE_MS, APART_MS) && harm.transactions.some(isFar));
}

/** Places a harm without a cause and a place at the nodes with whose restart it began. */
export function placedAtRestarts({ timeline, outages }: Signals, hypothesis: Hypothesis): Hypothesis {
  const { nodes, harm, evidence } = hypothesis;
  if (harm === undefined || nodes.length > 0 || !isSymptom(hypothesis)) {
    return hypothesis;
  }
  const from = Math.min(hypothesis.waitingSince ?? hypothesis.from, harm.from);
  const restarts = outages
    .filter((one) => one.starts.length > 0 && isWithin(from, one, APART_MS, BACKOFF_MS))
    .filter(({ node }) => (timeline.names.kindOf(node) === 'orderer') === (harm.place.stage === 'order'))
    .filter(({ starts }) => follows(timeline, starts[0]!, from, harm.transactions[0]));
  const starts = restarts.map((one) => seenStart(one.node, one.starts[0]!));
  return { ...hypothesis, nodes: uniqueIds(restarts.map(({ node }) => node)), evidence: evidence.concat(starts) };
}
