import { compareText } from '#base/compareText.ts';
import { selectorsOf, byPrecedence } from './kindSelectors.ts';
import { type Cluster, clustersOf, OTHER } from './recordClusters.ts';
import { RecordTallies, type Tally } from './recordTallies.ts';
import { labelOf, objectTypeOf, prefixOf } from './recordTraits.ts';
import { countOf, firstNumberOf, hasFields, type TableVariant } from './recordVariant.ts';
import { type Selector, selectorId } from './selector.ts';
import type { RecordKind } from './stateAnswers.ts';
import type { StateRow } from './stateRow.ts';

/** Requests use these words instead of the name of a kind, so no kind has them as its name. */
export const ALL_KINDS = 'all';
export const MAIN_KIND = 'auto';

/** The smallest kinds beyond these numbers are joined in `other`. Kinds that only their fields tell apart take no place from the others. */
export const MAX_KINDS = 100;
export const MAX_KINDS_OF_SHAPE = 20;
const FIRST_KINDS = 10;
const SHOWN_FIELDS = 3;

/**
 * What a key alone says about its kind: the object type of a composite key, or the prefix of a simple key. Null if it says nothing. This
 * is only a label, because a prefix can be data. `RecordKinds` compares records to decide.
 */
export const kindLabel = (key: string): string | null => objectTypeOf(key) ?? (labelOf(prefixOf(key)) || null);

/** A kind as a table. */
export interface SuggestedTable {
  readonly name: string;
  readonly select: Selector;
  /** The numbers of its variants, the first one first. Empty for the table of all other records. */
  readonly variants: readonly number[];
  /** Whether it has several records with fields. A counter that came first does not keep the name from them. */
  readonly isEstablished: boolean;
}

interface Found {
  readonly revision: number;
  /** With their final names. */
  readonly clusters: readonly Cluster<Tally>[];
  readonly names: ReadonlyMap<TableVariant, string>;
}

const turnOf = ({ variants }: Cluster<Tally>): number => Math.min(...variants.map(({ turn }) => turn));

/** Among very many kinds, the first ones of each client stay, and then the largest. A single record makes no further kind. */
function keptAmong(all: readonly Cluster<Tally>[], max: number): Cluster<Tally>[] {
  const first = all
    .toSorted((a, b) => turnOf(a) - turnOf(b) || firstNumberOf(a.variants) - firstNumberOf(b.variants))
    .slice(0, FIRST_KINDS);
  const largest = all
    .filter(({ variants }) => countOf(variants) > 1)
    .toSorted((a, b) => countOf(b.variants) - countOf(a.variants));
  return [...new Set(all.length <= max ? all : [...first, ...largest])].slice(0, max);
}

/** Finds the kinds among some records, such as a state or a recall list, without knowing the names of fields. Add all before you ask. */
export class RecordKinds extends RecordTallies {
  /** By name, the number of a variant that a kind must have to get that name. */
  readonly reserved = new Map<string, number>();
  #found: Found | undefined;

  /** The name of the kind of a variant that `addVersion` returned. */
  ofVariant(variant: TableVariant): string {
    return this.#find().names.get(variant)!;
  }

  /** Kinds with fields come before plain values and the entries of indexes, and then the largest comes first. */
  list(): RecordKind[] {
    const { clusters } = this.#find();
    const shapes = clusters.map(({ variants }) => new Set(variants.flatMap(({ shape }) => shape ?? [])));
    const isRare = (field: string) =>
      shapes.filter((shape) => shape.has(field)).length <= Math.max(1, shapes.length / 2);
    return clusters.map(({ name, variants }, n) => {
      const total = (figure: 'matches' | 'undecided') => variants.reduce((sum, one) => sum + one[figure], 0);
      const fields = [...shapes[n]!.values().filter(isRare).take(SHOWN_FIELDS)];
      return { name, count: countOf(variants), matches: total('matches'), undecided: total('undecided'), fields };
    });
  }

  /** The kinds in the order of `list`. The last table has all records that fit no other, even if there are none yet. */
  tables(): SuggestedTable[] {
    const clusters = this.#find().clusters.filter(({ name }) => name !== OTHER);
    const { all, rest } = selectorsOf(clusters);
    // Kinds that no selector tells apart are one table.
    const bySelector = Map.groupBy(clusters.keys(), (n) => selectorId(all[n]!));
    return [
      ...Array.from(bySelector.values(), (own) => {
        const variants = own.flatMap((n) => clusters[n]!.variants);
        return {
          name: clusters[own[0]!]!.name,
          select: all[own[0]!]!,
          variants: variants.map(({ number }) => number).toSorted((a, b) => a - b),
          isEstablished: hasFields(variants) && countOf(variants) > 1,
        };
      }),
      { name: rest === null ? ALL_KINDS : OTHER, select: rest ?? [{}], variants: [], isEstablished: false },
    ];
  }

  /** The name of a record's kind. A record that was not added gets the kind of its key's prefix if its fields are new. */
  of(row: StateRow): string {
    const tally = this.closestTo(row);
    return (tally && this.ofVariant(tally)) ?? kindLabel(row.entry.key) ?? OTHER;
  }

  /** Whether a kind was found by comparing values, and not by an object type. */
  hasSimpleKeys(kind: string): boolean {
    return this.all.some((one) => one.objectType === null && this.ofVariant(one) === kind);
  }

  #find(): Found {
    if (this.#found?.revision === this.revision) {
      return this.#found;
    }
    const tallies = this.all;
    const all: Cluster<Tally>[] = [
      ...tallies.flatMap((one) => (one.objectType === null ? [] : { name: one.objectType, variants: [one] })),
      ...clustersOf(tallies.filter(({ objectType }) => objectType === null)),
    ].toSorted(
      ({ name: nameA, variants: a }, { name: nameB, variants: b }) =>
        Number(hasFields(b)) - Number(hasFields(a)) || countOf(b) - countOf(a) || compareText(nameA, nameB),
    );
    const named = all.filter(({ name }) => name !== OTHER);
    const { ofShape = [], ofKeys = [] } = Object.groupBy(named, ({ isOfShape }) => (isOfShape ? 'ofShape' : 'ofKeys'));
    const kept = new Set([...keptAmong(ofKeys, MAX_KINDS), ...keptAmong(ofShape, MAX_KINDS_OF_SHAPE)]);
    const [unique, taken] = [new Map<Cluster<Tally>, string>(), new Set([ALL_KINDS, MAIN_KIND, ''])];
    for (const cluster of [...kept].toSorted(byPrecedence)) {
      const isOfOther = (name: string) =>
        this.reserved.has(name) && !cluster.variants.some(({ number }) => number === this.reserved.get(name));
      unique.set(cluster, freeName(cluster.name, { has: (name) => taken.has(name) || isOfOther(name) }));
      taken.add(unique.get(cluster)!);
    }
    const rest = all.filter((one) => !kept.has(one)).flatMap(({ variants }) => variants);
    const clusters = [
      ...all.filter((one) => kept.has(one)).map((one) => Object.assign({}, one, { name: unique.get(one)! })),
      ...(rest.length === 0 ? [] : [{ name: OTHER, variants: rest }]),
    ];
    const names = new Map(clusters.flatMap(({ name, variants }) => variants.map((one) => [one, name] as const)));
    this.#found = { revision: this.revision, clusters, names };
    return this.#found;
  }
}

/** The wanted name, with a number if it is taken. */
export function freeName(wanted: string, taken: Pick<ReadonlySet<string>, 'has'>): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number++) {
    name = `${wanted}-${number}`;
  }
  return name;
}
