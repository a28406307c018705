import { countJsonParts } from '#base/decodeLimits.ts';

/**
 * Limits objects and lists, because each needs about 60 bytes of memory even if its JSON has only two. A manifest has one for each
 * transaction and up to two for each file.
 */
const MAX_CONTAINERS = 200_000;
const MAX_STRINGS = 800_000;
/** Most values in a manifest are the positions of transactions that were left out of blocks. */
const MAX_VALUES = 3_000_000;
/** Limits the nesting, because parsed values are later compared recursively. */
const MAX_DEPTH = 64;

/** Whether JSON has few enough values and levels to be parsed, which its size alone does not show. */
export function isWithinJsonLimits(bytes: Uint8Array): boolean {
  const parts = countJsonParts(bytes, MAX_DEPTH);
  return (
    parts !== null && parts.containers <= MAX_CONTAINERS && parts.strings <= MAX_STRINGS && parts.commas <= MAX_VALUES
  );
}
