import { memoised } from '#base/memoised.ts';
import { commonWord, ownWord } from './keyForms.ts';
import type { Cluster } from './recordClusters.ts';
import { isKindField, labelOf } from './recordTraits.ts';
import {
  commonPrefix,
  constantOf,
  countOf,
  firstNumberOf,
  hasFields,
  isNamedByKey,
  typeFieldOf,
  type TableVariant,
} from './recordVariant.ts';
import { Clause, type Match, MAX_SELECTOR_LENGTH, type Selector } from './selector.ts';
import { type Selectable, testsOfKey, verdictOf } from './selectorVerdict.ts';

// Describes each kind of record with a selector. Keys come first, because an upgrade can rename every field, but keeps the keys.

type Kind = Cluster<TableVariant>;

const MAX_FIELDS = 3;
const MAX_SHAPES = 8;
/** The tables give other names to these fields. */
const RESERVED = /^(?:key|value\..*|tx|last|before|difference|version|element|list|)$/;

/** The top-level columns that a selector can name. A plain value, and one that is a list, are in the column `value`. */
const columnsOf = memoised(({ shape, isList }: TableVariant): readonly string[] =>
  isList || shape?.length === 0
    ? ['value']
    : (shape ?? []).filter((field) => !RESERVED.test(field) && field.length <= 100),
);

/** The first key stands for all. A mistake only lets two suggestions overlap. */
const selectable = memoised((variant: TableVariant): Selectable => {
  const { shape, constants } = variant;
  const has = (field: string) => columnsOf(variant).includes(field) || ((variant.hidesFields || !shape) && 'cut');
  return {
    ...testsOfKey(variant.firstKey),
    hasName: () => false,
    hasField: has,
    equals: (field, value) => (constants.has(field) ? constants.get(field) === value : has(field) && 'varies'),
    hasValue: (form) => (form === 'plain' ? shape?.length === 0 : shape === null),
  };
});

const countsOfColumns = (variants: readonly TableVariant[]) =>
  Map.groupBy(variants.flatMap(columnsOf), (field) => field);

/** As few lists of fields as cover all shapes of a kind. Fields that other kinds lack come first. */
function byFields(own: readonly TableVariant[], others: readonly TableVariant[]): Match[] {
  const elsewhere = countsOfColumns(others);
  const matches: Match[] = [];
  let left = own.filter((one) => columnsOf(one).length > 0).toSorted((a, b) => a.number - b.number);
  while (left.length > 0 && matches.length < MAX_SHAPES) {
    const counts = countsOfColumns(left);
    const fields = columnsOf(left[0]!);
    const most = Math.max(...fields.map((field) => counts.get(field)!.length));
    const common = fields.filter((field) => counts.get(field)!.length === most);
    const has = common.toSorted((a, b) => Number(elsewhere.has(a)) - Number(elsewhere.has(b))).slice(0, MAX_FIELDS);
    matches.push(left[0]!.shape!.length === 0 ? { value: 'plain' } : { has });
    left = left.filter((one) => !has.every((field) => columnsOf(one).includes(field)));
  }
  return matches;
}

function byTag(variants: readonly TableVariant[], field: string | undefined): Match[] | undefined {
  const isNameable = field !== undefined && variants.every((one) => !one.shape || columnsOf(one).includes(field));
  return isNameable ? [{ equals: [{ field, value: constantOf(variants, field)! }] }] : undefined;
}

/** Which of two kinds gets a name that both want. Their sizes must not decide it, or the name would move as the ledger grows. */
export const byPrecedence = ({ variants: a }: Kind, { variants: b }: Kind): number =>
  Number(hasFields(b)) - Number(hasFields(a)) || firstNumberOf(a) - firstNumberOf(b);

/** What all records of a kind meet. Other records may meet it too. */
function matchesOf(cluster: Kind, simple: readonly Kind[]): Match[] {
  const { variants, tag } = cluster;
  const [{ objectType, firstKey }] = variants as [TableVariant];
  if (objectType !== null) {
    return [{ objectType }];
  }
  const prefix = commonPrefix(variants) ?? '';
  const others = simple.filter((one) => one !== cluster).map((one) => one.variants);
  if (prefix === '') {
    const matches = byTag(variants, tag ?? typeFieldOf(variants, isKindField)) ?? byFields(variants, others.flat());
    return isNamedByKey(variants) || matches.length === 0
      ? [{ key: firstKey }]
      : matches.map((one) => Object.assign({ objectType: null }, one));
  }
  const all = simple.map((one) => one.variants);
  const word = ownWord(variants, all);
  // If all keys are a prefix and a number, a later `order_7_note` is probably another kind. If it is not, the answers say so.
  const isBare =
    commonWord(variants) === null && countOf(variants) > 1 && variants.every((one) => one.keyForm!.isNumbered);
  const ofPrefix: Match = { prefix, ...(labelOf(prefix) === prefix && { thenDigit: true }) };
  const ofKeys = word !== undefined || isBare ? { ...ofPrefix, word: word ?? null } : ofPrefix;
  const sharing = simple.filter((one) => commonPrefix(one.variants) === prefix);
  // One kind keeps all keys of a shared prefix, apart from those of its rivals.
  const [main] = sharing
    .filter((one) => one.tag === undefined && ownWord(one.variants, all) === undefined)
    .toSorted(byPrecedence);
  if (sharing.length === 1 || main === cluster || word !== undefined) {
    return [ofKeys];
  }
  const rivals = others.filter((other) => commonPrefix(other) === prefix).flat();
  const matches = byTag(variants, tag) ?? (isNamedByKey(variants) ? [{ key: firstKey }] : byFields(variants, rivals));
  return matches.length === 0
    ? [ofKeys]
    : matches.map((one) => (one.key ? one : Object.assign({}, one.equals ? ofPrefix : ofKeys, one)));
}

/** An exception need not repeat what its clause says. */
function withoutPartsOf(clause: Match, exception: Match): Match {
  const isSame = (part: keyof Match) => clause[part] === exception[part];
  const isRepeated = (part: keyof Match) =>
    part === 'prefix' || part === 'thenDigit' ? isSame('prefix') && isSame('thenDigit') : isSame(part);
  return Object.fromEntries(Object.entries(exception).filter(([part]) => !isRepeated(part as keyof Match)));
}

const isAskable = (select: Selector): boolean =>
  JSON.stringify(select).length <= MAX_SELECTOR_LENGTH && select.every((one) => Clause.safeParse(one).success);

const verdict = (match: Match, variant: TableVariant) => verdictOf([match], selectable(variant));

const without = (list: Match[]) => (list.length === 0 ? {} : { except: list });

/** The selectors of some kinds, and the one of all other records. That is null if it is too long for a question. */
export function selectorsOf(clusters: readonly Kind[]): {
  readonly all: Selector[];
  readonly rest: Selector | null;
} {
  const simple = clusters.filter(({ variants }) => variants[0]!.objectType === null);
  const matches = new Map(clusters.map((cluster) => [cluster, matchesOf(cluster, simple)]));

  function withExceptions(cluster: Kind, match: Match): Clause {
    const sparesOwn = (other: Match) => cluster.variants.every((one) => !one.shape || verdict(other, one) === false);
    const except = (simple.includes(cluster) ? simple : []).flatMap((other) => {
      const caught =
        other === cluster
          ? []
          : other.variants.filter(
              (one) => one.firstKey.startsWith(match.prefix ?? '') && verdict(match, one) !== false,
            );
      return matches.get(other)!.filter((one) => caught.some((own) => verdict(one, own) === true) && sparesOwn(one));
    });
    return except.length === 0 ? match : { ...match, except: except.map((one) => withoutPartsOf(match, one)) };
  }

  const all = clusters.map((cluster) => {
    const select = matches.get(cluster)!.map((match) => withExceptions(cluster, match));
    return select.some(({ except }) => except) && !isAskable(select) ? matches.get(cluster)! : select;
  });
  const except = [...matches.values()].flat();
  const ofKeys = except.filter(({ has, equals, value }) => (has ?? equals ?? value) === undefined);
  // A record whose fields are unknown may be of any kind that fields define, so it is in none of them.
  const unknown =
    ofKeys.length < except.length ? [{ objectType: null, value: 'unknown', ...without(ofKeys) } as const] : [];
  const rest = [without(except), ...unknown];
  return { all, rest: isAskable(rest) ? rest : null };
}
