import type { ContentValue } from '#trace/record/contents.ts';
import type { Omission } from '../tables/omission.ts';
import type { KnownRecord, StoredLink } from './linkStore.ts';
import type { Statistics } from './statistics.ts';

/** `by`: the links of a record's own fields. `named`: the links that name it. */
export type Side = 'by' | 'named';

export interface Link extends Omit<StoredLink, Side> {
  readonly by: KnownRecord;
  readonly named: KnownRecord;
}

/** A record without its key. `since` is known only for the later lives of a key. */
export type RecordRef = Omit<KnownRecord, 'key'>;

export interface LinkQuery {
  /** The first and the last place. Names that were written before their record existed are returned at any place. */
  readonly places?: readonly [first: number, last: number];
  /** Leaves those early names out, because the caller has them already. */
  readonly skipsEarly?: boolean;
  readonly limit: number;
}

export interface RecordVersion {
  /** Null for a deletion, and for the write of the next life that replaced the record. */
  readonly value: ContentValue | null;
  readonly place: number;
}

export interface TransactionFacts {
  readonly txId: string;
  readonly block: number;
  readonly time: string;
  readonly signer: string | null;
}

/**
 * The links between the records of one chaincode, as far as a user may see them. A question lets other work run between its reads, so it
 * needs the reader of a snapshot if the index may change meanwhile.
 */
export interface LinkReader {
  readonly lastBlock: number;
  readonly statistics: Statistics;
  /** Why transactions may be missing. */
  readonly omissions: readonly Omission[];
  /** @param life the number of a life of the key. Without it, the last life counts */
  record(key: string, life?: number): KnownRecord | null;
  /** The links of one field, in the order of the ledger. It lets other work run meanwhile. */
  links(record: KnownRecord, side: Side, field: number, query: LinkQuery): Promise<Link[]>;
  /** The first links of a record's own field, without keys, which is much cheaper. */
  namedBy(
    record: RecordRef,
    field: number,
    limit: number,
  ): (readonly [named: RecordRef, place: number, traits: number])[];
  /** The last write or deletion up to and including a place. A large value is the same object while it is in use. */
  version(record: KnownRecord, place?: number): RecordVersion | null;
  /** Whether no transaction up to this place is missing, so that a first version there is a creation. */
  isCompleteUntil(place: number): boolean;
  transaction(place: number): TransactionFacts;
}
