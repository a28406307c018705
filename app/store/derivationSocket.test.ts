import { existsSync, linkSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { FTL_VERSION } from '#app/version.ts';
import { CHECKS } from '#diagnosis/checks/checks.ts';
import { IncidentReader, incidentReaderOf } from '#diagnosis/incidents/reading/incidentReader.ts';
import { readIncidents, shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { appendAndRefresh } from '#store/conformance/readEverything.ts';
import { StoreError } from '#store/errors.ts';
import { openStore } from '#store/openStore.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { logRecords } from '#test/unit/assembleRecorded.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { BackfillFilter } from '#trace/history/backfillFilter.ts';
import { startNetwork } from '../runningNetwork.ts';
import { derivationSocketOf, requestDerivation } from './derivationSocket.ts';
import { withStoredReport } from './storedReport.ts';

const RECORDS = logRecords(vectorPath('fabric-incidents/logs/orderer2.log.gz'), 'all');
/** Two times at which the ordering service has no quorum, and one after the end of the log. */
const [EARLY, LATE, END] = [
  '2026-12-25T22:13:40.000000Z',
  '2026-12-25T22:13:42.000000Z',
  '2026-12-25T22:30:00.000000Z',
];

/** A store into which a collector writes the log. Each party has its own connection, as separate processes have. */
async function followedStore() {
  const stack = new AsyncDisposableStack();
  onTestFinished(() => stack.disposeAsync());
  const folder = stack.adopt(temporaryFolder(), ({ remove }) => remove());
  const url = `sqlite:${join(folder.path, 'ftl.db')}`;
  const { options } = loadOptions({ flags: {}, environment: { FTL_STORE: url } });
  const open = async () => stack.adopt(await openStore(url), (store) => store.close());
  const collector = await open();
  const socket = derivationSocketOf(options)!;
  vi.useFakeTimers({ toFake: ['Date'] });
  stack.defer(() => void vi.useRealTimers());
  stack.defer(() => void vi.restoreAllMocks());

  async function collectUntil(time: string): Promise<void> {
    vi.setSystemTime(time);
    await appendAndRefresh(
      collector,
      RECORDS.filter(({ record }) => record['@timestamp'] <= time),
    );
    const heartbeat = JSON.stringify({ since: 0, until: Date.now(), at: Date.now() });
    await collector.append([], new Map([[`${HEARTBEAT_PREFIX}a`, heartbeat]]));
  }

  async function start(serve: boolean) {
    const network = await startNetwork({ name: null, options }, { collect: !serve, serve }, pino({ enabled: false }));
    stack.defer(() => network.stopCollecting().then(() => network.close()));
    return network;
  }

  /** Reads the incidents twice, as some commands do. */
  async function command() {
    const store = withStoredReport(await open(), options);
    const derive = vi.spyOn(incidentReaderOf(store), 'read');
    const report = await shownIncidents(store);
    const hasDerived = derive.mock.calls.length > 0;
    expect(await shownIncidents(store)).toEqual(report);
    return { report, hasDerived };
  }

  /** Listens in the server's place. */
  function listen(onClient: (client: Socket) => void) {
    const server = createServer((client) => onClient(client.on('error', () => {}))).listen(socket);
    stack.defer(() => void server.close());
    return server;
  }

  await collectUntil(EARLY);
  return { socket, collectUntil, start, command, listen, derived: async () => new IncidentReader(await open()).read() };
}

test('a command beside a server derives nothing, and shows what its own derivation would show', async () => {
  const { start, collectUntil, command, derived } = await followedStore();
  const server = await start(true);
  for (const time of [EARLY, LATE, END]) {
    await collectUntil(time);
    // A page has asked too, so the server has a report that it may reuse, and changes that it has not saved yet.
    await readIncidents(server.store);
    const { report, hasDerived } = await command();
    expect(hasDerived).toBe(false);
    expect(report).toMatchObject({ at: time, isLive: true });
    expect(report.incidents).not.toEqual([]);
    expect(report).toEqual(await derived());
  }
});

test('a command does not get a derivation that began before it asked', async () => {
  const { start, collectUntil, command } = await followedStore();
  const { store } = await start(true);
  const [entered, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const nodes = await store.nodes();
  vi.spyOn(store, 'nodes').mockImplementationOnce(() => {
    entered.resolve();
    return gate.promise.then(() => nodes);
  });
  const earlier = readIncidents(store);
  await entered.promise;
  await collectUntil(LATE);
  const asked = vi.spyOn(incidentReaderOf(store), 'readLatest');
  const shown = command();
  await expect.poll(() => asked.mock.calls).not.toEqual([]);
  gate.resolve();
  expect(await earlier).toMatchObject({ at: EARLY });
  expect(await shown).toMatchObject({ hasDerived: false, report: { at: LATE } });
});

type Followed = Awaited<ReturnType<typeof followedStore>>;

test.for<[string, (followed: Followed) => unknown]>([
  ['only ftl collect runs', ({ start }) => start(false)],
  ['the server has stopped', async ({ start }) => (await start(true)).stopCollecting()],
  [
    'the server cannot store its incidents',
    async ({ start }) =>
      vi.spyOn((await start(true)).store, 'saveIncidents').mockRejectedValue(new StoreError('disk_full', 'full')),
  ],
  [
    'the server cannot read the store',
    async ({ start }) => vi.spyOn((await start(true)).store, 'network').mockRejectedValue(new StoreError('io', 'bad')),
  ],
  [
    'a check fails',
    ({ start }) => {
      vi.spyOn(CHECKS, 'overload').mockImplementation(() => {
        throw new TypeError('a defect');
      });
      return start(true);
    },
  ],
  [
    'the server leaves out the transactions of a backfill',
    ({ start }) => {
      vi.spyOn(BackfillFilter.prototype, 'isFiltering', 'get').mockReturnValue(true);
      return start(true);
    },
  ],
])('a command derives the incidents itself if %s', async ([, prepare]) => {
  const followed = await followedStore();
  await prepare(followed);
  const { report, hasDerived } = await followed.command();
  expect(hasDerived).toBe(true);
  expect(report).toMatchObject({ at: EARLY, isLive: true });
  expect(report.incidents).not.toEqual([]);
});

test('a command waits only once for a server that hangs', async () => {
  const { listen, command } = await followedStore();
  const onClient = vi.fn<(client: Socket) => void>();
  listen(onClient);
  expect(await command()).toMatchObject({ hasDerived: true, report: { at: EARLY } });
  expect(onClient).toHaveBeenCalledTimes(1);
});

test('a command refuses the answer of another release, and an answer about an earlier time', async () => {
  const { socket, start, listen, collectUntil, command } = await followedStore();
  const server = await start(true);
  const answer = await requestDerivation(socket);
  await server.stopCollecting();
  let version = FTL_VERSION;
  listen((client) => client.end(`${version}\n${answer}`));
  expect(await command()).toMatchObject({ hasDerived: false });
  version = '0.0.1';
  expect(await command()).toMatchObject({ hasDerived: true });
  version = FTL_VERSION;
  await collectUntil(LATE);
  expect(await command()).toMatchObject({ hasDerived: true, report: { at: LATE } });
});

test('a command describes the end of the records once the collector has stopped, although the server runs', async () => {
  const { start, command } = await followedStore();
  await start(true);
  await command();
  vi.setSystemTime(Date.parse(EARLY) + 60_000);
  expect((await command()).report.isLive).toBe(false);
});

test('a server replaces the socket of a killed server, and removes its own when it stops', async () => {
  const { socket, start, listen, command } = await followedStore();
  const killed = listen(() => {});
  // Closing removes the file, so a second name preserves it.
  linkSync(socket, `${socket}2`);
  killed.close();
  renameSync(`${socket}2`, socket);
  expect(await requestDerivation(socket)).toBeNull();
  const server = await start(true);
  expect(await command()).toMatchObject({ hasDerived: false });
  await server.stopCollecting();
  expect(existsSync(socket)).toBe(false);
});

test('a server starts and keeps an ordinary file that has the name of its socket', async () => {
  const { socket, start, command } = await followedStore();
  writeFileSync(socket, 'notes');
  const server = await start(true);
  expect(await command()).toMatchObject({ hasDerived: true });
  await server.stopCollecting();
  expect(readFileSync(socket, 'utf8')).toBe('notes');
});

test.for(['sqlite::memory:', `sqlite:/${'long/'.repeat(20)}ftl.db`, 'elasticsearch:http://127.0.0.1:9200/ftl'])(
  'the store %s has no socket',
  (store) => expect(derivationSocketOf({ store })).toBeNull(),
);
