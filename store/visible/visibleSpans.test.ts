import { afterEach, beforeEach, expect, it } from 'vitest';
import { traceIdOf } from '#trace/record/record.ts';
import { peer, P2, record, txIdOf, blockRecords } from '../conformance/exampleRecords.ts';
import { exampleSpan, traceId } from '../conformance/exampleSpans.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import type { TraceStore } from '../traceStore.ts';
import { VisibleStore } from './visibleStore.ts';

const channel = 'mychannel';
/** Org1 started the first two transactions, and Org2 the third. */
const [OWN, ALSO_OWN, OTHER] = [txIdOf('0a'), txIdOf('0b'), txIdOf('0c')];

let store: TraceStore;
beforeEach(async () => {
  store = await openSqliteStore(':memory:');
  const spy = { kind: 'client', id: 'Org2MSP/Spy', msp: 'Org2MSP' } as const;
  await store.append([
    ...blockRecords({ number: 1, txs: { [OWN]: 'VALID', [ALSO_OWN]: 'VALID' } }),
    record({ channel, point: 'endorse.request', tx_id: OTHER, sender: spy, receiver: peer(P2) }),
    exampleSpan({ trace: traceId('a'), id: 1, txId: OWN }),
    exampleSpan({ trace: traceId('a'), id: 2, txId: ALSO_OWN }),
    exampleSpan({ trace: traceIdOf(channel, OTHER), id: 3, txId: OTHER }),
  ]);
  await store.refresh();
});
afterEach(() => store.close());

async function seenBy(organization: string, txId: string) {
  const visible = new VisibleStore(
    store,
    { organizations: [organization], channels: null },
    { shown: async () => [], check: async () => {} },
  );
  const { items, hidden } = await visible.spans({ channel, txId });
  return { names: items.map(({ name }) => name), hidden };
}

it('shows spans only to the organisation that started the transaction', async () => {
  expect(await seenBy('Org1MSP', OWN)).toEqual({ names: ['span 1', 'span 2'], hidden: undefined });
  // Org2 endorses the transaction, and so can see it.
  await store.append([record({ channel, point: 'endorse.request', tx_id: OWN, receiver: peer(P2) })]);
  expect(await seenBy('Org2MSP', OWN)).toEqual({ names: [], hidden: ['spans'] });
  expect(await seenBy('Org1MSP', OTHER)).toEqual({ names: [], hidden: undefined });
});

it("hides spans whose trace also belongs to another organisation's transaction", async () => {
  // Anybody can send a span with this trace ID, because anybody can compute the ID.
  await store.append([exampleSpan({ trace: traceIdOf(channel, OTHER), id: 4, txId: OWN })]);
  expect(await seenBy('Org1MSP', OWN)).toEqual({ names: ['span 1', 'span 2'], hidden: ['spans'] });
});
