import { hash } from 'node:crypto';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished } from 'vitest';
import { askStore } from '#app/cli/store/refreshedStore.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import { startService } from '#app/service.ts';
import { Threads } from '#app/threads/threads.ts';
import { Round } from '#base/round.ts';
import { ROUND_MS, TICK_MS } from '#base/ticks.ts';
import { startCollector } from '#collector/collector.ts';
import { importAll } from '#collector/importAll.ts';
import { allTraces } from '#store/allTraces.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { ownLine } from '#test/kit/collector/collectorRig.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const logger = pino({ level: 'silent' });
/** With this rhythm, only a request causes a round during a test. */
const NEVER_MS = 1_000_000_000;
const txIdOf = (seq: number): string => hash('sha256', String(seq));
const summariesOf = async (store: TraceStore) => (await Array.fromAsync(allTraces(store, {}))).flat();

function followedFolder() {
  const stack = new AsyncDisposableStack();
  onTestFinished(() => stack.disposeAsync());
  const { path } = stack.use(temporaryFolder());
  const log = join(path, 'peer0.log');
  writeFileSync(log, '');
  const environment = { FTL_STORE: `sqlite:${path}/ftl.db`, FTL_LOGS: log, FTL_PORT: '0' };
  return {
    options: loadOptions({ flags: {}, environment }).options,
    write: (seq: number) => appendFileSync(log, ownLine(seq)),
    async start(roles: { collect: boolean; serve: boolean }, more: Record<string, string> = {}) {
      const loaded = loadOptions({ flags: {}, environment: { ...environment, ...more } });
      let load: 'moderate' | 'high' = 'moderate';
      const threads = new Threads(logger, () => load);
      const service = await startService(loaded.options, networksOf(loaded), { ...roles, threads }, logger);
      stack.defer(() => service.stop());
      const network = service.networks()[0]!.network!;
      const get = (address: string) => fetch(`${service.server?.url}${address}`);
      return {
        get,
        stop: () => service.stop(),
        round: network.serverOptions().round as Round,
        statusOf: async (seq: number) => (await get(`/api/v1/traces/${txIdOf(seq)}`)).status,
        async moveToThreads(write: () => void) {
          load = 'high';
          await expect.poll(() => (write(), network.collector!.isMovable)).toBe(false);
          await threads.balance();
        },
      };
    },
  };
}

/** An `ftl start` whose rounds happen only if somebody asks. */
async function askedOnly() {
  const folder = followedFolder();
  const ftl = await folder.start({ collect: true, serve: true });
  await expect.poll(() => ftl.round.everyMs).toBe(ROUND_MS);
  ftl.round.everyMs = NEVER_MS;
  folder.write(0);
  await expect.poll(() => ftl.statusOf(0)).toBe(200);
  return { ...folder, ftl };
}

it.for([
  { serve: false, more: {}, everyMs: TICK_MS },
  { serve: true, more: { FTL_STORE: 'sqlite::memory:' }, everyMs: TICK_MS },
  { serve: true, more: { FTL_POLL_INTERVAL: '500ms' }, everyMs: 500 },
  { serve: true, more: { FTL_POLL_INTERVAL: '1h' }, everyMs: ROUND_MS },
])('has a round every $everyMs ms with serve $serve and $more', async ({ serve, more, everyMs }) => {
  const { round } = await followedFolder().start({ collect: true, serve }, more);
  await expect.poll(() => round.everyMs).toBe(everyMs);
});

it('reads, writes and summarises for a search', async () => {
  const { ftl, write } = await askedOnly();
  write(1);
  await expect.poll(async () => (await ftl.get('/api/v1/traces')).text()).toContain(txIdOf(1));
});

it('has a round for a command that reads the file of the store', async () => {
  const { options, write } = await askedOnly();
  write(1);
  await expect.poll(() => askStore(options, (store) => store.find(txIdOf(1)))).toHaveLength(1);
});

it('has a last round when it stops', async () => {
  const { ftl, options, write } = await askedOnly();
  write(1);
  await ftl.stop();
  expect(await askStore(options, (store) => store.find(txIdOf(1)))).toHaveLength(1);
});

it('has a round for another server on the same file', async () => {
  const folder = await askedOnly();
  const other = await folder.start({ collect: false, serve: true });
  folder.write(1);
  await expect.poll(() => other.statusOf(1)).toBe(200);
});

it('has rounds for a page that only listens to the live feed', async () => {
  const { ftl, write } = await askedOnly();
  const { body } = await ftl.get('/api/v1/live');
  let received = '';
  for await (const text of body!.pipeThrough(new TextDecoderStream())) {
    if (received === '') {
      write(1);
    }
    received += text;
    if (received.includes(txIdOf(1))) {
      break;
    }
  }
  expect(received).toContain(txIdOf(1));
});

it('passes a request on to a collector in a worker thread', async () => {
  const { ftl, write } = await askedOnly();
  let seq = 1;
  await ftl.moveToThreads(() => (write(seq++), void ftl.round.request()));
  for (const fresh of [seq, seq + 1]) {
    write(fresh);
    await expect.poll(async () => (await ftl.get('/api/v1/traces')).text()).toContain(txIdOf(fresh));
  }
});

it('gives the same summaries as an import, wherever the rounds divide the logs', async () => {
  await using stack = new AsyncDisposableStack();
  const recorded = vectorPath('fabric-incidents/logs');
  const folder = join(stack.use(temporaryFolder()).path, 'logs');
  mkdirSync(folder);
  const logs = readdirSync(recorded).map((name) => ({
    path: join(folder, name.replace(/\.gz$/, '')),
    bytes: gunzipSync(readFileSync(join(recorded, name))),
  }));
  logs.forEach(({ path }) => writeFileSync(path, ''));
  const open = async () => stack.adopt(await openStore('sqlite::memory:'), (store) => store.close());
  const [followed, imported] = [await open(), await open()];
  const modules = { store: followed, round: new Round(NEVER_MS), registry: new Registry(), logger };
  const collector = await startCollector({ logs: [folder] }, modules);
  stack.defer(() => collector.stop());
  const parts = 7;
  for (let part = 0; part < parts; part++) {
    for (const { path, bytes } of logs) {
      const size = Math.ceil(bytes.length / parts);
      appendFileSync(path, bytes.subarray(part * size, (part + 1) * size));
    }
    modules.round.begin();
    await modules.round.request({ patienceMs: 60_000 });
  }
  await collector.untilCaughtUp();
  await importAll({ paths: [folder] }, { store: imported, registry: new Registry(), logger });
  // The read position decides some states, and only a collector has one.
  await imported.append([], await followed.checkpoints('read:'));
  await Promise.all([followed.refresh(), imported.refresh()]);
  const expected = await summariesOf(imported);
  expect(expected.length).toBeGreaterThan(100);
  expect(await summariesOf(followed)).toEqual(expected);
});
