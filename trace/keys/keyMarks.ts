// A mark is a fact about a transaction that the stores index like a written key. It begins with a NUL, which no key in a record contains.

export const isMark = (key: string): boolean => key.startsWith('\0');

/** The transaction purges private data. */
export const PURGE_MARK = '\0purge';

/** In this chaincode, the transaction changes the policy of a key, or writes to an implicit collection. */
export const OWN_POLICIES_MARK = '\0policies';

/** The transaction uses a collection of this chaincode, but an earlier release did not record whether it set policies there. */
export const UNRECORDED_MARK = '\0unrecorded';

/** The transaction changes the policy of this key. */
export const policyMark = (key: string): string => `\0policy\0${key}`;
