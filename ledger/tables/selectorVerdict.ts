import { keyParts } from '#trace/keys/keyParts.ts';
import { commonType, keyFormOf } from './recordTraits.ts';
import type { Clause, Match } from './selector.ts';
import type { Unknown } from './stateRow.ts';

/** Whether rows meet something: all, none, only some (`varies`), or why FTL cannot tell. */
export type Verdict = boolean | 'varies' | Unknown;

export interface KeyTests {
  hasObjectType(type: string | null): Verdict;
  hasPrefix(prefix: string, thenDigit: boolean): Verdict;
  hasWord(word: string | null): Verdict;
  hasKey(key: string): Verdict;
}

/** One row, or many alike ones, as a selector sees them. */
export interface Selectable extends KeyTests {
  hasName(name: string): Verdict;
  hasField(field: string): Verdict;
  equals(field: string, value: string): Verdict;
  hasValue(form: NonNullable<Match['value']>): Verdict;
}

/** Rows that vary must be looked at one by one, whatever else is unknown about them. */
const doubtOf = (a: Verdict, b: Verdict): Verdict => (typeof b === 'boolean' || a === 'varies' ? a : b);

function clauseVerdict(clause: Clause, rows: Selectable): Verdict {
  const { objectType, prefix, thenDigit = false, word, key, name, has, equals, value, except } = clause;
  let result: Verdict = true;
  const mayHold = (verdict: Verdict) => {
    result = doubtOf(result, verdict);
    return verdict !== false;
  };
  return (
    (objectType === undefined || mayHold(rows.hasObjectType(objectType))) &&
    (prefix === undefined || mayHold(rows.hasPrefix(prefix, thenDigit))) &&
    (word === undefined || mayHold(rows.hasWord(word))) &&
    (key === undefined || mayHold(rows.hasKey(key))) &&
    (name === undefined || mayHold(rows.hasName(name))) &&
    (value === undefined || mayHold(rows.hasValue(value))) &&
    (has === undefined || has.every((field) => mayHold(rows.hasField(field)))) &&
    (equals === undefined || equals.every((one) => mayHold(rows.equals(one.field, one.value)))) &&
    (except === undefined || mayHold(negated(verdictOf(except, rows)))) &&
    result
  );
}

const negated = (verdict: Verdict): Verdict => (typeof verdict === 'boolean' ? !verdict : verdict);

/** Applies a selector in three-valued logic. */
export function verdictOf(select: readonly Clause[], rows: Selectable): Verdict {
  let result: Verdict = false;
  for (const clause of select) {
    const verdict = clauseVerdict(clause, rows);
    if (verdict === true) {
      return true;
    }
    result = doubtOf(result, verdict);
  }
  return result;
}

const endsInLetter = (text: string): boolean => /\p{L}$/u.test(text);

const beginsWith = (key: string, prefix: string, thenDigit: boolean): boolean =>
  key.startsWith(prefix) && (!thenDigit || /^\d/.test(key.slice(prefix.length)));

export function testsOfKey(key: string): KeyTests {
  const own = keyParts(key)?.objectType ?? null;
  return {
    hasObjectType: (type) => own === type || (own !== null && commonType(own) === type),
    hasPrefix: (prefix, thenDigit) => beginsWith(key, prefix, thenDigit),
    hasWord: (word) => keyFormOf(key).word === word,
    hasKey: (other) => key === other,
  };
}

/** A composite key begins with an escaped separator. */
const ifComposite = (text: string) => text.startsWith('\\') && 'varies';

/** For all composite keys with a common object type. @param own undefined if they have several */
export function testsOfType(own: string | undefined): KeyTests {
  return {
    hasObjectType: (type) =>
      type !== null && (own === type || ((own ?? commonType(type)) === commonType(type) && 'varies')),
    hasPrefix: ifComposite,
    hasWord: (word) => word === null,
    hasKey: ifComposite,
  };
}

/**
 * For all simple keys with what `prefixOf` and `keyFormOf` give.
 * @param own empty if they may begin in any way
 * @param ownWord undefined if they may have any word
 */
export function testsOfPrefix(own: string, ownWord: string | null | undefined): KeyTests {
  // A prefix without a separator is followed by a number.
  const mayFollow = (text: string) =>
    text.startsWith(own) && (!endsInLetter(own) || /^\d/.test(text.slice(own.length)));
  return {
    hasObjectType: (type) => type === null,
    hasPrefix(prefix, thenDigit) {
      if (prefix === own) {
        return !thenDigit || endsInLetter(own) || 'varies';
      }
      return own.startsWith(prefix) ? !thenDigit : mayFollow(prefix) && 'varies';
    },
    hasWord: (word) => (ownWord === undefined ? 'varies' : ownWord === word),
    hasKey: (key) => mayFollow(key) && 'varies',
  };
}
