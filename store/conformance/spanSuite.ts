import { describe, expect, it } from 'vitest';
import { traceIdOf } from '#trace/record/record.ts';
import { MAX_SPANS } from '#trace/spans/span.ts';
import type { TraceStore } from '../traceStore.ts';
import { at, blockRecords, client, IDS, O1, orderer, P1, peer, record, txIdOf, validBlock } from './exampleRecords.ts';
import { exampleSpan, spanId, traceId } from './exampleSpans.ts';
import { filledStore, readEverything, unrefreshedStore } from './readEverything.ts';
import type { NewStore } from './storeUnderTest.ts';
import { reportedCallSuite } from '#test/kit/trace/reportedCallSuite.ts';

const channel = 'mychannel';
const key = { channel, txId: IDS.plain };
/** What FTL's nodes record when the client sends a trace context. */
const withContext = (trace: string, point: 'endorse.request' | 'gateway.commit_status' = 'endorse.request') =>
  record({
    channel,
    point,
    tx_id: IDS.plain,
    node: P1,
    sender: client,
    receiver: peer(P1),
    traceparent: `00-${trace}-${spanId(1)}-01`,
  });

const names = async (store: TraceStore, asked = key) => (await store.spans(asked)).items.map(({ name }) => name);

export function spanSuite(newStore: NewStore): void {
  describe('spans', () => {
    reportedCallSuite(newStore);
    it('links spans to the transaction that their trace names, in either order of arrival', async () => {
      const records = [
        // The client's trace context.
        exampleSpan({ trace: traceId('a'), id: 1, ms: 1 }),
        exampleSpan({ trace: traceId('a'), id: 2, ms: 2, parent: 1 }),
        withContext(traceId('a')),
        // One span names the transaction, so its whole trace belongs to it.
        exampleSpan({ trace: traceId('b'), id: 3, ms: 3 }),
        exampleSpan({ trace: traceId('b'), id: 4, ms: 4, parent: 3, txId: IDS.plain }),
        exampleSpan({ trace: traceId('c'), id: 5, ms: 5, txId: IDS.plain, channel }),
        exampleSpan({ trace: traceIdOf(channel, IDS.plain), id: 6, ms: 6 }),
        // These spans belong to other transactions.
        exampleSpan({ trace: traceId('d'), id: 7, txId: IDS.plain, channel: 'other' }),
        exampleSpan({ trace: traceId('e'), id: 8, txId: IDS.invalid }),
        exampleSpan({ trace: traceId('f'), id: 9 }),
        // Anybody can ask for the status.
        withContext(traceId('f'), 'gateway.commit_status'),
        ...blockRecords({ number: 1, txs: { [IDS.plain]: 'VALID', [IDS.invalid]: 'MVCC_READ_CONFLICT' } }),
      ];
      for (const order of [records, records.toReversed()]) {
        const { store, again } = await newStore();
        for (const one of order) {
          await store.append([one]);
        }
        const expected = [1, 2, 3, 4, 5, 6].map((id) => `span ${id}`);
        expect(await names(store)).toEqual(expected);
        expect(await names(await again())).toEqual(expected);
        expect(await names(store, { channel, txId: IDS.invalid })).toEqual(['span 8']);
        expect(await store.spans({ channel, txId: txIdOf('00') })).toEqual({ items: [], truncated: false });
      }
    });

    it('returns every field of a stored span', async () => {
      const stored = exampleSpan({ trace: traceId('a'), id: 2, parent: 1, ms: 7, txId: IDS.plain, channel });
      const { ftl } = stored.record;
      const event = { at: at(8), name: 'exception', attributes: { 'exception.type': 'Timeout' } };
      const link = { trace_id: traceId('b'), span_id: spanId(9) };
      const whole = {
        ...stored,
        record: {
          ...stored.record,
          ftl: {
            ...ftl,
            error: 'timed out',
            span: { ...ftl.span!, status: 'error' as const, events: [event], links: [link], truncated: true },
          },
        },
      };
      const store = await unrefreshedStore(newStore, [whole]);
      expect(await store.spans(key)).toEqual({
        truncated: false,
        items: [
          {
            record: stored.id,
            traceId: traceId('a'),
            spanId: spanId(2),
            parentId: spanId(1),
            name: 'span 2',
            kind: 'client',
            status: 'error',
            service: 'shop',
            startedAt: at(7),
            durationUs: 1500,
            error: 'timed out',
            txId: IDS.plain,
            channel,
            attributes: { 'http.route': '/orders', retries: 2 },
            resource: {},
            events: [event],
            links: [{ traceId: traceId('b'), spanId: spanId(9) }],
            truncated: true,
          },
        ],
      });
    });

    it('changes no trace, listing or revision when spans are added', async () => {
      const transaction = validBlock(1, IDS.plain);
      const store = await unrefreshedStore(newStore, transaction);
      const before = await readEverything(store);
      const revision = await store.revision();
      const ofNode = exampleSpan({ trace: traceId('a'), id: 1, txId: IDS.plain, channel });
      const spans = [
        { ...ofNode, record: { ...ofNode.record, 'service.node.name': 'shop-1' } },
        exampleSpan({ trace: traceId('a'), id: 2, txId: txIdOf('00'), channel: 'unknown' }),
      ];
      expect(await store.append(spans)).toEqual({ added: 2, known: 0 });
      expect(await store.append(spans)).toEqual({ added: 0, known: 2 });
      expect(await readEverything(store)).toEqual({ ...(before as object), records: transaction.length + 2 });
      expect(await store.revision()).toBe(revision);
      expect(await store.find(txIdOf('00'))).toEqual([]);
      const exported = (await store.exportRecords(null)).records;
      expect(exported.filter(({ record: { ftl } }) => ftl.point === 'span')).toHaveLength(2);
    });

    it('limits the number of spans, and prefers those that name the transaction', async () => {
      const store = await unrefreshedStore(newStore, [
        ...Array.from({ length: MAX_SPANS }, (_, n) => exampleSpan({ trace: traceId('a'), id: n + 1, ms: n })),
        exampleSpan({ trace: traceId('a'), id: 9999, ms: 9999, txId: IDS.plain }),
      ]);
      const { items, truncated } = await store.spans(key);
      expect(truncated).toBe(true);
      expect(items).toHaveLength(MAX_SPANS);
      expect([items[0]?.name, items.at(-2)?.name, items.at(-1)?.name]).toEqual(['span 1', 'span 1999', 'span 9999']);
    });

    it('deletes spans that are older than the retention cutoff', async () => {
      const store = await filledStore(newStore, [
        exampleSpan({ trace: traceId('a'), id: 1, ms: 1000, txId: IDS.plain }),
        exampleSpan({ trace: traceId('a'), id: 2, ms: 3000 }),
        record({ ms: 4000, channel, node: O1, point: 'broadcast.request', tx_id: IDS.plain, receiver: orderer }),
        withContext(traceId('a')),
      ]);
      expect(await store.dropBefore(at(2000))).toEqual({ records: 1, traces: 0 });
      expect(await names(store)).toEqual(['span 2']);
      expect((await store.info()).records).toBe(3);
    });
  });
}
