import { setImmediate } from 'node:timers/promises';

/** The items in batches of at most `size`. Other requests run after each, which they would not while SQLite answers without waiting. */
export async function* inBatches<T>(items: readonly T[], size: number): AsyncGenerator<readonly T[], void> {
  for (let first = 0; first < items.length; first += size) {
    yield items.slice(first, first + size);
    await setImmediate();
  }
}
