import { pino } from 'pino';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { applyRetention } from '#store/applyRetention.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readUsage, seriesOf } from '#trace/checkpoints/usageHistory.ts';
import { TraceRecord } from '#trace/record/record.ts';
import { CONTAINER_KEY_PREFIX } from '../containerContext.ts';
import { environmentOf } from '../environment.ts';
import type { Container, Platform } from '../platform.ts';
import { ContainerSignals, type RecognisedContainer } from './containerSignals.ts';

const NOW = Date.UTC(2026, 0, 1);
const PEER = 'Org1MSP/peer0';
let store: TraceStore;

beforeEach(async () => {
  store = await openStore('sqlite::memory:');
  vi.useFakeTimers({ now: NOW, toFake: ['Date', 'setTimeout', 'clearTimeout'] });
});

afterEach(async () => {
  vi.useRealTimers();
  await store.close();
});

const peer = (fields: Partial<Container> = {}): RecognisedContainer => ({
  id: PEER,
  kind: 'peer',
  container: {
    id: 'a',
    name: 'peer0',
    workload: 'peer0',
    image: 'fabric-peer',
    command: [],
    labels: {},
    variable: () => undefined,
    environment: { peer: [], orderer: [] },
    restarts: 0,
    memoryLimitBytes: 1000,
    run: { startedAt: NOW - 1000, exit: null },
    previousRun: null,
    ...fields,
  },
});

function start(
  containers: readonly RecognisedContainer[],
  usage: Platform['usage'] = () => Promise.resolve(null),
  checkpoints: ReadonlyMap<string, string> = new Map(),
) {
  const signals = new ContainerSignals(
    { kind: 'docker', name: 'test', usage },
    {
      store,
      checkpoints,
      logger: pino({ level: 'silent' }),
      clock: () => Date.now(),
      pipeline: {
        room: () => undefined,
        addRecords: (records, checkpoint) => void store.append(records, checkpoint && new Map([checkpoint])),
      },
    },
  );
  signals.update(containers);
  return signals;
}

const events = async () =>
  (await store.network()).facts.map(({ record }) =>
    `${TraceRecord.parse(record).ftl.container?.event} ${record.ftl.stage ?? ''}`.trim(),
  );
const samples = async () => (await readUsage(store, seriesOf(PEER, 'peer'))).map(({ sample }) => sample.slice(1, 5));
const using = (memoryBytes: number) => () => Promise.resolve({ at: Date.now(), memoryBytes });

test('records a kill once, also after a restart of FTL, and creates no node', async () => {
  const killed = { startedAt: NOW - 9000, exit: { at: NOW - 2000, code: 137, reason: 'out_of_memory' } } as const;
  start([peer({ run: killed })]).stop();
  start([peer({ previousRun: killed })]).stop();
  expect(await events()).toEqual(['started', 'out_of_memory', 'started']);
  expect(await store.nodes()).toEqual([]);
});

test('records the settings among the variables once for each run, and retention keeps them', async () => {
  const environment = environmentOf([
    ['CORE_LEDGER_STATE_MAXRWSETSIZE', '65536'],
    ['CORE_CHAINCODE_SYSTEM__LIFECYCLE', 'enable'],
    ['CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD', '1234'],
    ['CORE_PEER_ID', ''],
    ['ORDERER_GENERAL_LISTENPORT', '7050'],
  ]);
  start([peer({ environment })]).stop();
  start([peer({ environment })]).stop();
  await applyRetention(store, new Date(NOW + 1000).toISOString());
  expect((await store.network()).facts.map(({ record }) => TraceRecord.parse(record).ftl.environment)).toEqual([
    ['chaincode.system._lifecycle=enable', 'ledger.state.maxrwsetsize=65536'],
  ]);
  expect(await store.nodes()).toEqual([]);
});

test('records an exit when a running container disappears', async () => {
  start([peer()]).update([]);
  expect(await events()).toEqual(['started', 'exited']);
});

test('continues a resource pressure and the usage history after a restart of FTL', async () => {
  for (const bytes of [990, 980, 100]) {
    const signals = start([peer()], using(bytes));
    await vi.advanceTimersByTimeAsync(150_000);
    signals.stop();
  }
  expect(await events()).toEqual(['started', 'memory_pressure began', 'memory_pressure ended']);
  expect(await samples()).toHaveLength(30);
});

test('measures throttling relative to elapsed time, while another container does not respond', async () => {
  const hanging = { ...peer({ id: 'b' }), kind: 'couchdb', peer: PEER } as const;
  start([peer(), hanging], ({ id }) => {
    const seconds = (Date.now() - NOW) / 1000;
    return id === 'b'
      ? new Promise(() => {})
      : Promise.resolve({ at: Date.now(), cpuSeconds: seconds / 2, cpuPeriods: seconds, throttledPeriods: seconds });
  });
  await vi.advanceTimersByTimeAsync(40_000);
  expect((await samples()).at(-1)).toEqual([0.5, 10, null, 1000]);
});

test('does not restore samples that retention has deleted', async () => {
  start([peer()], using(100));
  await vi.advanceTimersByTimeAsync(600_000);
  await applyRetention(store, new Date().toISOString());
  await vi.advanceTimersByTimeAsync(15_000);
  expect([await events(), await samples()]).toEqual([[], [[null, null, 100, 1000]]]);
});

test('records a pause once, and its end while FTL was not running', async () => {
  for (const isPaused of [true, true, false, false]) {
    start([peer({ isPaused })], undefined, await store.checkpoints(CONTAINER_KEY_PREFIX)).stop();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(await events()).toEqual(['started', 'paused began', 'paused ended']);
});

test('ends the pause of a container that is removed', async () => {
  start([peer({ isPaused: true })]).update([]);
  expect(await events()).toContain('paused ended');
});
