import pino from 'pino';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { SUMMARY_EXAMPLE } from '../traces/examples.ts';
import { StoreChanges } from '../live/storeChanges.ts';
import { findingBit } from './traceFacts.ts';
import { TraceMetrics } from './traceMetrics.ts';

const ORDERER = 'OrdererMSP/orderer1.example.com';
const CHANNEL = 'mychannel';

interface Watched {
  readonly tell: (...summaries: Partial<TraceSummary>[]) => Promise<void>;
  /** Values by their labels. */
  readonly read: (name: string) => Promise<Record<string, number>>;
}

/** Creates metrics over a fake store that reports only the given changes. */
function watched(): Watched {
  let revision = 0;
  const store = {
    nodes: async () => [{ id: ORDERER, kind: 'orderer' } as NodeSummary],
    trace: async () => null,
  } as unknown as TraceStore;
  const registry = new Registry();
  let now = Date.parse('2026-11-21T01:00:00Z');
  const changes = new StoreChanges(store, 1);
  const logger = pino({ level: 'silent' });
  const metrics = new TraceMetrics({}, { store, changes, registry, logger, now: () => now });
  return {
    async tell(...summaries: Partial<TraceSummary>[]) {
      const traces = summaries.map((fields) =>
        Object.assign({}, SUMMARY_EXAMPLE, { missing: 0, findings: [] }, fields),
      );
      metrics.receive({ revision: (revision += 1), traces, blocks: [] });
      await metrics.look();
      now += 120_000;
      await metrics.look();
    },
    async read(name: string): Promise<Record<string, number>> {
      const values = (await registry.getMetricsAsJSON()).find((one) => one.name === name)?.values ?? [];
      return Object.fromEntries(values.map(({ labels, value }) => [Object.values(labels).join(' '), value]));
    },
  };
}

const never = [{ code: 'never_ordered', severity: 'warning' }] as const;
const asked = { code: null, block: null, participants: ['Org1MSP/peer0.org1.example.com'] };

it('counts a transaction by its state once it has settled', async () => {
  const { tell, read } = watched();
  const soon = { settlesAt: '2026-11-21T01:00:07Z' };
  await tell(
    { traceId: 'a', ...asked, ...soon, state: 'in_progress', findings: [...never] },
    { traceId: 'b', ...soon, missing: 3 },
  );
  expect(await read('ftl_transaction_states_total')).toEqual({ [`${CHANNEL} valid`]: 1 });
  expect(await read('ftl_findings_total')).toEqual({});
  expect(await read('ftl_endorsed_never_ordered')).toEqual({ [CHANNEL]: 0 });
  expect(await read('ftl_partially_committed')).toEqual({ [CHANNEL]: 0 });
  await tell({ traceId: 'a', ...asked, state: 'query' }, { traceId: 'b', missing: 1 });
  expect(await read('ftl_transaction_states_total')).toEqual({ [`${CHANNEL} valid`]: 1, [`${CHANNEL} query`]: 1 });
  await tell();
  expect(await read('ftl_partially_committed')).toEqual({ [CHANNEL]: 1 });
});

it('counts a transaction again when its unknown outcome becomes known', async () => {
  const { tell, read } = watched();
  await tell({ traceId: 'a', ...asked, state: 'unknown' });
  await tell({ traceId: 'a' }, { traceId: 'a' });
  expect(await read('ftl_transaction_states_total')).toEqual({ [`${CHANNEL} unknown`]: 1, [`${CHANNEL} valid`]: 1 });
  expect(await read('ftl_transactions_total')).toEqual({ [`${CHANNEL} VALID`]: 1 });
});

it('distinguishes transactions sent to an orderer from transactions that were only endorsed', async () => {
  const { tell, read } = watched();
  const unknown: Partial<TraceSummary> = { ...asked, state: 'unknown', findings: [...never] };
  await tell(
    { traceId: 'a', ...unknown },
    { traceId: 'b', ...unknown, participants: [...asked.participants, ORDERER] },
    { traceId: 'c', ...unknown, findings: [...never, { code: 'rejected_by_orderer', severity: 'error' }] },
  );
  expect(await read('ftl_endorsed_never_ordered')).toEqual({ [CHANNEL]: 3 });
  expect(await read('ftl_sent_never_ordered')).toEqual({ [CHANNEL]: 2 });
});

it('assigns a distinct bit to each finding code', () => {
  const bits = FINDING_CODES.map(findingBit);
  expect(Math.min(...bits)).toBeGreaterThan(0);
  expect(new Set(bits).size).toBe(FINDING_CODES.length);
});

it('logs a store outage once across repeated polls', async () => {
  let looks = 0;
  const store = {
    revision: async () => {
      looks += 1;
      throw new Error('disk is away');
    },
  } as unknown as TraceStore;
  const log: string[] = [];
  const logger = pino({}, { write: (line: string) => void log.push(line) });
  const changes = new StoreChanges(store, 1);
  const metrics = new TraceMetrics({ pollMs: 1 }, { store, changes, registry: new Registry(), logger });
  metrics.start();
  await expect.poll(() => looks).toBeGreaterThan(3);
  await metrics.close();
  expect(log).toEqual([expect.stringContaining('disk is away')]);
});

it('counts a transaction that is stored while the existing ones are being read', async () => {
  const store = await openStore('sqlite::memory:');
  const add = async (code: string, ...numbers: number[]) => {
    await store.append(numbers.flatMap((number) => blockRecords({ number, txs: { [txIdOf(`${number}a`)]: code } })));
    await refreshAll(store);
  };
  await add('VALID', 1, 2, 3);
  vi.spyOn(store, 'nodes').mockImplementationOnce(async () => {
    await add('MVCC_READ_CONFLICT', 4);
    return store.nodes();
  });
  const [registry, changes, logger] = [new Registry(), new StoreChanges(store, 10), pino({ level: 'silent' })];
  const metrics = new TraceMetrics({ batch: 2, pollMs: 1, settleMs: 0 }, { store, changes, registry, logger });
  onTestFinished(async () => {
    await Promise.all([metrics.close(), changes.close()]);
    await store.close();
  });
  metrics.start();
  await expect
    .poll(async () => (await registry.getSingleMetric('ftl_transactions_total')!.get()).values)
    .toMatchObject([{ labels: { code: 'MVCC_READ_CONFLICT' }, value: 1 }]);
});
