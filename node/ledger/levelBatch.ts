import type { ClassicLevel } from 'classic-level';

export type LevelOperation<Key> =
  | { readonly type: 'put'; readonly key: Key; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Key };

/**
 * The binding frees its copy of a chained batch only when V8 collects the handle, and V8 does not know the size. Values above this mean
 * size are therefore written as an array, whose copy is freed at once, and whose cost per operation hardly counts then.
 */
const LARGE_VALUE_BYTES = 4096;

/**
 * Writes all operations or none, like `db.batch(operations)`. That takes several times as long, because the binding looks up each property
 * of each operation by its name.
 *
 * Keys and values are cheapest as strings or pooled Buffers. For a small Uint8Array, V8 has to allocate memory outside its heap first.
 */
export async function writeBatch<Key>(
  db: ClassicLevel<Key, Uint8Array>,
  operations: readonly LevelOperation<Key>[],
  options: { readonly sync?: boolean } = {},
): Promise<void> {
  const bytes = operations.reduce((sum, one) => sum + (one.type === 'put' ? one.value.length : 0), 0);
  if (bytes > operations.length * LARGE_VALUE_BYTES) {
    await db.batch([...operations], options);
    return;
  }
  const batch = db.batch();
  for (const operation of operations) {
    if (operation.type === 'put') {
      batch.put(operation.key, operation.value);
    } else {
      batch.del(operation.key);
    }
  }
  await batch.write(options);
}
