import { MINUTE_MS } from '#base/timeUnits.ts';
import { STALL_MS } from '../signals/durations.ts';
import { endOf, isWithin } from '../signals/time.ts';
import { type AffectedTransaction, EFFECTS, type RelatedTransaction } from '../basics/incident.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { WITHOUT_CAUSE } from '../basics/kinds.ts';
import { reachOf } from '../observations/elements.ts';
import type { Group } from '../observations/group.ts';
import { factOf, FITS, isClear } from '../observations/observation.ts';
import type { Located } from '../harm/harm.ts';
import { canProduce, isSlowFunction } from './canProduce.ts';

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

type Locate = (call: ReadTransaction) => Located | null;
type Match = NonNullable<ReturnType<typeof matchOf>>;

/** An incident is not matched with transactions that began more than this long before or after it. */
const REACH_MS = 5 * MINUTE_MS;

/**
 * Gives each transaction to the incident that explains it best: by the kind of fit, then by the distance in time.
 *
 * @param transactions sorted by start
 * @param locate returns null for a call that neither failed nor waited
 */
export function tieTransactions(
  groups: readonly Group[],
  transactions: readonly ReadTransaction[],
  locate: Locate,
): Map<Group, Ties> {
  const ties = new Map(groups.map((group): [Group, Ties] => [group, { related: [], harmed: [] }]));
  const waiting = groups.toSorted((a, b) => b.from - a.from);
  let near: Group[] = [];
  for (const transaction of transactions) {
    if ((waiting.at(-1)?.from ?? Infinity) <= transaction.at + REACH_MS) {
      near = near.filter((group) => endOf(group) + reachOf(group, REACH_MS) >= transaction.at);
    }
    while ((waiting.at(-1)?.from ?? Infinity) <= transaction.at + REACH_MS) {
      near.push(waiting.pop()!);
    }
    const [best] = near.flatMap((group) => matchOf(group, transaction, locate) ?? []).toSorted(byMerit);
    if (best === undefined) {
      continue;
    }
    const own = ties.get(best.group)!;
    const { channel, txId, state } = transaction.summary;
    if (
      best.fit === 'late' ||
      mayHaveFailedLater(transaction, near) ||
      state === 'unknown' ||
      state === 'in_progress' ||
      state === 'canary'
    ) {
      own.related.push({ channel, txId, effect: best.fit === 'late' ? 'late' : 'unknown' });
    } else {
      own.harmed.push(transaction);
    }
  }
  return ties;
}

/**
 * Without its gateway's log, a call counts as rejected because one endorser refused it and no block has it. Around the time at which
 * the ordering service failed calls, other endorsers may have stepped in.
 */
const mayHaveFailedLater = (
  { at, gateway, submittedAfter, summary }: ReadTransaction,
  near: readonly Group[],
): boolean =>
  gateway === null &&
  submittedAfter === null &&
  summary.state === 'rejected' &&
  near.some(
    (one) =>
      one.area === 'ordering' &&
      ((one.severity === 'critical' && isWithin(at, one)) ||
        (one.harm !== undefined && isWithin(at, one.harm, STALL_MS, STALL_MS))) &&
      summary.channel === (one.channel ?? summary.channel),
  );

function matchOf(group: Group, transaction: ReadTransaction, locate: Locate) {
  const fit = group.fit(transaction);
  const located = fit === null || fit === 'late' ? null : locate(transaction);
  if (fit === null || (fit !== 'late' && (located === null || !canProduce(group, located)))) {
    return null;
  }
  const distance = Math.max(0, group.from - transaction.at, transaction.at - endOf(group));
  // A standstill ranks above a match by node, because it does not matter which orderer was called while nothing can be ordered.
  const isStandstill = fit === 'by_time' && group.severity === 'critical' && distance === 0;
  // So does a function that is slow everywhere, because its call would have been slow at any node.
  const harm = factOf(group, 'harm')?.harm;
  const isOfFunction =
    fit === 'by_node' &&
    harm !== undefined &&
    isSlowFunction(harm) &&
    harm.function === transaction.summary.function &&
    transaction.summary.state === 'valid';
  const rank = isStandstill || isOfFunction ? FITS.indexOf('by_node') + 0.5 : FITS.indexOf(fit);
  return { group, fit, distance, rank };
}

const doubtOf = ({ group }: Match): number => Number(!isClear(group)) + Number(WITHOUT_CAUSE.has(group.kind));

const byMerit = (a: Match, b: Match): number =>
  b.rank - a.rank || a.distance - b.distance || doubtOf(a) - doubtOf(b) || b.group.from - a.group.from;
