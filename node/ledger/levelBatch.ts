import type { ClassicLevel } from 'classic-level';

export type LevelOperation<Key> =
  | { readonly type: 'put'; readonly key: Key; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Key };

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
