import { expect, onTestFinished, test } from 'vitest';
import { ALIKE, blockRecords, P1, peer, record } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { transactionsOf } from '../../causes/explanation.ts';
import { TroubledTransactions } from './troubledTransactions.ts';

test('does not mistake a failed call for a transaction from another month whose ID has the same first 8 characters', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  const call = { channel: 'mychannel', node: P1, receiver: peer(P1), tx_id_prefix: 'abcdef01' };
  await store.append([
    record({ ...call, point: 'endorse.response', status: 500, error: 'no such asset' }),
    ...blockRecords({ number: 1, ms: -60 * 86_400_000, txs: { [ALIKE[0]]: 'VALID' } }),
  ]);
  await store.refresh();
  const troubled = new TroubledTransactions(store);
  troubled.update((await store.traces({})).items);
  expect((await troubled.list()).map(({ summary }) => summary.txId)).toEqual(['abcdef01']);
  expect(await transactionsOf(store, [ALIKE[0]])).toMatchObject([{ txId: ALIKE[0] }]);
});
