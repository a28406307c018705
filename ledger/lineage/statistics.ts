import { getOrMake } from '#base/getOrMake.ts';
import { isObject } from '#base/json.ts';
import { keptName } from '#trace/contents/places.ts';
import { isKindWord, objectTypeOf, prefixOf } from '../tables/recordTraits.ts';
import type { Variant } from '../tables/recordVariant.ts';

/** Clients choose keys and fields, so the memory for them is limited. */
const MAX_VARIANTS = 300;
const MAX_PREFIXES_OF_SHAPE = 10;
const MAX_MEMBERS = 100;
export const MAX_LINKING_FIELDS = 4096;

/** Counts by the path of a field. */
export type Counts = Map<string, number>;

/** The records that were created with the same kind of key and the same top-level fields, and what happened to them. */
export interface VariantStatistics extends Variant {
  rewritten: number;
  deleted: number;
  /** The records that got the key of an earlier record. */
  reused: number;
  /** The records whose key is the name of the client that created them. */
  ofSigner: number;
  withNumbers: number;
  readonly reduced: Counts;
  readonly grown: Counts;
  readonly counted: Counts;
  readonly changed: Counts;
  /** How often a field was set to the signer or to the signer's organisation. */
  readonly signed: Counts;
  /** The IDs that named no record when they were written, since the field last made a link. */
  readonly unmatched: Counts;
  /** The small numbers that named no record. */
  readonly amounts: Counts;
}

/** A field of one variant that names records of one variant. */
export interface FieldStatistics {
  readonly variant: number;
  readonly path: string;
  readonly named: number;
  /** The number of links with each combination of traits. */
  readonly links: Map<number, number>;
}

/** All that the judgement of fields needs to know about a chaincode. Its size does not grow with the ledger. */
export interface Statistics {
  readonly variants: VariantStatistics[];
  readonly fields: FieldStatistics[];
  /** The values that may hide names, and under `limit` the links that were dropped. */
  readonly omitted: Map<'masked' | 'cut' | 'binary' | 'too_complex' | 'limit', number>;
}

export const noStatistics = (): Statistics => ({ variants: [], fields: [], omitted: new Map() });

export const statisticsJson = (statistics: Statistics): string =>
  JSON.stringify(statistics, (_, value: unknown) => (value instanceof Map ? { map: [...value] } : value));

export const parseStatistics = (json: string): Statistics =>
  JSON.parse(json, (_, value: unknown) =>
    isObject(value) && 'map' in value ? new Map(value['map'] as [unknown, unknown][]) : value,
  ) as Statistics;

export function count<K>(counts: Map<K, number>, key: K, most = MAX_MEMBERS): void {
  const known = counts.get(key);
  if (known !== undefined || counts.size < most) {
    counts.set(key, (known ?? 0) + 1);
  }
}

/** Gives variants and fields their numbers, which are their positions in the statistics. */
export class Numbering {
  readonly #statistics: Statistics;
  /** By shape, and then by the object type or the prefix. */
  readonly #variants = new Map<string, Map<string, number>>();
  /** By path, and then by both variants. */
  readonly #fields = new Map<string, Map<number, number>>();

  constructor(statistics: Statistics) {
    this.#statistics = statistics;
    statistics.variants.forEach((one, n) => this.#withShape(one).set(one.objectType ?? one.prefix, n));
    statistics.fields.forEach((one, n) => this.#withPath(one.path).set(pairOf(one.variant, one.named), n));
  }

  /** Counts a new record, and returns its variant. */
  addRecord(key: string, parsed: unknown): number {
    const { variants } = this.#statistics;
    const members = isObject(parsed) ? parsed : {};
    const objectType = objectTypeOf(key);
    const shape =
      objectType !== null || parsed === undefined ? null : Object.keys(members).slice(0, MAX_MEMBERS).map(keptName);
    let traits = { objectType, prefix: objectType === null ? prefixOf(key) : '', shape };
    const find = () => this.#variants.get(shapeId(traits))?.get(traits.objectType ?? traits.prefix);
    let found = find();
    if (found === undefined) {
      // Further prefixes are data, such as the names of owners.
      const hasRoom = objectType !== null || (this.#variants.get(shapeId(traits))?.size ?? 0) < MAX_PREFIXES_OF_SHAPE;
      const isFull = variants.length >= MAX_VARIANTS;
      traits = isFull ? { objectType: null, prefix: '', shape: null } : hasRoom ? traits : { ...traits, prefix: '' };
      found = find() ?? variants.push(newVariant(traits, key, members)) - 1;
      this.#withShape(traits).set(traits.objectType ?? traits.prefix, found);
    }
    const variant = variants[found]!;
    variant.count++;
    variant.constants.forEach((word, name) => members[name] === word || variant.constants.delete(name));
    return found;
  }

  /** Undefined if the chaincode has too many fields. */
  field(variant: number, path: string, named: number, most = MAX_LINKING_FIELDS): number | undefined {
    const { fields } = this.#statistics;
    const known = this.#fields.get(path)?.get(pairOf(variant, named));
    if (known !== undefined || fields.length >= most) {
      return known;
    }
    this.#withPath(path).set(pairOf(variant, named), fields.length);
    return fields.push({ variant, path, named, links: new Map() }) - 1;
  }

  /** This field, and the same field of records that have such a key and other optional fields. */
  alike(field: number): number[] {
    const { fields, variants } = this.#statistics;
    const { variant, path, named } = fields[field]!;
    const { objectType, prefix } = variants[variant]!;
    return [...this.#withPath(path).values()].filter((number) => {
      const other = variants[fields[number]!.variant]!;
      return fields[number]!.named === named && other.objectType === objectType && other.prefix === prefix;
    });
  }

  #withShape(traits: Traits): Map<string, number> {
    return getOrMake(this.#variants, shapeId(traits), () => new Map<string, number>());
  }

  #withPath(path: string): Map<number, number> {
    return getOrMake(this.#fields, path, () => new Map<number, number>());
  }
}

type Traits = Pick<VariantStatistics, 'objectType' | 'prefix' | 'shape'>;

const pairOf = (variant: number, named: number): number => variant * (MAX_VARIANTS + 1) + named;

const shapeId = ({ objectType, shape }: Traits): string =>
  objectType === null ? (shape === null ? 'unknown' : `:${shape.join()}`) : 'composite';

function newVariant(traits: Traits, firstKey: string, members: Record<string, unknown>): VariantStatistics {
  const words = (traits.shape ?? []).flatMap((name) => {
    const word = members[name];
    return typeof word === 'string' && isKindWord(word) ? [[name, word] as const] : [];
  });
  return {
    ...traits,
    firstKey,
    constants: new Map(words),
    count: 0,
    rewritten: 0,
    deleted: 0,
    reused: 0,
    ofSigner: 0,
    withNumbers: 0,
    reduced: new Map(),
    grown: new Map(),
    counted: new Map(),
    changed: new Map(),
    signed: new Map(),
    unmatched: new Map(),
    amounts: new Map(),
  };
}
