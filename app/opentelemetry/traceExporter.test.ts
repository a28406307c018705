import { hash } from 'node:crypto';
import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { copyStore } from '../cli/store/copyStore.ts';
import { blockRecords, O1, P1, P2, P3, record, START, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { SpanExportError } from './otlpDestination.ts';
import { MAX_REJECTIONS } from './rejections.ts';
import { TraceExporter } from './traceExporter.ts';

const TX = txIdOf('aa');
const OTHER = txIdOf('bb');
const OPTIONS = { url: 'http://127.0.0.1:4318/v1/traces', collectsBlocks: false, network: null, publicUrl: null };
const SILENT = { info() {}, warn() {} };
const QUIET_MS = 10_000;

let now: number;
let store: TraceStore;
let received: ReadableSpan[];
/** Set by tests in which the destination does not accept spans. */
let failure: ((spans: readonly ReadableSpan[]) => SpanExportError | null) | null;
const destination = {
  async send(spans: readonly ReadableSpan[]): Promise<void> {
    const error = failure?.(spans) ?? null;
    if (error !== null) {
      throw error;
    }
    received.push(...spans);
  },
  close: async () => {},
};

/** Starts an exporter with its loop stopped, so that the test runs each step. */
async function startExporter(options: Partial<typeof OPTIONS> = {}): Promise<TraceExporter> {
  const exporter = new TraceExporter({ ...OPTIONS, ...options }, { store, destination, log: SILENT, now: () => now });
  await exporter.start();
  await exporter.close();
  return exporter;
}

/** A trace also changes when it settles, and is sent after that. */
async function sendAll(exporter: TraceExporter): Promise<void> {
  for (let changes = 0; changes <= 2; changes++) {
    await store.refresh();
    await exporter.step();
    now += QUIET_MS;
  }
}

/** Sends for some minutes, as the loop does, which continues after a failure. */
async function keepSending(exporter: TraceExporter, minutes: number): Promise<void> {
  for (const end = now + minutes * 60_000; now < end; now += 2 * QUIET_MS) {
    await store.refresh();
    await exporter.step().catch((error: unknown) => {
      if (!(error instanceof SpanExportError)) {
        throw error;
      }
    });
  }
}

/** Appends a block with valid transactions. @returns their IDs */
async function commit(number: number, count = 1): Promise<string[]> {
  const txIds = Array.from({ length: count }, (_, at) => hash('sha256', `${number} ${at}`));
  await store.append(blockRecords({ number, txs: Object.fromEntries(txIds.map((txId) => [txId, 'VALID'])) }));
  return txIds;
}

const rejection = (code: SpanExportError['code'] = 'rejected') =>
  new SpanExportError(code, OPTIONS.url, new Error('no'));
const rejecting = (txIds: readonly unknown[]) => (spans: readonly ReadableSpan[]) =>
  txIdsOf(spans).some((txId) => txIds.includes(txId)) ? rejection() : null;
const txIdsOf = (spans: readonly ReadableSpan[]) =>
  rootsOf(spans).map(({ attributes }) => String(attributes['fabric.transaction.id']));
const namesOf = (spans: readonly ReadableSpan[]) =>
  spans.map(({ name, resource }) => `${String(resource.attributes['service.name'])}: ${name}`);
const rootsOf = (spans: readonly ReadableSpan[]) => spans.filter((span) => span.parentSpanContext === undefined);

beforeEach(async () => {
  now = START;
  received = [];
  failure = null;
  store = await openSqliteStore(':memory:', { clock: () => now });
});
afterEach(() => store.close());

test('sends only newly collected traces after the first start', async () => {
  await store.append(blockRecords({ number: 1, txs: { [TX]: 'VALID' } }));
  await store.refresh();
  const exporter = await startExporter();
  await store.append(blockRecords({ number: 2, txs: { [OTHER]: 'MVCC_READ_CONFLICT' } }));
  await sendAll(exporter);
  expect(rootsOf(received).map(({ attributes, status }) => [attributes['fabric.transaction.id'], status.code])).toEqual(
    [[OTHER, 2]],
  );
});

test('sends a late commit as additional spans of the same trace, also after a restart', async () => {
  const [first, late] = [
    blockRecords({ number: 1, txs: { [TX]: 'VALID' } }),
    blockRecords({ number: 1, txs: { [TX]: 'VALID' }, peers: [P1, P2, P3] }),
  ];
  const exporter = await startExporter();
  await store.append(first);
  await sendAll(exporter);
  expect(namesOf(received)).toEqual(
    expect.arrayContaining(['mychannel: basic TransferAsset', `${O1}: Broadcast`, `${P1}: commit block`]),
  );
  await exporter.close();
  const { length } = received;
  const restarted = await startExporter();
  await sendAll(restarted);
  expect(received).toHaveLength(length);
  await store.append(late);
  await sendAll(restarted);
  expect(namesOf(received.slice(length))).toEqual([`${P3}: receive block`, `${P3}: commit block`]);
  const [root] = rootsOf(received);
  expect(received.at(-1)?.spanContext().traceId).toBe(root?.spanContext().traceId);
});

test('a damaged position does not stop the exporter', async () => {
  await startExporter();
  const [name = ''] = [...(await store.checkpoints('otlp-export:')).keys()];
  for (const damaged of ['', '7 AAAA', 'null', '{"revision":"x"}']) {
    await store.append([], new Map([[name, damaged]]));
    const exporter = await startExporter();
    received = [];
    const txId = txIdOf(`c${damaged.length}`);
    await store.append(blockRecords({ number: 10 + damaged.length, txs: { [txId]: 'VALID' } }));
    await sendAll(exporter);
    expect(rootsOf(received).map(({ attributes }) => attributes['fabric.transaction.id'])).toEqual([txId]);
  }
});

test('an outage of the destination delays spans, and each destination has its own position', async () => {
  const exporter = await startExporter();
  failure = () => new SpanExportError('failed', OPTIONS.url, new Error('unreachable'));
  await store.append(blockRecords({ number: 1, txs: { [TX]: 'VALID' } }));
  await expect(sendAll(exporter)).rejects.toThrow('unreachable');
  const later = await startExporter({ url: 'http://127.0.0.1:4319/v1/traces' });
  failure = null;
  await sendAll(later);
  expect(received).toEqual([]);
  const restarted = await startExporter();
  await sendAll(restarted);
  expect(rootsOf(received)).toHaveLength(1);
});

test('reports a destination that rejects everything as failing, and sends it every transaction once it accepts spans', async () => {
  const exporter = await startExporter();
  failure = () => rejection();
  const txIds = await commit(1, 3);
  await keepSending(exporter, 2 * MAX_REJECTIONS);
  expect(exporter.figures).toMatchObject({ failure: 'rejected', traces: 0, rejected: 0 });
  expect(exporter.figures.lagSeconds).toBeGreaterThan(MAX_REJECTIONS * 60);
  failure = null;
  await keepSending(exporter, 2);
  expect(txIdsOf(received).toSorted()).toEqual(txIds.toSorted());
  expect(exporter.figures).toMatchObject({ failure: null, traces: 3, rejected: 0, lagSeconds: 0 });
});

test('transactions that were rejected over http:// are sent after a restart with https://', async () => {
  const exporter = await startExporter();
  failure = () => rejection();
  const txIds = await commit(1);
  await keepSending(exporter, 2);
  await exporter.close();
  failure = null;
  await sendAll(await startExporter({ url: OPTIONS.url.replace('http:', 'https:') }));
  expect(txIdsOf(received)).toEqual(txIds);
});

test('drops a rejected transaction only after many accepted exports, without delaying the others', async () => {
  const exporter = await startExporter();
  const [bad, ...good] = await commit(1, 3);
  failure = rejecting([bad]);
  await keepSending(exporter, 2 * MAX_REJECTIONS);
  expect(txIdsOf(received).toSorted()).toEqual(good.toSorted());
  expect(exporter.figures).toMatchObject({ failure: null, failures: 0, traces: 2, rejected: 0 });
  for (let number = 2; number <= MAX_REJECTIONS; number++) {
    expect(exporter.figures.rejected).toBe(0);
    await commit(number);
    await keepSending(exporter, 2);
  }
  expect(exporter.figures).toMatchObject({ failure: null, traces: MAX_REJECTIONS + 1, rejected: 1, lagSeconds: 0 });
});

test('rejected transactions do not block a later transaction, even if they fill more than one message', async () => {
  const exporter = await startExporter();
  failure = rejecting(await commit(1, 51));
  await keepSending(exporter, 1);
  const later = await commit(2);
  for (let steps = 0; steps < 5; steps++) {
    // The longest pause after a failure.
    now += 60_000;
    await keepSending(exporter, 0.1);
  }
  expect(txIdsOf(received)).toEqual(later);
});

test('a message that is too large is split, also within a transaction, and each span is sent once', async () => {
  const [whole, split] = [await startExporter({ url: 'http://127.0.0.1:4319' }), await startExporter()];
  await commit(1, 3);
  await sendAll(whole);
  const expected = received.splice(0).map((span) => span.spanContext().spanId);
  failure = (spans) => (spans.length > 2 ? rejection('too_large') : null);
  await sendAll(split);
  expect(received.map((span) => span.spanContext().spanId)).toEqual(expected);
  expect(split.figures).toMatchObject({ failure: null, traces: 3, spans: expected.length, rejected: 0 });
});

test('links a transaction to the application spans that called a node or name its ID', async () => {
  const exporter = await startExporter();
  const [traceId, caller, naming] = ['4bf92f3577b34da6a3ce929d0e0e4736', '00f067aa0ba902b7', '00f067aa0ba902b8'];
  const about = { channel: 'mychannel', tx_id: TX } as const;
  const span = { trace_id: traceId, span_id: naming, name: 'pay', kind: 'client', status: 'ok' } as const;
  await store.append([
    record({ ...about, point: 'endorse.request', node: P1, traceparent: `00-${traceId}-${caller}-01` }),
    record({ ...about, point: 'span', source: 'otlp', duration_us: 1000, span }),
  ]);
  await sendAll(exporter);
  expect(rootsOf(received).flatMap(({ links }) => links.map(({ context }) => context))).toMatchObject([
    { traceId, spanId: caller },
    { traceId, spanId: naming },
  ]);
});

test('if blocks are collected, a transaction waits for its block, but not for ever', async () => {
  const exporter = await startExporter({ collectsBlocks: true });
  await store.append([record({ channel: 'mychannel', tx_id: TX, point: 'endorse.request', node: P1 })]);
  await sendAll(exporter);
  expect(received).toEqual([]);
  now += 60_000;
  await sendAll(exporter);
  expect(rootsOf(received)).toHaveLength(1);
});

/** Replaces the store with its copy. The many refreshes give the original higher revisions than the copy. */
async function continueWithCopy(unsent: () => Promise<string[]>): Promise<{ older: string[]; unsent: string[] }> {
  const older = await commit(1);
  await store.refresh();
  now += 60_000;
  await store.refresh();
  const exporter = await startExporter();
  for (let number = 2; number < 6; number++) {
    await commit(number);
    await sendAll(exporter);
  }
  await exporter.close();
  const txIds = await unsent();
  const copy = await openSqliteStore(':memory:', { clock: () => now });
  await copyStore(store, copy);
  await store.close();
  [store, received] = [copy, []];
  await keepSending(await startExporter(), 10);
  return { older, unsent: txIds };
}

test('a copy of the store sends exactly the transactions that the original has not sent', async () => {
  const { unsent } = await continueWithCopy(async () => {
    const txIds = await commit(6, 3);
    now += 60_000;
    await store.refresh();
    return txIds;
  });
  expect(txIdsOf(received).toSorted()).toEqual(unsent.toSorted());
});

test.each([
  ['has not summarised the last ones', 3, false],
  ['has more unsent ones than a position lists', 1001, true],
])('a copy of the store sends all transactions if the original %s', async (_name, count, isSummarised) => {
  const { older, unsent } = await continueWithCopy(async () => {
    const txIds = await commit(6, count);
    now += 60_000;
    await store.refresh({ limit: isSummarised ? Infinity : 0 });
    return txIds;
  });
  expect(txIdsOf(received).toSorted()).toEqual([...older, ...unsent].toSorted());
});

test('a position beyond the newest revision of the store sends all transactions', async () => {
  await startExporter();
  const txIds = await commit(1);
  now += 60_000;
  await store.refresh();
  const [key] = (await store.checkpoints()).keys();
  await store.append([], new Map([[key!, JSON.stringify({ revision: 1000, pending: [], sent: '' })]]));
  await sendAll(await startExporter());
  expect(txIdsOf(received)).toEqual(txIds);
});
