import type { ContentValue } from '#trace/record/contents.ts';
import { flatten } from '#trace/contents/flatten.ts';
import { type AdviceOf, type AdviceResult, calledBy, exampleOf } from './advice.ts';
import { hasKeys, isPrivate, keyOf, namespaceOf, type OrderedTransaction } from './orderedTransaction.ts';
import type { StaleReads } from './staleReads.ts';

const MIN_SAVED = 10;
const MIN_SAVED_SHARE = 0.1;
const MAX_KEYS = 3;
const MAX_FUNCTIONS = 5;
const MIN_VALUES = 3;
/** Matches a timestamp. Counters often carry the time of their last change, so times are ignored when values are compared. */
const TIME = /^\d{4}-\d\d-\d\d[T ]/;

/** Finds the keys that many transactions read and write back, so that they fail because of each other. */
export function deltasAdvice(all: readonly OrderedTransaction[], stale: StaleReads): AdviceResult<'deltas'> {
  if (!hasKeys(all)) {
    return 'no_blocks';
  }
  const lostOnOneKey = [...stale].flatMap(([loser, writers]) => {
    const [key] = writers.keys();
    return writers.size === 1 && isUpdate(loser, key!) && !isPrivate(key!) ? { loser, key: key! } : [];
  });
  return [...Map.groupBy(lostOnOneKey, ({ key }) => key)]
    .filter(([, lost]) => lost.length >= MIN_SAVED)
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, MAX_KEYS)
    .map(([key, lost]): AdviceOf<'deltas'> => {
      const updates = all.filter((one) => isUpdate(one, key));
      const functions = new Map(updates.map((one) => [JSON.stringify(calledBy(one)), calledBy(one)]));
      const { loser } = lost.at(-1)!;
      return {
        kind: 'deltas',
        channel: loser.summary.channel,
        namespace: namespaceOf(key),
        key: keyOf(key),
        functions: [...functions.values()].slice(0, MAX_FUNCTIONS),
        updates: updates.length,
        saved: lost.length,
        value: 'unknown',
        example: exampleOf(loser),
      };
    })
    .filter(({ saved, updates }) => saved >= MIN_SAVED_SHARE * updates);
}

/** Whether the transaction read an existing value of the key, and wrote a new one. */
export const isUpdate = ({ keys }: OrderedTransaction, key: string): boolean =>
  keys?.writes.get(key) === false && (keys.reads.get(key) ?? null) !== null;

/** Whether the values of one key differ only in numbers and times. Binary, truncated and masked values cannot be compared. */
export function kindOfValue(values: readonly ContentValue[]): AdviceOf<'deltas'>['value'] {
  if (values.length < MIN_VALUES) {
    return 'unknown';
  }
  const readable = values.filter(({ form, cut }) => (form === 'json' || form === 'text') && cut === undefined);
  const fields = readable.map(flatten);
  const withoutNumbers = fields.map((own) =>
    JSON.stringify(
      own.map(({ place, text, number }) => [place, number === undefined && !TIME.test(text) ? text : null]),
    ),
  );
  if (new Set(withoutNumbers).size > 1) {
    return 'other';
  }
  const isWhole = readable.length === values.length && !fields.flat().some(({ masked }) => masked);
  const numbers = fields.map((own) => own.map(({ number }) => number).join());
  return isWhole && new Set(numbers).size > 1 ? 'counter' : 'unknown';
}
