import { FITS, type Hypothesis, isUndisputed, namesCause } from '../hypotheses/hypothesis.ts';
import { causeOf } from '../causes/findCause.ts';
import { endOf, MINUTE } from '../signals/time.ts';
import { type AffectedTransaction, EFFECTS, type RelatedTransaction } from '../basics/incident.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { reachOf } from '../hypotheses/elements.ts';

export interface Ties {
  readonly related: RelatedTransaction[];
  /** The transactions that count as the incident's cost, oldest first. */
  readonly harmed: ReadTransaction[];
}

export const affectedOf = ({ harmed }: Ties): AffectedTransaction[] =>
  harmed.map(({ summary: { channel, txId, state } }) => ({
    channel,
    txId,
    effect: EFFECTS.find((one) => one === state) ?? 'delayed',
  }));

type Candidate = NonNullable<ReturnType<typeof candidateOf>>;

/** An incident is not matched with transactions that began more than this long before or after it. */
const REACH_MS = 5 * MINUTE;

/**
 * Gives each transaction to the incident that explains it best: by the kind of fit, then by the distance in time.
 *
 * @param transactions sorted by start
 */
export function tieTransactions(
  hypotheses: readonly Hypothesis[],
  transactions: readonly ReadTransaction[],
): Map<Hypothesis, Ties> {
  const ties = new Map(hypotheses.map((hypothesis): [Hypothesis, Ties] => [hypothesis, { related: [], harmed: [] }]));
  const waiting = hypotheses.toSorted((a, b) => b.from - a.from);
  let near: Hypothesis[] = [];
  for (const transaction of transactions) {
    if ((waiting.at(-1)?.from ?? Infinity) <= transaction.at + REACH_MS) {
      near = near.filter((hypothesis) => endOf(hypothesis) + reachOf(hypothesis, REACH_MS) >= transaction.at);
    }
    while ((waiting.at(-1)?.from ?? Infinity) <= transaction.at + REACH_MS) {
      near.push(waiting.pop()!);
    }
    const [best] = near.flatMap((hypothesis) => candidateOf(hypothesis, transaction) ?? []).toSorted(byMerit);
    if (best === undefined) {
      continue;
    }
    const own = ties.get(best.hypothesis)!;
    const { channel, txId, state } = transaction.summary;
    if (best.fit === 'late' || state === 'unknown' || state === 'in_progress' || state === 'canary') {
      own.related.push({ channel, txId, effect: best.fit === 'late' ? 'late' : 'unknown' });
    } else {
      own.harmed.push(transaction);
    }
  }
  return ties;
}

/** The application's own errors also occur during a fault, but the fault did not cause them. */
const isBystander = ({ kind }: Hypothesis, { errors }: ReadTransaction): boolean =>
  kind !== 'repeated_error' &&
  kind !== 'transactions_failing' &&
  errors.length > 0 &&
  errors.every(({ message, failure }) => failure === null && causeOf(message)?.id === 'chaincode_error');

function candidateOf(hypothesis: Hypothesis, transaction: ReadTransaction) {
  const fit = hypothesis.fit(transaction);
  if (fit === null || (fit === 'by_time' && isBystander(hypothesis, transaction))) {
    return null;
  }
  const distance = Math.max(0, hypothesis.from - transaction.at, transaction.at - endOf(hypothesis));
  // A standstill ranks above a match by node, because it does not matter which orderer was called while nothing can be ordered.
  const isStandstill = fit === 'by_time' && hypothesis.severity === 'critical' && distance === 0;
  return { hypothesis, fit, distance, rank: isStandstill ? FITS.indexOf('by_node') + 0.5 : FITS.indexOf(fit) };
}

const doubtOf = ({ hypothesis }: Candidate): number =>
  Number(!isUndisputed(hypothesis)) + Number(!namesCause(hypothesis));

const byMerit = (a: Candidate, b: Candidate): number =>
  b.rank - a.rank || a.distance - b.distance || doubtOf(a) - doubtOf(b) || b.hypothesis.from - a.hypothesis.from;
