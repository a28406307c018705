import { appendTo } from '#base/getOrMake.ts';
import type { KeyForm } from './recordTraits.ts';
import {
  commonPrefix,
  constantOf,
  countOf,
  hasFields,
  isInAField,
  typeFieldOf,
  type Variant,
  type Variants,
} from './recordVariant.ts';

// Records with unlike fields and the same prefix are one kind after an upgrade that renamed fields, and two kinds if their keys are
// `order_7` and `order_item_7`. In doubt they stay together, because a table with too many rows shows it, and one with too few does not.

/** More final words than this in one shape are data. */
const MAX_FINAL_WORDS = 8;

/** The word that all these keys have, or null if none has one. */
export const commonWord = (variants: Variants): string | null | undefined =>
  variants.every(({ keyForm }) => keyForm?.word === variants[0]!.keyForm?.word)
    ? variants[0]!.keyForm?.word
    : undefined;

const sortOf = ({ word, isWordLast, isNumbered }: KeyForm): string =>
  word === null ? String(isNumbered) : isWordLast ? 'last' : 'first';

/** One key has too little evidence, because its word may be data. So may a word before the ID, such as a region, if others have several. */
function hasOwnWord(own: Variants, other: Variants): boolean {
  const word = commonWord(own);
  return (
    typeof word === 'string' &&
    countOf(own) > 1 &&
    other.every(({ keyForm }) => keyForm!.word !== word) &&
    (own[0]!.keyForm!.isWordLast || commonWord(other) !== undefined)
  );
}

export const withPrefix = (group: Variants, prefix: string) => group.filter((one) => one.prefix === prefix);

/** Whether the forms of their keys tell apart two sets of variants with one prefix. */
export function haveOtherKeys(a: Variants, b: Variants): boolean {
  if ([...a, ...b].some(({ keyForm }) => !keyForm)) {
    return false;
  }
  const [ofA, ofB] = [a, b].map((variants) => new Set(variants.map(({ keyForm }) => sortOf(keyForm!))));
  const hasEvidence = countOf([...a, ...b]) > 2 || commonWord([...a, ...b]) !== null;
  return (ofA!.isDisjointFrom(ofB!) && hasEvidence) || hasOwnWord(a, b) || hasOwnWord(b, a);
}

function haveOtherTypes(a: Variants, b: Variants): boolean {
  const field = typeFieldOf(a);
  return (constantOf(b, field) ?? constantOf(a, field)) !== constantOf(a, field);
}

const areApart = (a: Variants, b: Variants): boolean =>
  a[0]!.keyForm === undefined || haveOtherKeys(a, b) || haveOtherTypes(a, b);

const isOfOnePrefix = (group: Variants) => Number(commonPrefix(group) !== undefined);

/** Divides alike records by the words at the end of their keys, as in `user_7_balance` and `user_7_limit`, unless these are data. */
export function byFinalWord(group: Variant[]): Variant[][] {
  const parts = Map.groupBy(group, ({ keyForm }) => (keyForm?.isWordLast === true ? keyForm.word : null));
  const worded = [...parts].filter(([word]) => word !== null);
  const labels = worded.flatMap(([word, part]) => (countOf(part) > 1 && !isInAField(word!, part) ? [part] : []));
  // `lot_7_leftover` is a lot if it has the fields of `lot_7`. Plain values are all alike, so only too many words speak against theirs.
  const isOneKind = hasFields(group) ? parts.has(null) : group.some(({ keyForm }) => keyForm === null);
  if (!isOfOnePrefix(group) || isOneKind || worded.length > Math.min(MAX_FINAL_WORDS, 2 * labels.length)) {
    return [group];
  }
  const rest = [...parts.values()].filter((part) => !labels.includes(part)).flat();
  return rest.length === 0 ? labels : [...labels, rest];
}

/** Joins the groups of variants whose keys look the same. */
export function joinedByKeys(groups: readonly Variant[][]): Variant[][] {
  const { plain = [], fields = [] } = Object.groupBy(groups, (group) => (hasFields(group) ? 'fields' : 'plain'));
  const joined: Variant[][] = [];
  const byPrefix = new Map<string, Variant[][]>();
  const alikeTo = (own: Variants) =>
    byPrefix.get(own[0]!.prefix)?.find((other) => !areApart(own, withPrefix(other, own[0]!.prefix)));
  // A group with several prefixes joins no other, because these may be data, such as the names of owners.
  for (const group of fields.toSorted((a, b) => isOfOnePrefix(a) - isOfOnePrefix(b) || countOf(b) - countOf(a))) {
    const alike = isOfOnePrefix(group) ? alikeTo(group) : undefined;
    if (alike === undefined) {
      joined.push(group);
      new Set(group.map(({ prefix }) => prefix)).forEach(
        (prefix) => prefix === '' || appendTo(byPrefix, prefix, group),
      );
    } else {
      alike.push(...group);
    }
  }
  // A plain value beside records is a counter or a setting, unless it has a number like them, is empty, or cannot be read.
  const stays = (variant: Variant) => {
    const mayBeRecord = variant.hidesFields || variant.isEmptied || variant.keyForm?.isNumbered;
    const alike = mayBeRecord ? alikeTo([variant]) : undefined;
    alike?.push(variant);
    return alike === undefined;
  };
  return [...joined, ...plain.map((group) => group.filter(stays)).filter(({ length }) => length > 0)];
}

/** The word in all keys of a kind, if other kinds have its prefix, but not this word. */
export function ownWord(group: Variants, all: readonly Variants[]): string | undefined {
  const word = commonWord(group) ?? undefined;
  const rivals = all.flatMap((other) =>
    word === undefined || other === group ? [] : withPrefix(other, group[0]!.prefix),
  );
  return rivals.length > 0 && rivals.every(({ keyForm }) => keyForm?.word !== word) ? word : undefined;
}
