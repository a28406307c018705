import { LRUCache } from 'lru-cache';
import { giveWayIfDue } from '#base/priority.ts';
import type { Link, LinkReader, RecordRef } from './linkReader.ts';
import { hasTrait, TRAIT, WRITTEN } from './linkTraits.ts';

/** A value with more inputs is taken at its word, because comparing them would take too long. */
const MAX_COMPARED = 500;
/** The number of inputs that each cache holds. That is enough for the lists of several of the longest chains that are compared. */
const MAX_CACHED = 500_000;

/** What a transaction did with an input. */
const INVOLVEMENT = { named: 0, read: 1, written: 2 } as const;

const involvementOf = (traits: number): number =>
  hasTrait(traits, WRITTEN) ? INVOLVEMENT.written : hasTrait(traits, TRAIT.read) ? INVOLVEMENT.read : INVOLVEMENT.named;

interface Input extends RecordRef {
  readonly place: number;
  readonly involvement: number;
}

/** By the ID of a record: a link to it is indirect if its involvement is below this number. */
type Thresholds = ReadonlyMap<number, number>;

const NONE: Thresholds = new Map();

/**
 * A value may list all its ancestors. A listed record is an indirect input if another input was made from it, and the transaction did
 * more with that input. If it read neither, the list must have all that its entries were made from.
 *
 * All inputs that a transaction gave a record are judged together, because each of them is compared with the same lists.
 */
export class InheritedInputs {
  readonly #reader: LinkReader;
  readonly #fieldsOf: (record: RecordRef) => readonly number[];
  readonly #inputs = new LRUCache<number, Input[]>({
    maxSize: MAX_CACHED,
    sizeCalculation: ({ length }) => length + 5,
  });
  /** By record and place. */
  readonly #thresholds = new LRUCache<string, Thresholds>({
    maxSize: 2 * MAX_CACHED,
    sizeCalculation: ({ size }) => size + 10,
  });

  /** @param fieldsOf gives the fields that name what a record was made from */
  constructor(reader: LinkReader, fieldsOf: (record: RecordRef) => readonly number[]) {
    this.#reader = reader;
    this.#fieldsOf = fieldsOf;
  }

  /** Returns the links that name direct inputs. */
  async direct(links: readonly Link[]): Promise<Link[]> {
    const kept: Link[] = [];
    for (const link of links) {
      const { by, named, place, traits } = link;
      const involvement = involvementOf(traits);
      const thresholds =
        involvement === INVOLVEMENT.written
          ? NONE
          : (this.#thresholds.get(`${by.id} ${place}`) ?? (await this.#judge(by, place)));
      if (involvement >= (thresholds.get(named.id) ?? 0)) {
        kept.push(link);
      }
    }
    return kept;
  }

  async #judge(record: RecordRef, place: number): Promise<Thresholds> {
    await giveWayIfDue();
    const inputs = await this.#inputsOf(record);
    const all = inputs.filter((input) => input.place === place);
    const isCompared = all.length >= 2 && all.length <= MAX_COMPARED;
    const thresholds = isCompared ? await this.#compare(all, place, inputs.length > MAX_COMPARED) : NONE;
    this.#thresholds.set(`${record.id} ${place}`, thresholds);
    return thresholds;
  }

  /** @param mayHaveMore whether the transaction may have further inputs, which were not read */
  async #compare(all: readonly Input[], place: number, mayHaveMore: boolean): Promise<Thresholds> {
    const listed = new Set(all.map(({ id }) => id));
    const thresholds = new Map<number, number>();
    const raise = (id: number, to: number) => thresholds.set(id, Math.max(to, thresholds.get(id) ?? 0));
    const behindUnread = new Set<number>();
    let isWholeList = true;
    for (const input of all) {
      const isUnread = input.involvement === INVOLVEMENT.named;
      for (const { id, place: since } of isUnread && !isWholeList ? [] : await this.#inputsOf(input)) {
        if (since > place || (isUnread && behindUnread.has(id))) {
          continue;
        }
        const isListed = listed.has(id);
        isWholeList &&= isListed;
        if (!isUnread && (isListed || mayHaveMore)) {
          raise(id, input.involvement);
        } else if (isListed) {
          behindUnread.add(id);
        }
      }
    }
    if (isWholeList) {
      const direct = all.filter(
        ({ id, involvement }) => involvement >= (thresholds.get(id) ?? (behindUnread.has(id) ? INVOLVEMENT.read : 0)),
      );
      (await this.#carriedBy(direct, behindUnread)).forEach((id) => raise(id, INVOLVEMENT.read));
    }
    return thresholds;
  }

  /**
   * The candidates that reached a direct input in the order of time. A record that was poured into a tank after the tank was used did not,
   * and two tanks that were poured into each other cannot stand for each other.
   */
  async #carriedBy(direct: readonly Input[], candidates: ReadonlySet<number>): Promise<number[]> {
    const missing = new Set(candidates);
    const passed = new Set<number>();
    // The place of a waiting record is the last at which it passed its contents on.
    const waiting = new Map(direct.map((input) => [input.id, input]));
    while (missing.size > 0 && waiting.size > 0) {
      const latest = waiting.values().reduce((one, other) => (other.place > one.place ? other : one));
      waiting.delete(latest.id);
      passed.add(latest.id);
      for (const input of await this.#inputsOf(latest)) {
        const { id, place } = input;
        if (place <= latest.place && !passed.has(id) && place > (waiting.get(id)?.place ?? -1)) {
          missing.delete(id);
          waiting.set(id, input);
        }
      }
    }
    return [...candidates.difference(missing)];
  }

  async #inputsOf(record: RecordRef): Promise<Input[]> {
    let inputs = this.#inputs.get(record.id);
    if (inputs === undefined) {
      inputs = [];
      for (const field of this.#fieldsOf(record)) {
        await giveWayIfDue();
        for (const [named, place, traits] of this.#reader.namedBy(record, field, MAX_COMPARED + 1)) {
          inputs.push({ ...named, place, involvement: involvementOf(traits) });
        }
      }
      this.#inputs.set(record.id, inputs);
    }
    return inputs;
  }
}
