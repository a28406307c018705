import { getOrMake } from '#base/getOrMake.ts';
import { clustersOf } from '../tables/recordClusters.ts';
import { freeName } from '../tables/recordKinds.ts';
import { CONSUMED, hasTrait, TRAIT } from './linkTraits.ts';
import type { Counts, Statistics, VariantStatistics } from './statistics.ts';
import { MIN_CONSUMED, MIN_FILLED, MIN_FURTHER, MOST } from './thresholds.ts';
import { isUnnamed } from './unnamedLinks.ts';

/** All records of one kind, and what the ledger shows about them. */
export class Kind {
  readonly name: string;
  readonly variants: readonly VariantStatistics[];
  /** Whether transactions or parts of values are missing, which may have further links. */
  readonly mayLackLinks: boolean;
  /** Its fields that name records, and the fields that name its records. */
  readonly fields: Field[] = [];
  readonly namedBy: Field[] = [];
  /** Its links without names. They say nothing about the role of a kind. */
  readonly unnamed: Field[] = [];
  readonly #found = new WeakMap<object, boolean>();

  constructor(name: string, variants: readonly VariantStatistics[], mayLackLinks: boolean) {
    this.mayLackLinks = mayLackLinks;
    this.name = name;
    this.variants = variants;
  }

  /** Whether any of its fields passes a test. The answer is kept, because each of thousands of fields may ask about all others. */
  has(test: (field: Field) => boolean): boolean {
    return getOrMake(this.#found, test, () => this.fields.some(test));
  }

  total(of: 'count' | 'rewritten' | 'deleted' | 'ofSigner' | 'withNumbers'): number {
    return this.variants.reduce((all, variant) => all + variant[of], 0);
  }

  /** The most frequent path comes first. */
  counts(of: 'reduced' | 'grown' | 'counted' | 'changed' | 'signed' | 'amounts'): Counts {
    const all: Counts = new Map();
    for (const [path, times] of this.variants.flatMap((variant) => [...variant[of]])) {
      all.set(path, (all.get(path) ?? 0) + times);
    }
    return new Map([...all].toSorted(([, a], [, b]) => b - a));
  }
}

/** A field of one kind, as far as it names records of one kind. */
export class Field {
  readonly own: Kind;
  readonly path: string;
  readonly named: Kind;
  /** Whether any record with this field has a number, as goods have their quantity. */
  isBesideNumbers = false;
  /** Its positions in `Statistics.fields`. */
  readonly numbers: number[] = [];
  /** The number of its links. */
  total = 0;
  readonly #links: (readonly [traits: number, count: number])[] = [];

  constructor(own: Kind, path: string, named: Kind) {
    this.own = own;
    this.path = path;
    this.named = named;
  }

  add(number: number, links: ReadonlyMap<number, number>): void {
    this.numbers.push(number);
    for (const [traits, times] of links) {
      this.total += times;
      // A name that may be old says nothing about what the transaction did.
      if (!hasTrait(traits, TRAIT.undated) || hasTrait(traits, TRAIT.created)) {
        this.#links.push([traits, times]);
      }
    }
  }

  /** Counts the links with any of some traits, or all links, except those with any of the traits `without`. */
  count(any?: number, without = 0): number {
    const counts = (traits: number) => (any === undefined || hasTrait(traits, any)) && !hasTrait(traits, without);
    return this.#links.reduce((all, [traits, times]) => all + (counts(traits) ? times : 0), 0);
  }

  share(any: number, without = 0): number {
    return this.count(any, without) / (this.count(undefined, without) || 1);
  }

  isMostly(any: number): boolean {
    return this.share(any) >= MOST;
  }

  /** The links of its path to records of any kind. */
  get linksOfPath(): number {
    return this.own.fields.reduce((all, other) => all + (other.path === this.path ? other.count() : 0), 0);
  }

  times(of: Parameters<Kind['counts']>[0]): number {
    return this.own.counts(of).get(this.path) ?? 0;
  }

  /** In how many transactions it names a record, on average. */
  get uses(): number {
    return this.count(TRAIT.firstInTransaction) / (this.count(TRAIT.first) || 1);
  }

  /** Whether it typically makes several links in one transaction. */
  get isPlural(): boolean {
    return this.share(TRAIT.further) >= MIN_FURTHER;
  }

  get isConsuming(): boolean {
    return this.share(CONSUMED, TRAIT.created) >= MIN_CONSUMED;
  }

  /** Whether the named records are new, or else receive something. */
  get isOutward(): boolean {
    const isFilling = this.share(TRAIT.created | TRAIT.grown) >= MIN_FILLED && !this.isConsuming;
    return this.share(TRAIT.created) > (isFilling ? 0 : MOST);
  }

  /**
   * Its numbers equal IDs by chance, because they count up like a version, or most name nothing, or only another record of the same
   * numbered series that is new too.
   */
  get isCoincidence(): boolean {
    if (!this.isMostly(TRAIT.number)) {
      return false;
    }
    const namesTwins = this.own === this.named && this.isMostly(TRAIT.created) && !this.isMostly(TRAIT.later);
    return (
      namesTwins ||
      this.times('amounts') > this.linksOfPath ||
      this.times('counted') > this.times('grown') + this.times('reduced')
    );
  }

  /** The fields by which the named kind names this kind in return. */
  get mirrors(): Field[] {
    return this.named.fields.filter((other) => other !== this && other.named === this.own);
  }
}

/** Joins variants into kinds by their shapes. Returns the kind of each variant. */
export function kindsOf({ variants, fields, omitted }: Statistics, lacksTransactions = false): Kind[] {
  const composite = variants.filter(({ objectType }) => objectType !== null);
  const clusters = [
    ...composite.map((one) => ({ name: one.objectType!, variants: [one] })),
    ...clustersOf(variants.filter(({ objectType }) => objectType === null)),
  ];
  const [byVariant, taken] = [new Map<object, Kind>(), new Set<string>()];
  for (const cluster of clusters) {
    const name = freeName(cluster.name, taken);
    taken.add(name);
    const kind = new Kind(name, cluster.variants, lacksTransactions || omitted.size > 0);
    cluster.variants.forEach((variant) => byVariant.set(variant, kind));
  }
  const kinds = variants.map((variant) => byVariant.get(variant)!);
  const joined = new Map<string, Field>();
  for (const [number, { variant, path, named, links }] of fields.entries()) {
    const [own, other] = [kinds[variant]!, kinds[named]!];
    const make = () => {
      const made = new Field(own, path, other);
      if (isUnnamed(path)) {
        own.unnamed.push(made);
      } else {
        own.fields.push(made);
        other.namedBy.push(made);
      }
      return made;
    };
    const field = getOrMake(joined, JSON.stringify([own.name, path, other.name]), make);
    field.add(number, links);
    field.isBesideNumbers ||= variants[variant]!.withNumbers > 0;
  }
  for (const field of [...joined.values()].filter(({ isCoincidence }) => isCoincidence)) {
    field.own.fields.splice(field.own.fields.indexOf(field), 1);
    field.named.namedBy.splice(field.named.namedBy.indexOf(field), 1);
  }
  return kinds;
}
