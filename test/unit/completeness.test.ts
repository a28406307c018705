import { expect, onTestFinished, test, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { historyPrinter } from '#app/cli/serving/historyProgress.ts';
import { watchCompleteness } from '#app/cli/serving/watchCompleteness.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { unreadPast } from '#evidence/export/unreadPast.ts';
import type { ServerOptions } from '#server/httpServer.ts';
import { blockRecords, START, txIdOf } from '#store/conformance/exampleRecords.ts';
import { EventReader } from '#test/kit/server/eventStream.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { restsOnUnread } from '#trace/behaviour/unreadBlocks.ts';
import { historyKey, type HistoryMark, type UnreadRange } from '#trace/checkpoints/history.ts';
import { readCompleteness } from '#trace/history/readCompleteness.ts';

const FROM = '2025-05-01T12:00:00.000Z';
const PENDING: UnreadRange = { from: 1, to: 75, after: 0, before: Date.parse(FROM) };

const block = (number: number, at: number, code = 'VALID') =>
  blockRecords({ number, ms: at - START, txs: { [txIdOf(`${number}-`)]: code } });

async function serve(options: Partial<ServerOptions> = {}) {
  const server = await testServer(options, block(100, Date.now() - 60_000));
  onTestFinished(() => server.stop());
  const setUnread = (...unread: UnreadRange[]) => {
    const mark: HistoryMark = { first: 0, last: 100, unread, filled: 25, blocksPerSecond: 0.5, at: Date.now() };
    return server.store.append([], new Map([[historyKey('mychannel', 'peer'), JSON.stringify(mark)]]));
  };
  await setUnread(PENDING);
  const json = async (path: string) => (await (await server.get(path)).json()) as Record<string, unknown>;
  return { ...server, setUnread, json };
}

test('status, headers, errors and metrics report the time from which data is complete, and the verdict stays the same', async () => {
  const server = await serve();
  const { completeness, ...verdict } = await server.json('/api/v1/status');
  expect(completeness).toMatchObject({
    from: FROM,
    unread: [{ channel: 'mychannel', firstBlock: 1, lastBlock: 75 }],
    message: expect.stringContaining('2025-05-01 12:00 UTC. FTL is reading earlier blocks: 25 %, about 3 min left.'),
    translations: { 'zh-CN': expect.stringContaining('25%') },
  });
  expect((await server.get('/api/v1/traces')).headers.get('FTL-Complete-From')).toBe(FROM);
  for (const path of ['blocks/mychannel/7', `traces/${txIdOf('7-')}`]) {
    expect(await server.json(`/api/v1/${path}`)).toMatchObject({ detail: expect.stringContaining('complete from') });
  }
  expect(await (await server.get('/metrics')).text()).toContain('\nftl_history_pending_blocks 75\n');
  await server.setUnread();
  expect(await server.json('/api/v1/status')).toMatchObject({ state: verdict['state'], open: [], ended: [] });
  expect(await readCompleteness(server.store)).toBeNull();
});

test('a limited account learns nothing of other channels, nor the number and time of waiting transactions', async () => {
  const visibility = { organizations: null, channels: ['other'] };
  const server = await serve({ authorize: () => ({ name: 'ann', visibility }) });
  expect((await server.get('/api/v1/traces')).headers.has('FTL-Complete-From')).toBe(false);
  await server.store.append(block(76, PENDING.before));
  await server.store.refresh({ limit: 0 });
  expect((await server.json('/api/v1/status'))['completeness']).toMatchObject({
    from: '2025-05-02T00:00:00.000Z',
    unread: [],
    reading: null,
    summarising: { transactions: null },
  });
});

test('the server stays healthy regardless of how many old transactions wait for their summaries', async () => {
  const server = await serve({ limits: { backlog: 1 } });
  await server.store.append([73, 74, 75].flatMap((number) => block(number, PENDING.before - DAY_MS)));
  expect(await server.json('/healthz')).toMatchObject({ status: 'OK' });
});

test.each([
  ['the backfill', 0],
  ['a further copy', 100],
])('the live feed reports new transactions and omits old transactions from %s', async (_, last) => {
  const server = await serve({ live: { pollMs: 5 } });
  const other: HistoryMark = { first: 0, last, unread: [], filled: 0, at: 0 };
  await server.store.append([], new Map([[historyKey('mychannel', 'other'), JSON.stringify(other)]]));
  const stream = await EventReader.open(`${server.url}/api/v1/live?events=trace`);
  onTestFinished(() => stream.close());
  await server.add(block(75, PENDING.before - DAY_MS));
  await server.add(block(101, Date.now()));
  expect(await stream.next()).toMatchObject({ data: { txId: txIdOf('101-') } });
});

test("the diagnosis reads the backfill's failed transactions only after the backfill has ended", async () => {
  const server = await serve();
  const reader = new IncidentReader(server.store);
  await reader.read();
  const records = vi.spyOn(server.store, 'records');
  await server.add(block(75, PENDING.before - DAY_MS, 'MVCC_READ_CONFLICT'));
  expect((await reader.read()).incidents).toEqual([]);
  expect(records).not.toHaveBeenCalled();
  await server.setUnread();
  await reader.read();
  expect(records).toHaveBeenCalledWith(expect.objectContaining({ txId: txIdOf('75-') }));
});

test('evidence for a period reports only the unread blocks of its own channel and time range', async () => {
  const completeness = await readCompleteness((await serve()).store);
  const lacking = [{}, { from: FROM }, { channel: 'other' }].map(
    (limit) => unreadPast({ kind: 'period', ...limit }, completeness).length,
  );
  expect(lacking).toEqual([1, 0, 0]);
});

test('a pause of a client is not unusual if it spans unread blocks', async () => {
  const completeness = await readCompleteness((await serve()).store);
  const isWithheld = (to: string) =>
    restsOnUnread({ kind: 'return', history: { from: to, to, transactions: 1 } }, completeness);
  expect(['2025-01-01T00:00:00.000Z', FROM].map(isWithheld)).toEqual([true, false]);
});

test('the terminal gets one line for each step of the backfill', async () => {
  const server = await serve();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const stop = watchCompleteness(
    () => server.store,
    historyPrinter((line) => lines.push(line)),
  );
  for (const unread of [[PENDING], [{ ...PENDING, leftOut: 'since' } as const], []]) {
    await server.setUnread(...unread);
    await vi.advanceTimersByTimeAsync(10_000);
  }
  stop();
  expect(lines).toEqual([expect.stringContaining('25 %'), expect.stringContaining('--since'), 'History is complete.']);
});

test("the list of networks reports the time from which each network's figures are complete", async () => {
  const server = await serve();
  await expect
    .poll(async () => server.json('/api/v1/networks?range=all'))
    .toMatchObject({ items: [{ figures: { completeness: { from: FROM } } }] });
});
