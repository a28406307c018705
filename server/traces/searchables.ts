import { giveWayIfDue } from '#base/priority.ts';
import { SizedBatches } from '#base/sizedBatches.ts';
import type { Searchable } from '#ledger/cases/spots.ts';
import { contentsBytes } from '#trace/contents/flatten.ts';
import { keySetBytes } from '#trace/keys/keySet.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { FieldSource } from './columns.ts';

const AT_ONCE = 200;

interface Placed extends TraceKey, Pick<Searchable, 'signer'> {
  readonly block: number | null;
  readonly txIndex: number | null;
}

/** Yields each transaction with its keys and contents, as far as the user may see them. */
export async function* withSearchables<T extends Placed>(
  { store, contents }: FieldSource,
  transactions: readonly T[],
): AsyncGenerator<readonly [T, Searchable]> {
  const parts = new SizedBatches(transactions, AT_ONCE);
  for (const part of parts) {
    const names = part.map(({ channel, txId }) => ({ channel, txId }));
    const [stored, sets] = [await contents.read(store, names), await store.keySets(names)];
    parts.weigh(contentsBytes(stored) + keySetBytes(sets));
    const [copies, keys] = [Map.groupBy(stored, nameOfTrace), new Map(sets.map((set) => [nameOfTrace(set), set]))];
    for (const one of part) {
      const name = nameOfTrace(one);
      const own = copies.get(name)?.find(({ block, txIndex }) => block === one.block && txIndex === one.txIndex);
      yield [one, { signer: one.signer, contents: own, keys: keys.get(name) }];
      await giveWayIfDue();
    }
  }
}
