import type { TraceReader } from '../reader.ts';
import type { TraceKey } from '../search/traceQuery.ts';
import type { KeyEntry } from './keyHistory.ts';

/** The number of keys, and of versions of each key, that are examined. */
const LIMIT = 4;

/** Finds a recent transaction that set the endorsement policy of a key before the given transaction wrote that key. */
export async function policySetterOf(store: TraceReader, { channel, txId }: TraceKey): Promise<KeyEntry | null> {
  const [set] = await store.keySets([{ channel, txId }]);
  for (const { namespace, key } of set?.writes.filter((one) => one.collection === undefined).slice(0, LIMIT) ?? []) {
    const { items } = await store.keyHistory({ channel, namespace, key, before: set, only: 'versions', limit: LIMIT });
    // Deleting a key also deletes its policy.
    const deleted = items.findIndex(({ action }) => action === 'delete');
    for (const version of deleted === -1 ? items : items.slice(0, deleted)) {
      // The history shows only the write if a transaction wrote both the value and the policy.
      const sets = (await store.records({ channel, txId: version.txId })).flatMap(
        ({ record }) => record.ftl.rw_sets ?? [],
      );
      const keys = sets.find((one) => one.namespace === namespace)?.['metadata_writes'];
      if (Array.isArray(keys) && keys.some((one: { key?: unknown } | null) => one?.key === key)) {
        return version;
      }
    }
  }
  return null;
}
