import { LRUCache } from 'lru-cache';
import { BoundedMap } from '#base/boundedMap.ts';

import type { ContentValue } from '#trace/record/contents.ts';
import { countWrite } from './countWrite.ts';
import type { KnownRecord, LinkedTransaction, LinkedWrite, LinkStore, Touch } from './linkStore.ts';
import { hasTrait, TRAIT } from './linkTraits.ts';
import { isAnotherRecord } from './lives.ts';
import { NameResolver } from './nameResolver.ts';
import { isBlank, membersOf, parsedValue } from './parsedValue.ts';
import { rangeTest } from './rangeTest.ts';
import { type Alias, aliasesOf, attributesOf, hasDigit, RANK, wholeName } from './recordNames.ts';
import type { Numbering, Statistics } from './statistics.ts';
import { valueChange } from './valueChange.ts';

/** A key with more fields is a record of its own, whatever its attributes are. */
const MAX_FIELDS_OF_ENTRY = 5;

/** Most transactions use records that were written shortly before, so their names and values are kept. */
const RECENT_RECORDS = 2000;
const MAX_RECENT_BYTES = 4096;
/** A small value can name many large records, so only the names of their members are kept. */
const MAX_MEMBERS_BYTES = 32 << 20;
const NAME_BYTES = 50;

interface Recent {
  readonly record: KnownRecord;
  readonly aliases: readonly Alias[];
  /** Its last value, unless that is large. Null if it was deleted. */
  last?: Version | null | undefined;
}

interface Version {
  readonly value: ContentValue;
  readonly parsed: unknown;
}

const versionOf = (value: ContentValue | null): Version | null => value && { value, parsed: parsedValue(value) };

export interface Written {
  readonly record: KnownRecord;
  readonly now: Version | null;
  /** Null if the record is new. */
  readonly before: Version | null;
  /** Whether it is a new record under the key of an earlier one. */
  readonly reusesKey: boolean;
  readonly skipsVersions: boolean;
  readonly isEntry: boolean;
  /** The aliases that no record had before. */
  readonly newNames: readonly Alias[];
}

/** The records that the present transaction read or wrote, and what it did with them. */
export class TouchedRecords {
  resolver!: NameResolver;
  readonly #store: LinkStore;
  readonly #statistics: Statistics;
  readonly #numbering: Numbering;
  #transaction!: LinkedTransaction;
  /** What the transaction did with each record. */
  readonly #effects = new Map<number, Touch>();
  /** The parsed values of the written records. A deleted record has its last value. */
  readonly #values = new Map<number, unknown>();
  readonly #members = new LRUCache<number, ReadonlySet<string>>({
    maxSize: MAX_MEMBERS_BYTES,
    sizeCalculation: (names) => names.values().reduce((all, { length }) => all + NAME_BYTES + length, 4 * NAME_BYTES),
  });
  #isInRange!: (key: string) => boolean;
  /** A transaction that reads nothing at all does not show which records it knew. */
  #hasReads = false;
  /** By how much it reduced each record. */
  readonly #taken = new Map<number, readonly number[]>();
  readonly #recent = new BoundedMap<string, Recent>(RECENT_RECORDS);

  constructor(store: LinkStore, statistics: Statistics, numbering: Numbering) {
    this.#store = store;
    this.#statistics = statistics;
    this.#numbering = numbering;
  }

  /** Goes on to the next transaction, and gives its new keys their names. */
  begin(transaction: LinkedTransaction): Written[] {
    this.#transaction = transaction;
    this.resolver = new NameResolver(this.#store, transaction.place);
    this.#isInRange = rangeTest(transaction.reads?.[1] ?? []);
    this.#hasReads =
      transaction.reads !== null &&
      (transaction.reads.some(({ length }) => length > 0) || transaction.writes.some(({ isRead }) => isRead));
    // A record that the last transaction deleted has no members any more.
    this.#values.forEach((_, id) => this.#members.delete(id));
    [this.#effects, this.#values, this.#taken].forEach((map) => map.size > 0 && map.clear());
    for (const key of transaction.reads?.[0] ?? []) {
      const known = this.#recordOf(key);
      if (known !== undefined) {
        this.#effects.set(known.record.id, { record: known.record, traits: TRAIT.read });
        this.resolver.addTouched(known.record, known.aliases);
      }
    }
    // A key with several attributes is recognised as an entry of an index by the other keys, so these come first.
    const { writes } = transaction;
    const ordered = writes.some(isJoined)
      ? [...writes.filter((one) => !isJoined(one)), ...writes.filter(isJoined)]
      : writes;
    return ordered.map((write) => this.#register(write)).filter((one) => one !== undefined);
  }

  forget(writes: readonly LinkedWrite[]): void {
    for (const { id, key } of writes) {
      this.#recent.delete(key);
      this.#members.delete(id);
    }
  }

  touches(): Touch[] {
    return [...this.#effects.values()];
  }

  /** Whether it read or wrote a record that existed before. */
  isUsed({ id }: KnownRecord): boolean {
    return this.#effects.has(id) && !hasTrait(this.#effects.get(id)!.traits, TRAIT.created);
  }

  takenFrom({ id }: KnownRecord): readonly number[] | undefined {
    return this.#taken.get(id);
  }

  effectOn({ id, key }: KnownRecord): number {
    const { reads } = this.#transaction;

    return (
      this.#effects.get(id)?.traits ?? (reads === null ? TRAIT.readsUnknown : this.#isInRange(key) ? TRAIT.read : 0)
    );
  }

  /** The names of the top-level fields of a record. */
  memberNames({ id }: KnownRecord): ReadonlySet<string> {
    let names = this.#members.get(id);
    if (names === undefined) {
      const value = this.#values.has(id) ? null : this.#store.valueAt(id, this.#transaction.place);
      names = new Set(Object.keys(membersOf(value === null ? this.#values.get(id) : parsedValue(value))));
      this.#members.set(id, names);
    }
    return names;
  }

  #recordOf(key: string): Recent | undefined {
    let known = this.#recent.get(key);
    if (known === undefined) {
      const aliases = aliasesOf(key);
      const found = this.#store.candidates(aliases[0]!.text).find(({ record }) => record.key === key);
      known = found && { record: found.record, aliases };
      if (known !== undefined) {
        this.#recent.set(key, known);
      }
    }
    return known;
  }

  /** Notes a written key with its names, and what the transaction did with it. */
  #register(write: LinkedWrite): Written | undefined {
    const { id, key, value, isRead, skipsVersions } = write;
    const { place, signer } = this.#transaction;
    const known = write.isFirst ? undefined : this.#recordOf(key);
    if (known === undefined && value === null) {
      return undefined;
    }
    const now = versionOf(value);
    const parsed = now?.parsed;
    const earlier =
      known?.last === undefined ? versionOf(known ? this.#store.valueAt(id, place - 1) : null) : known.last;
    const before = earlier && now && this.#overwrites(write, earlier, now) ? null : earlier;
    const reusesKey = known !== undefined && now !== null && before === null;
    const record = known?.record ?? { id, key, variant: this.#numbering.addRecord(key, parsed), since: place };
    const isEntry = this.#isEntry(key, now ?? before);
    const aliases = isEntry ? [wholeName(key)] : (known?.aliases ?? aliasesOf(key, membersOf(parsed)));
    const stored = known === undefined ? aliases.filter(({ needsRead }) => !needsRead) : [];
    const newNames = stored.filter(({ text, rank }) => rank < RANK.part && this.#store.candidates(text).length === 0);
    stored.forEach((alias) => this.#store.addAlias(alias, record));
    this.resolver.addTouched(record, aliases);
    const last = (value?.size ?? 0) <= MAX_RECENT_BYTES ? now : undefined;
    this.#recent.set(key, { record, aliases: known?.aliases ?? aliases, last });

    const change = now && before && valueChange(before.parsed, parsed);
    const ownChange = skipsVersions ? null : change;
    const isCreated = value !== null && before === null && !isRead;
    this.#values.set(id, (now ?? before)?.parsed);
    this.#members.delete(id);
    if (ownChange?.amounts.length) {
      this.#taken.set(id, ownChange.amounts);
    }
    this.#effects.set(id, {
      record,
      traits:
        (isRead ? TRAIT.read : 0) |
        (value === null ? TRAIT.deleted : isCreated ? TRAIT.created : TRAIT.rewritten) |
        (value !== null && !isCreated && ownChange === null ? TRAIT.changeUnknown : 0) |
        (ownChange?.isMarked ? TRAIT.marked : 0) |
        (ownChange?.reduced.length ? TRAIT.reduced : 0) |
        (ownChange?.grown.length ? TRAIT.grown : 0),
    });
    this.#statistics.variants[record.variant]!.count += Number(reusesKey);
    countWrite(this.#statistics, record.variant, { value, parsed, change, signer, aliases: stored });
    return { record, now, before, reusesKey, skipsVersions, isEntry, newNames };
  }

  #overwrites({ key, isRead }: LinkedWrite, earlier: Version, now: Version): boolean {
    return this.#hasReads && !isRead && !this.#isInRange(key) && isAnotherRecord(earlier.parsed, now.parsed);
  }

  /** An entry of an index, or a relation such as an offer, has no ID of its own: its attributes are words and other records. */
  #isEntry(key: string, last: Version | null): boolean {
    const attributes = attributesOf(key);
    if (attributes === null || last === null) {
      return false;
    }
    if (isBlank(last.value) || attributes.length < 2) {
      return isBlank(last.value);
    }
    const ids = attributes.filter(hasDigit);
    const isSmall = Object.keys(membersOf(last.parsed)).length <= MAX_FIELDS_OF_ENTRY;
    return isSmall && ids.length > 0 && ids.every((text) => this.resolver.isId(text));
  }
}

const isJoined = ({ key }: LinkedWrite): boolean => (attributesOf(key)?.length ?? 0) > 1;
