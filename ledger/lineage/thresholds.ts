// The numbers of the rules in `fieldRules.ts`. A share is a part of a field's links, unless its comment says otherwise. The values are
// frozen with the rules.

/** "Most" links have a trait. */
export const MOST = 0.5;
/** "Nearly all" numbers of a field name a record, or one that the transaction read. */
export const NEARLY_ALL = 0.9;
/** A field consumes if this share of the existing records that it names were reduced or deleted. */
export const MIN_CONSUMED = 0.3;
/** A field has several names at a time if this share of its links are not the first of their transaction. */
export const MIN_FURTHER = 0.3;
/** A field names outputs if this share of the named records are new or have grown, and at least one is new. */
export const MIN_FILLED = 0.8;
/** A field changes like an owner if this share of its names replaced another name. */
export const MIN_REPLACED = 0.2;
/** A chaincode checks a field if its transactions read or wrote more than this share of the existing records that it names. */
export const CHECKED = 0.75;
/** A field is usual if it makes at least this many links, and this many for each record of its kind. */
export const MIN_USUAL_LINKS = 4;
export const MIN_USUAL_PER_RECORD = 0.6;

/** A field has its records to itself if it names each in at most this many transactions, on average. */
export const MAX_EXCLUSIVE_USES = 1.2;
/** A record that a field names in more transactions than this, on average, is shared like a setting. */
export const MAX_UNSHARED_USES = 2;
/** A field pairs records one to one if it makes at most this many links to each named record, on average. */
export const MAX_PAIRED_LINKS = 1.2;
/** A field that names at most this many different records may name settings or participants. */
export const FEW_RECORDS = 2;
/** An amount is refilled if it grows at least once for this many reductions. */
export const REDUCTIONS_PER_REFILL = 10;
/** A field may name the holder if it is set to the signer at least once in this many writes. */
export const WRITES_PER_SIGNER = 3;
/** A step's field names its own products if it makes at most this many links to each, on average. */
export const MAX_PRODUCT_LINKS = 1.5;
