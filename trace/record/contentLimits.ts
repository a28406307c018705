/** Values are cut after this many bytes, unless `contentsLimit` says otherwise. */
export const DEFAULT_VALUE_BYTES = 256 * 1024;

/** The byte limit for all values of a transaction. Values beyond it are stored empty, with their original size. */
export const MAX_TOTAL_BYTES = 4 * 1024 * 1024;
