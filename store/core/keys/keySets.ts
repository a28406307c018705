import type { Position } from '#trace/keys/keyHistory.ts';
import { isSameKey, type KeyChange, type KeyRead, type KeySet, type RangeQuery } from '#trace/keys/keySet.ts';
import type { FtlFields, ReadConflict } from '#trace/record/record.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { DEFINITIONS, listOf } from '../keyUses.ts';
import { load, type Task } from '../task.ts';
import type { KeyIndexRows } from './keyIndexRows.ts';

/** A transaction, with its block position if its summary has one. */
type Asked = TraceKey & { readonly at?: Position };

/** Null for a transaction of which no keys are known. */
export function* loadKeySets(rows: KeyIndexRows, asked: readonly Asked[]): Task<(KeySet | null)[]> {
  const records = asked.length === 0 ? [] : yield* load(rows.keyRecords(asked));
  const byName = Map.groupBy(
    records.map(({ ftl }) => ftl).filter(({ block, tx_index: index }) => block !== undefined && index !== undefined),
    ({ channel = '', tx_id: txId = '' }) => nameOfTrace({ channel, txId }),
  );
  return asked.map(({ channel, txId, at }) => {
    const [best, ...others] = (byName.get(nameOfTrace({ channel, txId })) ?? [])
      .filter((ftl) => at === undefined || (ftl.block?.number === at.block && ftl.tx_index === at.index))
      .toSorted(byPreference);
    const conflict = best?.conflict ?? others.find((ftl) => ftl.conflict !== undefined)?.conflict;
    return best === undefined ? null : keySetOf({ channel, txId }, best, conflict);
  });
}

const rankOf = ({ rw_sets: sets, code }: FtlFields) => (sets === undefined ? 2 : code === 'VALID' ? 0 : 1);

const byPreference = (a: FtlFields, b: FtlFields): number =>
  rankOf(a) - rankOf(b) || a.block!.number - b.block!.number || a.tx_index! - b.tx_index!;

function keySetOf({ channel, txId }: TraceKey, ftl: FtlFields, conflict: ReadConflict | undefined): KeySet {
  const { rw_sets: sets, tx_bytes: bytes } = ftl;
  const reads: KeyRead[] = [];
  const writes: KeyChange[] = [];
  const ranges: RangeQuery[] = [];
  let truncated = sets === undefined;
  const add = (namespace: string, lists: Readonly<Record<string, unknown>>, collection?: string) => {
    const entriesOf = (list: string) =>
      listOf(lists[list]).flatMap((entry) => {
        const key = entry[collection === undefined ? 'key' : 'key_hash'];
        const name = collection === undefined ? { namespace } : { namespace, collection };
        return typeof key === 'string' ? [[Object.assign(name, { key }), entry] as const] : [];
      });
    for (const [name, { version }] of namespace === DEFINITIONS ? [] : entriesOf('reads')) {
      reads.push(Object.assign(name, { version: typeof version === 'string' ? version : null }));
    }
    const written = entriesOf('writes');
    for (const [name, entry] of written) {
      writes.push(Object.assign(name, { action: entry['is_delete'] === true ? 'delete' : 'write' } as const));
    }
    for (const [name] of entriesOf('metadata_writes')) {
      if (!written.some(([{ key }]) => key === name.key)) {
        writes.push(Object.assign(name, { action: 'policy' } as const));
      }
    }
    truncated ||= lists['truncated'] === true;
  };
  for (const set of sets ?? []) {
    const { namespace } = set;
    add(namespace, set);
    for (const collection of listOf(set['collections'])) {
      add(namespace, collection, String(collection['name']));
    }
    for (const { start_key: startKey, end_key: endKey } of listOf(set['range_queries'])) {
      if (typeof startKey === 'string' && typeof endKey === 'string') {
        ranges.push({ namespace, startKey, endKey });
      }
    }
  }
  // Add the conflicting key from a peer's log, because it was read but may be missing from the truncated lists.
  if (truncated && conflict?.namespace !== undefined && conflict.key !== undefined) {
    const { namespace, collection, key, read: version = null } = conflict;
    const read = { namespace, ...(collection && { collection }), key, version };
    reads.push(...(reads.some((one) => isSameKey(one, read)) ? [] : [read]));
  }
  const [block, index] = [ftl.block!.number, ftl.tx_index!];
  return {
    channel,
    txId,
    block,
    index,
    reads,
    writes,
    ranges,
    bytes: typeof bytes === 'number' ? bytes : null,
    truncated,
  };
}
