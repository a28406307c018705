import type { KeyInChannel, KeySet } from '#trace/keys/keySet.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** Advice keeps the keys of all examined transactions in memory, so it leaves out those of large batches. */
const MAX_KEYS = 500;

export const MVCC = 'MVCC_READ_CONFLICT';

/** A key with its namespace, as one string. Names of chaincodes and collections contain neither `/` nor `$`. */
export const keyId = ({ namespace, collection, key }: KeyInChannel): string =>
  collection === undefined ? `${namespace}/${key}` : `${namespace}$${collection}/${key}`;
export const isPrivate = (id: string): boolean => namespaceOf(id).includes('$');
export const namespaceOf = (id: string): string => id.slice(0, id.indexOf('/'));
export const keyOf = (id: string): string => id.slice(id.indexOf('/') + 1);

/** The complete read-write set of a transaction. Keys are written by `keyId`. */
export interface UsedKeys {
  /** Key → position of the write that was read, or null if the key did not exist. */
  readonly reads: ReadonlyMap<string, Position | null>;
  /** Key → whether the write deletes it. */
  readonly writes: ReadonlyMap<string, boolean>;
  /** The namespaces in which the transaction ran a range query. */
  readonly ranges: readonly string[];
}

export interface Position {
  readonly block: number;
  readonly index: number;
}

/** A transaction in a block. Each rule receives the transactions of one channel, in ledger order. */
export interface OrderedTransaction extends Position {
  readonly summary: TraceSummary;
  /** Null if its block was not collected, or if the set is truncated, hidden or too large. */
  readonly keys: UsedKeys | null;
}

/** Returns null if the transaction's position is unknown, and for a configuration update, which gets a block of its own at once. */
export function orderedTransaction(summary: TraceSummary, set: KeySet | null): OrderedTransaction | null {
  const index = summary.block?.index ?? null;
  if (summary.block === null || index === null || summary.type === 'CONFIG') {
    return null;
  }
  return {
    summary,
    block: summary.block.number,
    index,
    keys: set === null || set.truncated || set.reads.length + set.writes.length > MAX_KEYS ? null : usedKeys(set),
  };
}

function usedKeys({ reads, writes, ranges }: KeySet): UsedKeys {
  return {
    reads: new Map(reads.map((read) => [keyId(read), positionOf(read.version)])),
    writes: new Map(writes.map((write) => [keyId(write), write.action === 'delete'])),
    ranges: ranges.map(({ namespace }) => namespace),
  };
}

function positionOf(version: string | null): Position | null {
  const [block = 0, index = 0] = (version ?? '').split(':').map(Number);
  return version === null ? null : { block, index };
}

export const byPosition = (a: Position, b: Position): number => a.block - b.block || a.index - b.index;

/** Whether the rules about keys have enough data. Blocks of orderers have no validation codes. */
export const hasKeys = (transactions: readonly OrderedTransaction[]): boolean =>
  transactions.some(({ keys, summary }) => keys !== null && summary.code !== null);

export const mean = (values: readonly number[]): number | null =>
  values.length === 0 ? null : Math.round(values.reduce((sum, value) => sum + value, 0) / values.length);
