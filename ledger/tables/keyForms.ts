import { appendTo } from '#base/getOrMake.ts';
import { NUMBERED } from './recordTraits.ts';
import {
  commonPrefix,
  constantOf,
  countOf,
  hasFields,
  typeFieldOf,
  type Variant,
  type Variants,
} from './recordVariant.ts';

// Records with unlike fields and the same prefix are one kind after an upgrade that renamed fields, and two kinds if their keys are
// `order_7` and `order_item_7`. In doubt they stay together, because a table with too many rows shows it, and one with too few does not.

const wordsInAll = (variants: Variants): string[] =>
  [...(variants[0]!.keyWords?.always ?? [])].filter((word) =>
    variants.every(({ keyWords }) => keyWords!.always.has(word)),
  );

const isInNone = (word: string, variants: Variants) => variants.every(({ keyWords }) => !keyWords!.ever.has(word));

/** One key has too little evidence, because any of its words may be an ID. */
const hasOwnWord = (own: Variants, other: Variants): boolean =>
  countOf(own) > 1 && wordsInAll(own).some((word) => isInNone(word, other));

function haveOtherTypes(a: Variants, b: Variants): boolean {
  const field = typeFieldOf(a);
  return (constantOf(b, field) ?? constantOf(a, field)) !== constantOf(a, field);
}

const areApart = (a: Variants, b: Variants): boolean =>
  a[0]!.keyWords === undefined || hasOwnWord(a, b) || hasOwnWord(b, a) || haveOtherTypes(a, b);

const withPrefix = (group: Variants, prefix: string) => group.filter((one) => one.prefix === prefix);

/** Whether the words in their keys tell a variant from those of a group that have its prefix. */
export function hasOtherKeys(variant: Variant, group: Variants): boolean {
  const others = withPrefix(group, variant.prefix);
  return hasOwnWord([variant], others) || hasOwnWord(others, [variant]);
}

const isOfOnePrefix = (group: Variants) => Number(commonPrefix(group) !== undefined);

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
  // A plain value beside records is a counter or a setting, unless it has a number like them, or may be a record that FTL cannot read.
  const stays = (variant: Variant) => {
    const alike = variant.hidesFields || variant.keyWords?.always.has(NUMBERED) ? alikeTo([variant]) : undefined;
    alike?.push(variant);
    return alike === undefined;
  };
  return [...joined, ...plain.map((group) => group.filter(stays)).filter(({ length }) => length > 0)];
}

/** The word that follows the prefix in the keys of one kind, and is in no key of the other kinds with that prefix. */
export function ownKeyWord(group: Variants, rivals: readonly Variants[]): string | undefined {
  const follows = (word: string) => group.every(({ firstKey, prefix }) => firstKey.startsWith(prefix + word));
  return rivals.length === 0
    ? undefined
    : wordsInAll(group).find((word) => word !== NUMBERED && follows(word) && isInNone(word, rivals.flat()));
}
