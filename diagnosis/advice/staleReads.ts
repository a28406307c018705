import { byPosition, MVCC, type OrderedTransaction } from './orderedTransaction.ts';

/** For each MVCC read conflict, the keys that had changed since the transaction read them, each with its last writer. */
export type StaleReads = ReadonlyMap<OrderedTransaction, ReadonlyMap<string, OrderedTransaction>>;

export function staleReadsOf(transactions: readonly OrderedTransaction[]): StaleReads {
  const writers = new Map<string, OrderedTransaction>();
  const stale = new Map<OrderedTransaction, Map<string, OrderedTransaction>>();
  for (const one of transactions) {
    if (one.summary.code === 'VALID') {
      one.keys?.writes.forEach((_, key) => writers.set(key, one));
    } else if (one.summary.code === MVCC) {
      stale.set(one, outdatedReads(one, writers));
    }
  }
  return stale;
}

/** The keys whose reads these writers made stale. A read of a missing key is not made stale by a delete. */
export function outdatedReads({ keys }: OrderedTransaction, writers: ReadonlyMap<string, OrderedTransaction>) {
  const outdated = new Map<string, OrderedTransaction>();
  for (const [key, version] of keys?.reads ?? []) {
    const writer = writers.get(key);
    if (writer && (version === null ? writer.keys?.writes.get(key) !== true : byPosition(writer, version) > 0)) {
      outdated.set(key, writer);
    }
  }
  return outdated;
}
