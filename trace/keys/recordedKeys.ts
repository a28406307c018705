import { endsAtLimit } from '../record/keyLimits.ts';
import type { FtlFields, ReadWriteSummary } from '../record/record.ts';
import type { WriteDetails } from '../record/writeDetails.ts';
import type { PolicyWrite } from './keyPolicy.ts';
import type { KeyChange, KeyRead, RangeQuery } from './keySet.ts';

/** Reads of this namespace are left out, because every transaction reads the definition of its chaincode. */
export const DEFINITIONS = '_lifecycle';

type Entry = Readonly<Record<string, unknown>>;

/** The objects in a list; empty if it is not a list. */
export function listOf(value: unknown): Entry[] {
  return Array.isArray(value)
    ? value.filter((entry): entry is Entry => typeof entry === 'object' && entry !== null)
    : [];
}

type KeyLists = Pick<FtlFields, 'rw_sets' | 'write_details'>;

interface RecordedKeys {
  readonly reads: KeyRead[];
  readonly writes: KeyChange[];
  readonly ranges: RangeQuery[];
  truncated: boolean;
}

/** The keys that a block's record of a transaction lists. */
export function recordedKeys({ rw_sets: sets, write_details: details }: KeyLists): RecordedKeys {
  const keys: RecordedKeys = { reads: [], writes: [], ranges: [], truncated: sets === undefined };
  const add = (namespace: string, lists: Entry, collection?: string) => {
    const entriesOf = (list: string) =>
      listOf(lists[list]).flatMap((entry) => {
        const key = entry[collection === undefined ? 'key' : 'key_hash'];
        return typeof key === 'string' ? [[key, entry] as const] : [];
      });
    const nameOf = (key: string) => (collection === undefined ? { namespace, key } : { namespace, collection, key });
    for (const [key, { version }] of namespace === DEFINITIONS ? [] : entriesOf('reads')) {
      keys.reads.push(Object.assign(nameOf(key), { version: typeof version === 'string' ? version : null }));
    }
    const detail = details?.find((one) => one.namespace === namespace && one.collection === collection);
    // Earlier releases listed the public keys whose policy was set, but not the policies, and nothing about those of private keys.
    const unrecorded = details === undefined ? entriesOf(collection === undefined ? 'metadata_writes' : 'writes') : [];
    const policies = new Map([...unrecorded.map(([key]) => [key, UNKNOWN] as const), ...policiesIn(detail)]);
    const hashes = detail?.values && new Map(detail.values.map(({ key, hash }) => [key, hash]));
    for (const [key, entry] of entriesOf('writes')) {
      keys.writes.push(Object.assign(nameOf(key), changeOf(entry, policies.get(key), hashes?.get(key))));
      policies.delete(key);
    }
    for (const [key, policy] of policies) {
      keys.writes.push(Object.assign(nameOf(key), { action: 'policy', policy } as const));
    }
    keys.truncated ||= lists['truncated'] === true || (collection !== undefined && isFull(detail?.policies));
  };
  for (const set of sets ?? []) {
    const { namespace } = set;
    add(namespace, set);
    for (const collection of listOf(set['collections'])) {
      add(namespace, collection, String(collection['name']));
    }
    for (const { start_key: startKey, end_key: endKey } of listOf(set['range_queries'])) {
      if (typeof startKey === 'string' && typeof endKey === 'string') {
        keys.ranges.push({ namespace, startKey, endKey });
      }
    }
  }
  return keys;
}

const UNKNOWN: PolicyWrite = { change: 'unknown' };

const policiesIn = (detail: WriteDetails | undefined): (readonly [string, PolicyWrite])[] =>
  (detail?.policies ?? []).map(({ key, expression, rule }) => [
    key,
    expression === null
      ? { change: 'removed' }
      : Object.assign({ change: 'set', expression } as const, rule && { rule }),
  ]);

function changeOf(entry: Entry, policy: PolicyWrite | undefined, valueHash: string | undefined) {
  if (entry['is_delete'] === true) {
    return { action: 'delete', ...(entry['is_purge'] === true && { isPurge: true as const }) } as const;
  }
  return { action: 'write', ...(policy && { policy }), ...(valueHash !== undefined && { valueHash }) } as const;
}

const isFull = (list: unknown): boolean => Array.isArray(list) && endsAtLimit(list.length);

/** Whether a transaction may have read or written keys of a chaincode that its record does not list. */
export function hasFullList(
  set: ReadWriteSummary,
  list: 'reads' | 'writes',
  details?: readonly WriteDetails[],
): boolean {
  const isWrite = list === 'writes';
  const lists = [set[list], set['collections'], isWrite && set['metadata_writes']];
  const isPrivateAndFull = ({ namespace, collection, policies }: WriteDetails) =>
    namespace === set.namespace && collection !== undefined && isFull(policies);
  return (
    (set.truncated === true && lists.some(isFull)) ||
    listOf(set['collections']).some((collection) => collection['truncated'] === true && isFull(collection[list])) ||
    (isWrite && details?.some(isPrivateAndFull) === true)
  );
}
