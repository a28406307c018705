import { elementOf } from '../observations/elements.ts';
import { factOf, type Observation, outageOf } from '../observations/observation.ts';
import { isStarved } from '../observations/ofNodes/nodeOutages.ts';
import { BRIEF_MS, NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import { endOf, overlaps, type Period } from '../signals/time.ts';
import { canHarm } from './canProduce.ts';
import { isRefutedBy } from './explains.ts';

const callsOf = ({ harm }: Observation): number => harm?.transactions.length ?? 0;

/** Whether the second observation repeats the first, for another channel, another stage or from other evidence. */
export function isSameFault(root: Observation, other: Observation): boolean {
  if (other.type === 'outage') {
    return isLagDuring(root, other);
  }
  // One fault delays some calls and fails others. The harm with more calls describes it.
  const areUnexplained = [root, other].every((one) => one.kind.startsWith('transactions_'));
  if ((areUnexplained ? callsOf(root) < callsOf(other) : root.kind !== other.kind) || !isNear(root, other)) {
    return false;
  }
  const [own, its] = [elementOf(root), elementOf(other)];
  const isAtPlace =
    own.nodes.length === 0
      ? (root.channel ?? other.channel) === other.channel ||
        (areUnexplained && Math.abs(root.from - other.from) <= NOTICE_MS)
      : its.nodes.some((id) => own.nodes.includes(id));
  // A log says more about a fault than a probe.
  const saysLess = root.type !== 'probe' && (other.type === 'probe' || areUnexplained);
  return (
    (root.type === 'outage' || other.harm !== undefined || saysLess) &&
    isAtPlace &&
    (other.harm === undefined || !isRefutedBy(other.harm, root)) &&
    // Repeated errors share one kind, but have many causes.
    (root.kind === 'repeated_error' ? root.error?.id === other.error?.id : own.part === its.part) &&
    (other.type !== 'harm' || canHarm(root, other.harm!))
  );
}

const isNear = (root: Period, other: Period): boolean =>
  overlaps({ from: root.from - STALL_MS, to: endOf(root) + STALL_MS }, other);

/** Whether a peer only lacked blocks, and gave no reason. */
export const isPlainLag = (one: Observation): boolean => one.kind === 'peer_behind' && isStarved(one);

/**
 * Whether peers lagged while their own endorsements or commits were slow. The lag then measures the same delay, and the slow calls say
 * more about it.
 */
export function isLagDuring(slow: Observation, lag: Observation): boolean {
  const harm = factOf(slow, 'harm')?.harm;
  if (harm?.effect !== 'slow' || harm.isBrief || !isPlainLag(lag) || !isNear(slow, lag)) {
    return false;
  }
  const { stage, nodes } = harm.place;
  const isAtPlace = nodes.length === 0 ? stage === 'endorse' : lag.nodes.every((id) => nodes.includes(id));
  // A peer that committed nothing until its lag ended was stuck, not slow.
  const { node, lags } = outageOf(lag)!;
  return (
    isAtPlace && lags.some(({ first, until }) => (first.times.get(node) ?? Infinity) + BRIEF_MS < (until ?? Infinity))
  );
}
