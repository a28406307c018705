import { onTestFinished } from 'vitest';
import { DIRECTIONS, type LineageItem } from '#ledger/lineage/answers.ts';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { RecordLineage } from '#ledger/lineage/lineageOf.ts';
import { NO_CERTIFICATES } from '#ledger/names/withNames.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import { CHAINCODE, MadeLedger, type MadeTx } from './madeLedger.ts';

export const tx = (writes: MadeTx['writes'], ...reads: string[]): MadeTx => ({ writes, reads });

/** Each item as `key`, with `@depth` beyond the first, and `=quantity` if that is known. */
const short = (items: readonly LineageItem[]): string[] =>
  items
    .map(({ key, depth, link: { quantity } }) =>
      [keyLabel(key), depth > 1 ? `@${depth}` : '', quantity ? `=${quantity.amount}` : ''].join(''),
    )
    .toSorted();

/** The lineage in a ledger with a block for each transaction. It is closed with the test. */
export async function madeLineage(...transactions: readonly MadeTx[]) {
  const [store, indexes, made] = [await openSqliteStore(':memory:'), new LedgerIndexes(), new MadeLedger()];
  onTestFinished(async () => {
    indexes.close();
    await store.close();
  });
  await store.append(transactions.flatMap((one) => made.next(one)));
  await refreshAll(store);
  const reader = await (await indexes.open(store, CHANNEL)).links(CHAINCODE);
  const of = (key: string, choice: LineageFields = {}, life?: number) =>
    new RecordLineage({ reader, names: NO_CERTIFICATES, choice, holdings: [] }, key, life);
  const graph = (key: string, choice?: LineageFields) => of(key, choice).graph(DIRECTIONS, { limit: 100 });
  return {
    store,
    indexes,
    reader,
    of,
    graph,
    madeFrom: async (key: string, choice?: LineageFields) => short((await graph(key, choice)).madeFrom),
    wentInto: async (key: string, choice?: LineageFields) => short((await graph(key, choice)).wentInto),
  };
}
