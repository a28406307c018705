import { expect, onTestFinished, test, vi } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { isoOf } from '../../signals/time.ts';
import { blockRecords, P1, peer, record, START, txIdOf } from '#store/conformance/exampleRecords.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { Horizon } from './horizon.ts';
import { IncidentReader } from './incidentReader.ts';
import { NearbyBlocks } from './nearbyBlocks.ts';
import { Successes } from './successes.ts';
import { TroubledTransactions } from './troubledTransactions.ts';

const CRASH = record({
  node: P1,
  sender: peer(P1),
  ms: 5000,
  point: 'node.event',
  event: 'panic',
  stage: 'began',
  error: 'nil map',
});
const blockOf = (number: number, code = 'VALID') => blockRecords({ number, txs: { [txIdOf(`${number}a`)]: code } });

async function setUp(records = blockOf(1)) {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const clock = { now: START + MINUTE_MS };
  const add = async (more: typeof records, isLive = false) => {
    const heartbeat = JSON.stringify({ since: START, until: clock.now });
    await store.append(more, new Map(isLive ? [[HEARTBEAT_PREFIX, heartbeat]] : []));
    await refreshAll(store);
  };
  await add(records);
  return { store, clock, add, reader: new IncidentReader(store, () => clock.now) };
}

test('reports no time for an empty store', async () => {
  const { reader } = await setUp([]);
  expect(await reader.read()).toMatchObject({ at: null, isLive: false, incidents: [] });
});

test('reuses a report until the store changes, and stores an incident before it returns it', async () => {
  const { store, reader, add } = await setUp();
  const [first, concurrent] = await Promise.all([reader.read(), reader.read()]);
  expect(concurrent).toBe(first);
  expect(await reader.read()).toBe(first);
  await add([CRASH]);
  const { at, incidents } = await reader.read();
  expect([at, incidents.length]).toEqual([isoOf(START + 5000), 1]);
  expect([...(await store.incidentVersions()).keys()]).toEqual([incidents[0]!.id]);
});

test.for([
  [10, 500],
  // Longer pauses end 2 ms before the last round within them, which begins every 2 s.
  [50, 1948],
  [100, 3898],
] as const)('reuses a live report that took %i ms for %i ms', async ([costMs, pauseMs]) => {
  const { store, reader, add, clock } = await setUp();
  await add([], true);
  vi.spyOn(store, 'incidentStamp').mockImplementationOnce(() => Promise.resolve(`${(clock.now += costMs)}`));
  const first = await reader.read();
  clock.now += pauseMs - 1;
  await add([], true);
  expect(await reader.read()).toBe(first);
  clock.now++;
  expect(await reader.read()).toMatchObject({ at: isoOf(clock.now - 1), isLive: true });
});

test.for([
  ['only time passes', () => [], 0],
  ['a new block arrives', (ms: number) => blockRecords({ number: 3, ms, txs: { [txIdOf('3a')]: 'VALID' } }), 0],
  ['an old block arrives late', () => blockRecords({ number: 2, ms: 2000, txs: {} }), 1],
  ['a transaction fails', (ms: number) => blockRecords({ number: 3, ms, txs: { [txIdOf('3a')]: 'BAD_RWSET' } }), 1],
  ['a fact arrives', () => [CRASH], 1],
] as const)('in a lull, derives everything again only if needed when %s', async ([, recordsAt, count]) => {
  const { reader, add, clock } = await setUp();
  clock.now = START + 20 * MINUTE_MS;
  await add([], true);
  await reader.read();
  using look = vi.spyOn(Horizon.prototype, 'look');
  clock.now += 2000;
  await add(recordsAt(clock.now - START - 1000), true);
  expect(await reader.read()).toMatchObject({ at: isoOf(clock.now), isLive: true });
  expect(look).toHaveBeenCalledTimes(count);
});

test('follows new transactions and blocks without loading the store again', async () => {
  const { store, reader, add } = await setUp();
  await reader.read();
  using load = vi.spyOn(TroubledTransactions.prototype, 'load');
  using look = vi.spyOn(Horizon.prototype, 'look');
  using noteChange = vi.spyOn(Horizon.prototype, 'noteChange');
  using successes = vi.spyOn(Successes.prototype, 'update');
  using blocks = vi.spyOn(NearbyBlocks.prototype, 'read');
  const certificates = vi.spyOn(store, 'certificates');
  await add([...blockOf(2, 'BAD_RWSET'), CRASH]);
  await reader.read();
  expect([load, certificates, successes].map(({ mock }) => mock.calls.length)).toEqual([0, 0, 1]);
  expect(noteChange).toHaveBeenCalledWith(START + 2000);
  expect(blocks.mock.calls[0]![1]).toEqual([START + 5000]);
  expect(look.mock.settledResults[0]!.value).toMatchObject({
    evidence: { isBehind: false, transactions: [{ at: START + 2000 }] },
  });
  expect(blocks.mock.settledResults[0]!.value).toEqual(
    new Map([['mychannel', [expect.anything(), expect.anything()]]]),
  );
});

test.for([
  [-1, 1],
  [0, 0],
  [200_000, 0],
  [200_001, 1],
] as const)('after the revision moves by %i, reloads %i times', async ([step, count]) => {
  const { store, reader } = await setUp();
  await reader.read();
  const revision = await store.revision();
  vi.spyOn(store, 'revision').mockResolvedValue(revision + step);
  using load = vi.spyOn(TroubledTransactions.prototype, 'load');
  using clear = vi.spyOn(Successes.prototype, 'clear');
  await reader.read();
  expect([load, clear].map(({ mock }) => mock.calls.length)).toEqual([count, count]);
});

test('loads the store again after a failure', async () => {
  const { store, reader } = await setUp();
  vi.spyOn(store, 'nodes').mockRejectedValueOnce(new Error('away'));
  await expect(reader.read()).rejects.toThrow('away');
  using load = vi.spyOn(TroubledTransactions.prototype, 'load');
  await reader.read();
  expect(load).toHaveBeenCalledOnce();
});

test('forgets transactions and blocks only when the oldest transaction is gone', async () => {
  const { store, reader } = await setUp([...blockOf(1), ...blockOf(2)]);
  await reader.read();
  using transactions = vi.spyOn(TroubledTransactions.prototype, 'dropBefore');
  using blocks = vi.spyOn(NearbyBlocks.prototype, 'dropBefore');
  await reader.read();
  const latest = await store.traces({ limit: 1 });
  vi.spyOn(store, 'traces').mockResolvedValueOnce(latest);
  await reader.read();
  expect([...transactions.mock.calls, ...blocks.mock.calls]).toEqual([[START + 2000], [START + 2000]]);
});

test('asks the store at most four rounds of questions', async () => {
  const { reader } = await setUp();
  using ask = vi.spyOn(Successes.prototype, 'ask').mockResolvedValue(true);
  await reader.read();
  expect(ask).toHaveBeenCalledTimes(4);
});
