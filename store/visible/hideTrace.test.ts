import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Trace } from '#trace/trace.ts';
import { blockRecords, orderer, P1, P2, peer, record, txIdOf } from '../conformance/exampleRecords.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import type { TraceStore } from '../traceStore.ts';
import { traceSeenBy } from './hideTrace.ts';
import type { View } from '#trace/search/view.ts';
import { VisibleStore } from './visibleStore.ts';

const channel = 'mychannel';
const view: View = { organizations: ['Org1MSP'], channels: null, orderers: [orderer.id as string] };
const ID = txIdOf('0a-');

let store: TraceStore;
beforeEach(async () => {
  store = await openSqliteStore(':memory:');
  await store.append(blockRecords({ number: 1, txs: { [ID]: 'VALID' } }));
});
afterEach(() => store.close());

const own = async (): Promise<Trace> => (await store.trace({ channel, txId: ID }))!;

describe("a transaction of the viewer's organisation", () => {
  it("shows the viewer's own transaction in full", async () => {
    const trace = await own();
    expect(traceSeenBy(view, trace)).toEqual(trace);
  });

  it('hides the ID of an invisible transaction whose write caused a conflict', async () => {
    const [winner, loser] = [txIdOf('1a-'), txIdOf('1b-')];
    const tx = (txId: string, creator: string, index: number, code: string) =>
      record({
        channel,
        point: 'block.tx',
        source: 'block',
        tx_id: txId,
        tx_index: index,
        block: { number: 2 },
        code,
        chaincode: 'basic',
        sender: { kind: 'client', id: creator, msp: creator.split('/')[0] },
        endorsers: [peer(creator.startsWith('Org1') ? P1 : P2)],
        rw_sets: [{ namespace: 'basic', reads: [{ key: 'a', version: '1:0' }], writes: [{ key: 'a' }] }],
      });
    const header = record({
      channel,
      point: 'block.header',
      source: 'block',
      block: { number: 2 },
      txs: [winner, loser].map((id) => ({ id })),
    });
    await store.append([
      header,
      tx(winner, 'Org2MSP/Bob', 0, 'VALID'),
      tx(loser, 'Org1MSP/Ann', 1, 'MVCC_READ_CONFLICT'),
    ]);
    await store.refresh();
    const key = { channel, txId: loser };
    expect(JSON.stringify((await store.trace(key))?.findings)).toContain(winner);
    const visible = new VisibleStore(store, view, { shown: async () => [], check: async () => {} });
    const trace = await visible.trace(key);
    expect(JSON.stringify([trace, await visible.records(key)])).not.toContain(winner);
    expect(trace).toMatchObject({ conflictingWrites: [], hidden: ['conflictingWrites'] });
    expect(trace?.findings[0]?.message).toContain('That transaction wrote a in block 2.');
  });
});
