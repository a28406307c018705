import type { Signals } from '../checks/check.ts';
import { APART_MS, NOTICE_MS } from '../checks/durations.ts';
import { certaintyOf, type Hypothesis, uniqueIds } from '../checks/hypothesis.ts';
import type { Harm } from '../harm/harm.ts';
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
  const { from, nodes, harm, evidence } = hypothesis;
  const kind = harm?.place.stage === 'order' ? 'orderer' : 'peer';
  const restarts = outages.filter(
    (one) =>
      one.starts.length > 0 && timeline.names.kindOf(one.node) === kind && isWithin(from, one, APART_MS, NOTICE_MS),
  );
  const starts = restarts.map((one) => seenStart(one.node, one.starts[0]!));
  return harm === undefined || nodes.length > 0 || certaintyOf(hypothesis) !== 'unknown'
    ? hypothesis
    : { ...hypothesis, nodes: uniqueIds(restarts.map(({ node }) => node)), evidence: evidence.concat(starts) };
}
