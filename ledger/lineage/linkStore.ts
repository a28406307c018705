import type { ContentValue } from '#trace/record/contents.ts';
import type { Life } from './lives.ts';
import type { Alias } from './recordNames.ts';

/**
 * One life of a key (`lives.ts`). Places are positions in the ledger. Links are stored by key and place, so `Linker` knows only the first
 * record of each key, and `LinkReader` tells the lives apart.
 */
export interface KnownRecord {
  /** Differs between the lives of a key. */
  readonly id: number;
  readonly key: string;
  readonly variant: number;
  /** The place of its first version. */
  readonly since: number;
  /** Absent if its key has had no other record. */
  readonly life?: Life;
}

export interface Candidate {
  readonly record: KnownRecord;
  readonly rank: number;
}

/** A name in a value. */
export interface Mention {
  /** The field, without positions in arrays. `*` is a member that names a record, and `**` anything in a copy of another record. */
  readonly path: string;
  /** The path with positions and members, as `flatten` writes it. */
  readonly spot: string;
  readonly traits: number;
}

/** A name that no record had when it was written. */
export interface EarlyMention extends Mention {
  readonly by: Pick<KnownRecord, 'id' | 'variant'>;
  readonly place: number;
}

export interface StoredLink {
  /** The transaction that wrote the name. */
  readonly place: number;
  /** The IDs of the naming and the named record. */
  readonly by: number;
  readonly named: number;
  /** Its position in `Statistics.fields`. */
  readonly field: number;
  readonly spot: string;
  readonly traits: number;
}

/** What a transaction did with a record. */
export interface Touch {
  readonly record: KnownRecord;
  readonly traits: number;
}

/** No name has more candidates than this. A list of this length may be incomplete. */
export const MAX_CANDIDATES = 16;

/** Where the links of a chaincode are kept while its transactions are read, in the order of the ledger. */
export interface LinkStore {
  /** The records with this name, best rank first. */
  candidates(text: string): readonly Candidate[];
  addAlias(alias: Alias, record: KnownRecord): void;
  earlyMentions(text: string): readonly EarlyMention[];
  addEarlyMention(text: string, mention: EarlyMention): void;
  isNamed(record: number, field: number): boolean;
  /** @param place the transaction that completed the link, which is later than `link.place` for an early mention */
  addLink(link: StoredLink, place: number): void;
  /** Notes that another record has the key from a place on. */
  addLife(key: number, place: number): void;
  addTouch(touch: Touch, place: number): void;
  /** The value of a record after a place. Null if it did not exist then. */
  valueAt(record: number, place: number): ContentValue | null;
}

export interface LinkedWrite {
  readonly id: number;
  readonly key: string;
  /** Null for a deletion. */
  readonly value: ContentValue | null;

  /** Whether FTL has no earlier version. */
  readonly isFirst: boolean;
  /** Whether the transaction read the key, and found it. */
  readonly isRead: boolean;
  /** Whether it read a later version than FTL has, so that a missing transaction may have made the changes. */
  readonly skipsVersions: boolean;
}

/** What a valid transaction did in one chaincode. */
export interface LinkedTransaction {
  readonly place: number;
  /** As `MSP/name`. */
  readonly signer: string | null;
  readonly writes: readonly LinkedWrite[];
  /** The existing keys that it only read, and its range queries. Null if they are unknown. */
  readonly reads: Reads | null;
}

export type Reads = readonly [keys: readonly string[], ranges: readonly (readonly [start: string, end: string])[]];
