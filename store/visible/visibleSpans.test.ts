import { afterEach, beforeEach, expect, it } from 'vitest';
import { callFields } from '#test/kit/trace/callFields.ts';
import { traceIdOf } from '#trace/record/record.ts';
import { MAX_SPANS } from '#trace/spans/span.ts';
import type { Visibility } from '#trace/visibility.ts';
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

const limitedTo = (visibility: Visibility) =>
  new VisibleStore(store, visibility, { shown: async () => [], check: async () => {} });

async function seenBy(viewer: string | Visibility, txId: string) {
  const visibility = typeof viewer === 'string' ? { organizations: [viewer], channels: null } : viewer;
  const { items, hidden } = await limitedTo(visibility).spans({ channel, txId });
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

const OF_CHANNEL: Visibility = { organizations: null, channels: [channel] };
const OF_ORG1: Visibility = { organizations: ['Org1MSP'], channels: null };
/** A transaction that reached no node. */
const UNSEEN = txIdOf('0d');
const creator = (msp: string) => ({ 'fabric.transaction.creator': `${msp}/Ann` });

type Sibling = Omit<Parameters<typeof exampleSpan>[0], 'trace' | 'id'>;
async function seenWith(sibling: Sibling, viewer: Visibility) {
  await store.append([exampleSpan({ trace: traceId('a'), id: 9, ...sibling })]);
  await store.refresh();
  return seenBy(viewer, OWN);
}

it.for<[string, Sibling, Visibility]>([
  ['a call on a hidden channel that reached no node', { txId: UNSEEN, channel: 'secret' }, OF_CHANNEL],
  ['a visible transaction ID on a hidden channel', { txId: OWN, channel: 'secret' }, OF_CHANNEL],
  ['a hidden channel without a transaction', { attributes: { 'fabric.channel': 'secret' } }, OF_CHANNEL],
  ['a second transaction on a hidden channel', { txId: OWN, attributes: { tx_id: UNSEEN, channel: 's' } }, OF_CHANNEL],
  ['an unknown transaction without a channel', { txId: UNSEEN }, OF_CHANNEL],
  ['a call of another organisation', { txId: UNSEEN, channel, attributes: creator('Org2MSP') }, OF_ORG1],
  ['a status request of another organisation', { txId: OWN, channel, attributes: creator('Org2MSP') }, OF_ORG1],
  ['an unknown transaction without a creator', { txId: UNSEEN, channel }, OF_ORG1],
])('hides the whole trace of a span that names %s', async ([, sibling, viewer]) => {
  expect(await seenWith(sibling, viewer)).toEqual({ names: [], hidden: ['spans'] });
});

it.for<[string, Sibling]>([
  ['a call on the visible channel that reached no node', { txId: UNSEEN, channel }],
  ['a channel of something else', { attributes: { channel: 'web' } }],
])('shows the trace of a span that names %s', async ([, sibling]) => {
  const { names, hidden } = await seenWith(sibling, OF_CHANNEL);
  expect([names.toSorted(), hidden]).toEqual([['span 1', 'span 2', 'span 9'], undefined]);
});

it('hides only the span of a call that claims to be of the organisation, if no node confirms it', async () => {
  const { names, hidden } = await seenWith({ txId: UNSEEN, channel, attributes: creator('Org1MSP') }, OF_ORG1);
  expect([names.toSorted(), hidden]).toEqual([['span 1', 'span 2'], ['spans']]);
});

it('shows only the spans of the transaction itself if the list is cut off', async () => {
  const others = Array.from({ length: MAX_SPANS }, (_, n) => exampleSpan({ trace: traceId('a'), id: 100 + n }));
  await store.append(others);
  expect(await seenWith({ ms: 1000, txId: UNSEEN, channel: 'secret' }, OF_CHANNEL)).toEqual({
    names: ['span 1'],
    hidden: ['spans'],
  });
});

it('does not show a call that names a visible transaction on a hidden channel', async () => {
  await store.append([record({ channel: 'secret', ...callFields(OWN, { function: 'Hidden' }) })]);
  await store.refresh();
  const [visible, key] = [limitedTo(OF_CHANNEL), { channel, txId: OWN }];
  expect(JSON.stringify([await visible.trace(key), await visible.records(key)])).not.toMatch(/Hidden|secret/);
});
