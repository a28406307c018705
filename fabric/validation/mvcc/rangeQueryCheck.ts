import type { MerkleSummaryView, RangeQueryView, ReadView } from '#fabric/protos/readWriteSetView.ts';
import { RangeQueryResults } from '#fabric/state/rangeQueryResults.ts';
import { sameHeight } from '#fabric/state/height.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { combinedRange, type PresentKey } from './combinedRange.ts';

/**
 * Checks that a range query still returns the results of the simulation (no phantom reads). Returns null, or the difference.
 *
 * If a Merkle summary is invalid (a degree below 2, or hashes that no tree can have), a Go peer stops or crashes. FTL treats the query as
 * a phantom read.
 */
export async function rangeQueryConflict(
  namespace: string,
  query: RangeQueryView,
  state: Pick<StateReader, 'get' | 'range'>,
  updates: StateUpdates,
): Promise<string | null> {
  // If the caller stopped early, the end key is the last key that it read, which then belongs to the range.
  const keys = combinedRange(state, updates, namespace, query.startKey, query.endKey, !query.exhausted);
  try {
    const conflict =
      query.merkle === null ? await readsConflict(query.reads, keys) : await merkleConflict(query.merkle, keys);
    return conflict === null
      ? null
      : `range ${JSON.stringify(query.startKey)} to ${JSON.stringify(query.endKey)} of namespace ${JSON.stringify(namespace)}: ${conflict}`;
  } finally {
    await keys.return();
  }
}

async function readsConflict(reads: readonly ReadView[], keys: AsyncIterable<PresentKey>): Promise<string | null> {
  let next = 0;
  for await (const { key, version } of keys) {
    const read = reads[next++];
    if (read === undefined) {
      return `key ${JSON.stringify(key)} was added`;
    }
    if (read.key !== key) {
      return `expected key ${JSON.stringify(read.key)}, found ${JSON.stringify(key)}`;
    }
    if (!sameHeight(read.version, version)) {
      return `key ${JSON.stringify(key)} changed`;
    }
  }
  return next < reads.length ? `key ${JSON.stringify(reads[next]?.key)} was deleted` : null;
}

async function merkleConflict(expected: MerkleSummaryView, keys: AsyncIterable<PresentKey>): Promise<string | null> {
  if (expected.maxDegree < 2) {
    return 'the maximum degree of the Merkle summary is less than 2';
  }
  const results = new RangeQueryResults(expected.maxDegree);
  let matched = 0;
  for await (const { key, version } of keys) {
    results.add(key, version);
    const { maxLevel, hashes } = results.summary;
    if (maxLevel < expected.maxLevel || matched === hashes.length) {
      continue;
    }
    if (hashes.length > expected.hashes.length) {
      return 'the range has more keys than were read';
    }
    if (maxLevel > expected.maxLevel || !sameBytes(hashes[matched], expected.hashes[matched])) {
      return 'keys or versions differ from those that were read';
    }
    matched++;
  }
  const { merkle } = results.finish();
  const same =
    merkle !== null &&
    merkle.maxLevel === expected.maxLevel &&
    merkle.hashes.length === expected.hashes.length &&
    merkle.hashes.every((hash, index) => sameBytes(hash, expected.hashes[index]));
  return same ? null : 'keys or versions differ from those that were read';
}

function sameBytes(first: Uint8Array | undefined, second: Uint8Array | undefined): boolean {
  return first !== undefined && second !== undefined && Buffer.compare(first, second) === 0;
}
