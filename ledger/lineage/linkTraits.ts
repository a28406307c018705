/** What is known about one link, as bits. */
export const TRAIT = {
  /** A later version added the name. */
  later: 1 << 0,
  /** The name replaced another text. */
  replaced: 1 << 1,
  /** The transaction read the named record. */
  read: 1 << 2,
  readsUnknown: 1 << 3,
  /** What the transaction did with the named record. */
  created: 1 << 4,
  rewritten: 1 << 5,
  /** A word or a flag changed, as a status does. */
  marked: 1 << 6,
  reduced: 1 << 7,
  grown: 1 << 8,
  deleted: 1 << 9,
  /** What the transaction did with the naming record. */
  ownReduced: 1 << 10,
  ownMarked: 1 << 11,
  /** The name is in an array or in a separated list, or it is the name of a member. */
  listed: 1 << 12,
  member: 1 << 13,
  /** The name is a number. */
  number: 1 << 14,
  /** The name fits several records, and the transaction read none of them. */
  ambiguous: 1 << 15,
  /** The name was written before the named record existed. */
  early: 1 << 16,
  /** The naming key consists of the names of other records. */
  entry: 1 << 17,
  /** The name is that of the transaction's signer. */
  signer: 1 << 18,
  /** The named record was created after the naming record. */
  younger: 1 << 19,
  /** The field names this record for the first time in the ledger, or in this transaction. */
  first: 1 << 20,
  firstInTransaction: 1 << 21,
  /** The field made an earlier link in this transaction. */
  further: 1 << 22,
  ownGrown: 1 << 23,
  /** The name has no digit, like the name of a person and unlike a serial number. */
  word: 1 << 24,
  /** The naming value has the number by which the named record was reduced. */
  balanced: 1 << 25,
  /** The name fits several records equally well. */
  tied: 1 << 26,
  /** FTL lacks the previous version of the naming record, which may have had the name already. */
  undated: 1 << 27,
  /** An early name whose record was created later. Other early names may be of records whose creation FTL lacks. */
  premature: 1 << 28,
  /** The transaction rewrote the named record, but FTL lacks the previous version, so the record may have grown. */
  changeUnknown: 1 << 29,
} as const;

export const WRITTEN = TRAIT.created | TRAIT.rewritten | TRAIT.deleted;
export const TOUCHED = TRAIT.read | WRITTEN;
export const CONSUMED = TRAIT.reduced | TRAIT.deleted;

export const hasTrait = (traits: number, any: number): boolean => (traits & any) !== 0;
