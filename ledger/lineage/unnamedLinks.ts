import type { KnownRecord, LinkStore, Touch } from './linkStore.ts';
import { hasTrait, TRAIT } from './linkTraits.ts';
import { count, MAX_LINKING_FIELDS, type Numbering, type Statistics } from './statistics.ts';

// Two facts connect records although no value has a name. Each counts as a field with a reserved path, so that questions read these links
// like all others, and a user can choose their meaning. FTL never takes them for descent by itself.

/** One transaction wrote this record, and used the "named" record. */
export const SAME_TRANSACTION = '(transaction)';
/** The "named" record is the previous life of this record's key. */
export const SAME_KEY = '(key)';

export const isUnnamed = (path: string): boolean => path === SAME_TRANSACTION || path === SAME_KEY;

/** Any two variants can meet in a transaction, and must leave room for the fields that have names. */
const MAX_FIELDS = MAX_LINKING_FIELDS / 2;

/** A used record existed before the transaction, which read, changed or deleted it. */
export const USED = TRAIT.read | TRAIT.rewritten | TRAIT.deleted;
export const PRODUCED = TRAIT.created | TRAIT.rewritten;

/** Stores and counts the links without names. */
export class UnnamedLinker {
  readonly #store: LinkStore;
  readonly #statistics: Statistics;
  readonly #numbering: Numbering;

  constructor(store: LinkStore, statistics: Statistics, numbering: Numbering) {
    this.#store = store;
    this.#statistics = statistics;
    this.#numbering = numbering;
  }

  addLife(record: KnownRecord, place: number): void {
    this.#store.addLife(record.id, place);
    this.#statistics.variants[record.variant]!.reused++;
    this.#count(record.variant, SAME_KEY, record.variant, 1);
  }

  /** The pairs of a transaction can be millions, so only its records are stored, and the reader joins them. */
  addTransaction(touches: readonly Touch[], place: number): void {
    const [used, produced] = [byVariant(touches, USED), byVariant(touches, PRODUCED)];
    let isLinked = false;
    for (const [variant, own] of produced) {
      for (const [named, others] of used) {
        const withItself = variant === named ? own.filter(({ traits }) => hasTrait(traits, USED)).length : 0;
        const pairs = own.length * others.length - withItself;
        if (pairs > 0) {
          this.#count(variant, SAME_TRANSACTION, named, pairs);
          isLinked = true;
        }
      }
    }
    if (isLinked) {
      touches.forEach((touch) => this.#store.addTouch(touch, place));
    }
  }

  #count(variant: number, path: string, named: number, pairs: number): void {
    const field = this.#numbering.field(variant, path, named, MAX_FIELDS);
    if (field === undefined) {
      count(this.#statistics.omitted, 'limit');
    } else {
      const { links } = this.#statistics.fields[field]!;
      links.set(0, (links.get(0) ?? 0) + pairs);
    }
  }
}

const byVariant = (touches: readonly Touch[], any: number): Map<number, Touch[]> =>
  Map.groupBy(
    touches.filter(({ traits }) => hasTrait(traits, any)),
    ({ record }) => record.variant,
  );
