import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { sha256Hex } from '#base/sha256.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { cleanIndexFiles } from '#store/ledgerIndex/upkeep.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { emptyIndexFile, foundInFiles, MARKS, placeOfMark } from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { finished, spawnFtl } from '#test/kit/processes/ftlProcess.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

/** Each row has this name, so that no export fits into the buffers of a connection. */
const OWNER = 'bob'.padEnd(1000, '-');
const TRANSFERS = `/api/v1/assets/transfers.csv?chaincode=${CHAINCODE}`;
const EXPORTS = [
  TRANSFERS,
  `/api/v1/assets/holders.csv?chaincode=${CHAINCODE}`,
  `/api/v1/assets/statement.csv?chaincode=${CHAINCODE}&account=${OWNER}`,
  `/api/v1/state.csv?chaincode=${CHAINCODE}`,
];
const [BLOCKS, ITEMS] = [8, 1000];
const TIMEOUT_MS = 300_000;

function largeBlocks() {
  const made = new MadeLedger();
  return Array.from({ length: BLOCKS }, (_, before) => {
    const keys = Array.from({ length: ITEMS }, (_unused, n) => `key${before + 1}x${n};`);
    return made.next({ writes: Object.fromEntries(keys.map((key) => [key, { owner: OWNER }])) });
  }).flat();
}

const blocksOf = (marks: readonly string[]) => [...new Set(marks.map((mark) => placeOfMark(mark)[0]))];

async function setUp({ hasFile = true, inWorker = false }) {
  const data = temporaryFolder();
  const folder = join(data.path, 'ledger', 'store');
  const ledgers = hasFile ? { folder } : {};
  if (hasFile) {
    emptyIndexFile(ledgers);
  }
  const limits = { idleMs: TIMEOUT_MS, longReadMs: 0 };
  // Only a store in a file is read by workers.
  const place = inWorker ? { storeFile: join(data.path, 'ftl.db') } : {};
  const server = await testServer({ ledgers, limits, ...place }, largeBlocks());
  onTestFinished(async () => {
    await server.stop();
    data.remove();
  });
  return {
    server,
    download: async (path: string) => (await server.get(path)).text(),
    /** Resolves when the export has begun, and reads no further. */
    begin: async (path: string) => {
      const request = get(server.url + path, { agent: false });
      onTestFinished(() => void request.destroy());
      const [response] = (await once(request, 'response')) as [IncomingMessage];
      return response;
    },
    /** Runs retention, which leaves only the last block, and returns the blocks that the index's files still have. */
    retain: async () => {
      await applyRetention(server.store, at(BLOCKS * 1000 - 500));
      await cleanIndexFiles(server.store, ledgers, true);
      return blocksOf(foundInFiles(folder, MARKS));
    },
  };
}

it.each([
  { index: 'a file', hasFile: true, inWorker: false },
  { index: 'a file in a worker', hasFile: true, inWorker: true },
  { index: 'a temporary index', hasFile: false, inWorker: false },
])(
  'finishes slow exports from $index with the rows that they began with, although retention runs',
  async (how) => {
    const { server, download, begin, retain } = await setUp(how);
    const expected: string[] = [];
    const running: IncomingMessage[] = [];
    for (const path of EXPORTS) {
      const whole = await download(path);
      expect(new Set(whole.match(MARKS)).size).toBe(BLOCKS * ITEMS);
      expect(whole.length).toBeGreaterThan(BLOCKS * ITEMS * OWNER.length);
      expected.push(sha256Hex(whole));
      running.push(await begin(path));
    }

    await retain();
    expect(blocksOf((await download(TRANSFERS)).match(MARKS) ?? [])).toEqual([BLOCKS]);
    expect(await Promise.all(running.map(async (response) => sha256Hex(await text(response))))).toEqual(expected);
    await expect.poll(retain, { timeout: 30_000 }).toEqual(how.hasFile ? [BLOCKS] : []);
    expect(JSON.stringify(server.log).includes('starting worker threads')).toBe(how.inWorker);
  },
  TIMEOUT_MS,
);

it.each([
  { thread: 'the main thread', inWorker: false },
  { thread: 'a worker', inWorker: true },
])(
  'removes expired values from the disk once the client of an export in $thread has gone',
  async (how) => {
    const { begin, retain } = await setUp(how);
    const response = await begin(TRANSFERS);
    expect(await retain()).toHaveLength(BLOCKS);
    response.destroy();
    await expect.poll(retain, { timeout: 30_000 }).toEqual([BLOCKS]);
  },
  TIMEOUT_MS,
);

it.each(['assets transfers', 'state'])(
  'finishes `ftl %s --csv` for a slow reader although retention runs, and then removes the expired values from the disk',
  async (command) => {
    using data = temporaryFolder();
    const storeFile = join(data.path, 'ftl.db');
    const store = await openSqliteStore(storeFile);
    try {
      await store.append(largeBlocks());
      await store.refresh();
      const folder = dirname(emptyIndexFile({ storeFile }));
      const child = spawnFtl([...command.split(' '), CHAINCODE, '--csv', '--store', `sqlite:${storeFile}`]);
      onTestFinished(() => void child.kill());
      const ended = finished(child);
      await Promise.race([once(child.stdout!, 'data'), ended]);
      child.stdout!.pause();

      await applyRetention(store, at(BLOCKS * 1000 - 500));
      await cleanIndexFiles(store, { storeFile }, true);
      expect(blocksOf(foundInFiles(folder, MARKS))).toHaveLength(BLOCKS);
      child.stdout!.resume();
      const { status, stdout, stderr } = await ended;
      expect({ status, stderr }).toMatchObject({ status: 0 });
      expect(new Set(stdout.match(MARKS)).size).toBe(BLOCKS * ITEMS);
      expect(blocksOf(foundInFiles(folder, MARKS))).toEqual([BLOCKS]);
    } finally {
      await store.close();
    }
  },
  TIMEOUT_MS,
);
