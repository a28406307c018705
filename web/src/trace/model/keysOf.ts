import type { KeyChange, KeyRead } from '../../../../trace/keys/keySet.ts';
import { listOf } from '../../../../trace/keys/recordedKeys.ts';
import type { Trace } from '../../shared/api/types.ts';

interface Keys {
  readonly reads: readonly KeyRead[];
  readonly writes: readonly KeyChange[];
  readonly truncated: boolean;
}

/** The public keys of a read-write set, and then its private keys. Unlike `recordedKeys`, it keeps the reads of `_lifecycle`. */
export function keysOf(set: Trace['readWriteSets'][number]): Keys {
  const { namespace } = set;
  const collections = listOf(set['collections']);
  const entriesOf = (list: 'reads' | 'writes') => [
    ...listOf(set[list]).map((entry) => ({ entry, name: { namespace, key: String(entry['key']) } })),
    ...collections.flatMap((one) =>
      listOf(one[list]).map((entry) => ({
        entry,
        name: { namespace, collection: String(one['name']), key: String(entry['key_hash']) },
      })),
    ),
  ];
  const written = entriesOf('writes').map(
    ({ entry, name }): KeyChange =>
      Object.assign(
        name,
        { action: entry['is_delete'] === true ? 'delete' : 'write' } as const,
        entry['is_purge'] === true ? ({ isPurge: true } as const) : {},
      ),
  );
  const policies = listOf(set['metadata_writes']).map(
    ({ key }): KeyChange => ({ namespace, key: String(key), action: 'policy' }),
  );
  return {
    reads: entriesOf('reads').map(({ entry: { version }, name }) =>
      Object.assign(name, { version: typeof version === 'string' ? version : null }),
    ),
    writes: [...written, ...policies],
    truncated: [set, ...collections].some((one) => one['truncated'] === true),
  };
}
