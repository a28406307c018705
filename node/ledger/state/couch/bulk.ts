import pLimit from 'p-limit';

/** Keeps a request far below V8's maximum string length. */
const MAX_CHUNK_SIZE = 16 * 1024 * 1024;
const PARALLEL_REQUESTS = 8;

export function chunksOf<T>(all: readonly T[], maxCount: number, sizeOf: (one: T) => number = () => 0): T[][] {
  const chunks: T[][] = [];
  let size = 0;
  for (const one of all) {
    const last = chunks.at(-1);
    size += sizeOf(one);
    if (last !== undefined && last.length < maxCount && size <= MAX_CHUNK_SIZE) {
      last.push(one);
    } else {
      chunks.push([one]);
      size = sizeOf(one);
    }
  }
  return chunks;
}

/** Like `Promise.all`, but waits for all calls before it fails, so that a retry does not overtake one of them. */
export async function settleAll<T, Result>(all: Iterable<T>, call: (one: T) => Promise<Result>): Promise<Result[]> {
  const limit = pLimit(PARALLEL_REQUESTS);
  const results = await Promise.allSettled(Array.from(all, (one) => limit(call, one)));
  return results.map((result) => {
    if (result.status === 'rejected') {
      throw result.reason;
    }
    return result.value;
  });
}
