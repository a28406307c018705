import { partOf } from '#trace/record/resultParts.ts';
import { detailsIn } from './readMessage.ts';
import type { ReadTransaction } from './readTransaction.ts';
import { byTime } from './time.ts';
import type { Timeline } from './timeline.ts';

/** Endorsers read the same versions of the keys, and returned different results for one proposal. */
export interface Disagreement {
  readonly at: number;
  /** The ID of the gateway peer. */
  readonly node: string;
  readonly channel: string;
  readonly chaincode: string;
  /** The endorsers, grouped by their result. */
  readonly sides: readonly (readonly string[])[];
  /** Null if the gateway had several calls open. Such a disagreement is recorded once a minute. */
  readonly transaction: ReadTransaction | null;
  readonly record: string;
}

/** Whether a difference is in the reads. That is normal whenever one peer has committed a block before the other. */
export const isOfState = (type: string): boolean => partOf(type) === 'read';

/** Sorted by time. */
export function disagreementsOf(timeline: Timeline, transactions: readonly ReadTransaction[]): Disagreement[] {
  const { names, channels, reports, evidence } = timeline;
  const ofNodes = reports
    .filter(({ kind }) => kind === 'endorsements_differ')
    .flatMap(({ message, at, node, record }) => {
      const { type = '', chaincode, initial = '', invoked = '' } = detailsIn(message, 'mismatch')[0] ?? {};
      const sides = [initial, invoked].map((address) => [names.of({ kind: 'peer', address })]);
      // Infer the channel, which the line lacks. It is needed because only users who may see the channel may see the chaincode's name.
      const [channel, ...others] = channels.filter(
        (one) => channels.length === 1 || evidence.network.definition(one, chaincode ?? '', Infinity) !== null,
      );
      return chaincode === undefined || channel === undefined || others.length > 0 || isOfState(type)
        ? []
        : { at, node, channel, chaincode, sides, transaction: null, record };
    });
  return [...ofNodes, ...transactions.flatMap((one) => ofTransaction(timeline, one) ?? [])].toSorted(byTime);
}

/** A gateway compares each result with the first result, so two other results agree if they differ from the first in the same way. */
function ofTransaction({ names }: Timeline, transaction: ReadTransaction): Disagreement | null {
  const { at, summary, mismatches } = transaction;
  const { channel, state } = summary;
  const [first] = mismatches;
  // A gateway that does not endorse the call itself names the chaincode only in the difference.
  const chaincode =
    summary.chaincode ?? mismatches.find(({ difference }) => difference.namespace)?.difference.namespace ?? null;
  if (first === undefined || chaincode === null || mismatches.some(({ difference }) => isOfState(difference.type))) {
    return null;
  }
  const initial = names.of(first.initial);
  const others = Map.groupBy(mismatches, ({ invoked }) => names.of(invoked));
  const results = [...others].map(([peer, own]) => ({
    peer,
    parts: new Set(own.map(({ difference: { type, key, invoked } }) => JSON.stringify([type, key, invoked]))),
  }));
  // Results also agree if one's differences are a subset of the other's, because a list of differences may be truncated.
  const alike = Map.groupBy(results, ({ parts }) =>
    results.findIndex((one) => parts.isSubsetOf(one.parts) || parts.isSupersetOf(one.parts)),
  );
  const agreeing = state === 'valid' && summary.endorsers.includes(initial) ? summary.endorsers : [initial];
  const sides = [agreeing, ...alike.values().map((side) => side.map(({ peer }) => peer))];
  const node = names.of(first.by ?? first.initial);
  return { at, node, channel, chaincode, sides, transaction, record: first.record };
}
