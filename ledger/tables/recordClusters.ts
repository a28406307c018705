import { getOrMake } from '#base/getOrMake.ts';
import { byFinalWord, haveOtherKeys, joinedByKeys, ownWord, withPrefix } from './keyForms.ts';
import { isKindField, labelOf } from './recordTraits.ts';
import {
  commonPrefix,
  constantOf,
  countOf,
  isInAField,
  isNamedByKey,
  typeFieldOf,
  type Variant,
  type Variants,
} from './recordVariant.ts';

/** The variants of one kind. */
export interface Cluster<Own extends Variant = Variant> {
  readonly name: string;
  readonly variants: readonly Own[];
  /** The field that has the name of the kind in all its records. */
  readonly tag?: string | undefined;
  /** Whether only its fields tell it from other kinds, so that a client can make up any number of such kinds. */
  readonly isOfShape?: boolean;
}

/** Two shapes are alike if the smaller one has this share of its fields in the other. The rest are optional fields. */
const MIN_OVERLAP = 0.7;
/** A common prefix is evidence too, so it lowers the share. */
const MIN_OVERLAP_WITH_PREFIX = 0.5;
/** More prefixes than this in one shape are data, such as the names of owners. */
const MAX_PREFIXES = 8;
/** This bounds the comparisons for chaincodes that use data as the names of fields. */
const MAX_SHAPES = 64;

/**
 * Divides records with simple keys into kinds: by their shapes, then by a field that names the kind, and then by their keys.
 * Unlike shapes stay together if their keys look the same.
 */
export function clustersOf<Own extends Variant>(variants: readonly Own[]): Cluster<Own>[] {
  const alike = byShape(variants.filter(({ shape }) => shape !== null));
  const tag = kindFieldIn(alike.flat()) ?? tagOf(alike);
  const groups = joinedByKeys(
    byTag(alike, tag)
      .flatMap((group) => byPrefix(group, tag))
      .flatMap(byFinalWord),
  );
  const grouped = new Set(groups.flat());
  const rest: Variant[] = [];
  const unclaimed: Variant[][] = [];
  const others = variants.filter((one) => !grouped.has(one));
  for (const [prefix, own] of Map.groupBy(others, (one) => one.prefix)) {
    const fitting = groups.filter((group) => group.some((one) => one.prefix === prefix));
    if (fitting.length === 0 && prefix !== '') {
      unclaimed.push(own);
    } else {
      // Without a prefix, only unknown fields may be those of the one kind.
      for (const one of own) {
        const possible = fitting.filter((group) => !haveOtherKeys([one], withPrefix(group, prefix)));
        (possible.length === 1 && (prefix !== '' || !one.shape) ? possible[0]! : rest).push(one);
      }
    }
  }
  const areLabels = unclaimed.length <= MAX_PREFIXES;
  const all = areLabels ? [...groups, ...unclaimed] : groups;
  rest.push(...(areLabels ? [] : unclaimed.flat()));
  const byOwnPrefix = Map.groupBy(all, commonPrefix);
  const clusters = all.map((group) => clusterOf(group, tag, byOwnPrefix.get(commonPrefix(group) ?? '') ?? [], all));
  return (rest.length === 0 ? clusters : [...clusters, { name: OTHER, variants: rest }]) as unknown as Cluster<Own>[];
}

/** The kind of the records that fit no other. */
export const OTHER = 'other';

/** The variants that may begin a kind: the most frequent ones, the most frequent one with each prefix, and each client's first ones. */
function foundersAmong(variants: Variants): Set<Variant> {
  const byCount = variants.toSorted((a, b) => b.count - a.count);
  const ofPrefixes = Array.from(Map.groupBy(byCount, ({ prefix }) => prefix).values(), ([first]) => first!);
  const inTurn = variants.toSorted((a, b) => (a.turn ?? 0) - (b.turn ?? 0));
  return new Set([...byCount.slice(0, MAX_SHAPES), ...ofPrefixes, ...inTurn.slice(0, MAX_SHAPES / 2)]);
}

/**
 * The largest shapes come first, so that a small shape joins one kind and cannot connect two. A rare shape that fits no kind is left out,
 * if there are many.
 */
function byShape(variants: Variants): Variant[][] {
  const groups: Variant[][] = [];
  /** The positions of the groups with each field. Null stands for a value without fields. */
  const byField = new Map<string | null, Set<number>>();
  const founders = foundersAmong(variants);
  const inTurn = variants.toSorted(
    (a, b) =>
      Number(founders.has(b)) - Number(founders.has(a)) || b.shape!.length - a.shape!.length || b.count - a.count,
  );
  for (const variant of inTurn) {
    const fields = variant.shape!.length === 0 ? [null] : variant.shape!;
    const shared = new Map<number, number>();
    fields.forEach((field) => byField.get(field)?.forEach((n) => shared.set(n, (shared.get(n) ?? 0) + 1)));
    const [best] = Array.from(shared, ([n, count]) => ({ n, fit: fitOf(variant, groups[n]!, count / fields.length) }))
      .filter(({ fit }) => fit > 0)
      .toSorted((a, b) => b.fit - a.fit || a.n - b.n);
    if (best !== undefined || founders.has(variant)) {
      const n = best?.n ?? groups.push([]) - 1;
      groups[n]!.push(variant);
      fields.forEach((field) => getOrMake(byField, field, () => new Set()).add(n));
    }
  }
  return groups;
}

/** 0 if the variant does not belong to the group. @param overlap the share of its fields that the group has */
function fitOf(variant: Variant, group: Variants, overlap: number): number {
  if (overlap < MIN_OVERLAP_WITH_PREFIX) {
    return 0;
  }
  const hasPrefix = variant.prefix !== '' && group.some(({ prefix }) => prefix === variant.prefix);
  const isAlike = overlap >= MIN_OVERLAP || (hasPrefix && !haveOtherKeys([variant], withPrefix(group, variant.prefix)));
  return isAlike ? overlap + Number(hasPrefix) : 0;
}

/** A field such as `docType` that has several words. The variants of tables keep them apart, even if their shapes are the same. */
function kindFieldIn(variants: Variants): string | undefined {
  const words = variants.flatMap(({ constants, keyForm }) =>
    [...constants].filter(([field]) => keyForm !== undefined && isKindField(field)),
  );
  return Map.groupBy(words, ([field]) => field)
    .entries()
    .find(([, own]) => own.some(([, word]) => word !== own[0]![1]))?.[0];
}

/**
 * The field whose word goes together with the shape. It never varies within a variant, and it tells at least two unlike shapes apart. A
 * status fails this test, because it varies among the records of one shape.
 */
function tagOf(groups: readonly Variants[]): string | undefined {
  const variants = groups.flat();
  const repeated = groups.filter((group) => countOf(group) > 1);
  const candidates = new Set(repeated.flatMap((group) => [...group[0]!.constants.keys()]));
  const wordsOf = (field: string) => new Set(repeated.flatMap((group) => constantOf(group, field) ?? [])).size;
  return [...candidates]
    .filter((field) => variants.every(({ shape, constants }) => constants.has(field) || !shape!.includes(field)))
    .filter((field) => wordsOf(field) > 1)
    .toSorted((a, b) => wordsOf(b) - wordsOf(a))[0];
}

/** The tag divides alike shapes. It also joins unlike shapes, unless their prefixes contradict it. */
function byTag(groups: readonly Variants[], tag: string | undefined): Variant[][] {
  const tagged = groups.flatMap((group, n) =>
    Array.from(
      Map.groupBy(group, (variant) => constantOf([variant], tag)),
      ([word, own]) => ({
        own,
        id: word === undefined ? n : JSON.stringify([word, commonPrefix(own) ?? n]),
      }),
    ),
  );
  return Array.from(Map.groupBy(tagged, ({ id }) => id).values(), (parts) => parts.flatMap(({ own }) => own));
}

function isLabel(part: Variants): boolean {
  const { prefix } = part[0]!;
  return labelOf(prefix) !== prefix && countOf(part) > 1 && !isInAField(labelOf(prefix), part);
}

/** A prefix divides records that look alike if their fields differ too, or if it is a label that several keys share. */
function byPrefix(group: Variant[], tag: string | undefined): Variant[][] {
  const parts = [...Map.groupBy(group, ({ prefix }) => prefix).values()];
  if (parts.length > MAX_PREFIXES || (constantOf(group, tag) ?? wordInKeys(group)) !== undefined) {
    return [group];
  }
  const haveOwnShapes = new Set(group.map(({ shape }) => shape!.toSorted().join())).size === group.length;
  if (haveOwnShapes && countOf(group) > parts.length) {
    return parts;
  }
  const rest = parts.filter((part) => !isLabel(part)).flat();
  return [...parts.filter(isLabel), ...(rest.length === 0 ? [] : [rest])];
}

/** A word that all values have in one field, and that the keys contain too, as `wallet` in `ann-wallet`. */
function wordInKeys(group: Variants): string | undefined {
  const isInKeys = (word: string) => group.every(({ firstKey }) => firstKey.split(/[^\p{L}]+/u).includes(word));
  const fields = countOf(group) > 1 ? [...group[0]!.constants.keys()] : [];
  return fields.flatMap((field) => constantOf(group, field) ?? []).find(isInKeys);
}

/**
 * A field can look like a tag by chance, so a prefix that only this kind has comes first, unless the tag spells it out.
 * @param sharing the groups whose keys all have the prefix of this one
 */
function clusterOf(
  group: Variants,
  found: string | undefined,
  sharing: readonly Variants[],
  all: readonly Variants[],
): Cluster {
  const [{ shape, firstKey }] = group as [Variant];
  const prefix = commonPrefix(group) ?? '';
  const label = labelOf(prefix);
  const rivals = sharing.filter((other) => other !== group);
  const ofType = typeFieldOf(group);
  const isToldByType = label !== '' && rivals.some((other) => constantOf(other, ofType) !== undefined);
  const field = isToldByType && constantOf(group, found) === undefined ? ofType : found;
  const word = constantOf(group, field);
  const tag = word === undefined ? undefined : field;
  if (word !== undefined && (rivals.length > 0 || word.toLowerCase().startsWith(label.toLowerCase()))) {
    return { name: word, variants: group, tag };
  }
  if (label !== '') {
    const own = ownWord(group, all);
    const name = own === undefined ? label : `${label}${prefix.slice(label.length) || '_'}${own}`;
    return { name: rivals.length > 0 && isNamedByKey(group) ? firstKey : name, variants: group, tag };
  }
  const inKeys = wordInKeys(group);
  const fallback = isNamedByKey(group) ? firstKey : shape!.slice(0, 3).join('+');
  return {
    name: inKeys || fallback || 'values',
    variants: group,
    isOfShape: inKeys === undefined && shape!.length > 0,
  };
}
