import { expect, onTestFinished, test } from 'vitest';
import { P2, peer, record } from '../conformance/exampleRecords.ts';
import { block, CHANNEL as channel, type GivenTx, writes } from '../conformance/keyBlocks.ts';
import { appendAndRefresh } from '../conformance/readEverything.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { VisibleStore } from './visibleStore.ts';

const rule = { principal: 'Org2MSP.peer' };
const theirs = (id: string, key: string): GivenTx => ({
  id,
  chaincode: 'basic',
  msp: 'Org2MSP',
  endorser: peer(P2),
  sets: [{ ...writes(key), metadata_writes: [{ key }] }],
  details: [{ namespace: 'basic', policies: [{ key, expression: 'Org2', rule }] }],
});

test('shows the policies that the viewer’s transaction failed, without the IDs of hidden transactions that set them', async () => {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const definition = { name: 'basic', sequence: 1, expression: 'anyone', rule: { n: 0, rules: [] } };
  const own = { id: 'refused', chaincode: 'basic', code: 'ENDORSEMENT_POLICY_FAILURE', sets: [writes('a', 'b')] };
  await appendAndRefresh(store, [
    record({ point: 'chaincode.definition', channel, source: 'block', ms: 0, block: { number: 0 }, definition }),
    ...block(1, [theirs('hidden-setter', 'a')]),
    ...block(2, [theirs('hidden-changer', 'b'), own]),
  ]);
  const key = { channel, txId: own.id };
  expect((await store.trace(key))?.findings[0]?.message).toMatch(/hidden-setter.*hidden-changer/);

  const visibility = { organizations: ['Org1MSP'], channels: null };
  const seen = await new VisibleStore(store, visibility, { shown: async () => [], check: async () => {} }).trace(key);
  expect(seen?.policy.applied).toMatchObject([
    { keys: ['a'], expression: 'Org2', setBy: { txId: null, block: 1 } },
    { keys: ['b'], changedBy: { txId: null, isCertain: true } },
  ]);
  expect(seen?.findings[0]?.message).toContain('It requires Org2. An earlier transaction of the same block');
  expect(JSON.stringify(seen)).not.toContain('hidden-');
});
