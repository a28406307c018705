import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { startLoadedService as start } from '#test/kit/collector/loadedService.ts';

const single = (folder: string) => `store: sqlite:${folder}/ftl.db\nlogs: ${folder}/*.log\n`;

async function metric(ftl: Awaited<ReturnType<typeof start>>, name: string): Promise<number> {
  const text = await (await ftl.get('/metrics')).text();
  return Number(new RegExp(`^${name} (.+)$`, 'm').exec(text)?.[1]);
}

it('moves the work into two threads and back without losing or repeating a line, and keeps its counters', async () => {
  const ftl = await start((folder) => `${single(folder)}from: end\n`);
  // The collector skips what is written before it has found the end of the log. Its first heartbeat follows that.
  await expect.poll(ftl.heartbeats).toHaveLength(1);
  await expect.poll(() => metric(ftl, 'ftl_collector_batches_total')).toBeGreaterThan(0);
  expect(ftl.workers.size).toBe(0);
  await ftl.moveOut(2);
  ftl.write(300, 'peer1.log');
  await expect.poll(ftl.summarised).toEqual([ftl.lines()]);
  expect(await metric(ftl, 'ftl_collector_lines_total')).toBe(ftl.lines());

  ftl.write(300);
  ftl.setLoad('low');
  await expect.poll(() => ftl.workers.size).toBe(0);
  ftl.write(300);
  await expect.poll(ftl.summarised).toEqual([ftl.lines()]);
  expect(await metric(ftl, 'ftl_collector_records_total')).toBe(ftl.lines());
  expect(await metric(ftl, 'ftl_collector_records_known_total')).toBe(0);
  expect(ftl.log.filter(({ level }) => level >= 40)).toEqual([]);
});

it('reports a store that is deleted under the threads, and reads the logs again into its replacement', async () => {
  const ftl = await start(single);
  await ftl.moveOut(2);
  const file = join(ftl.folder, 'ftl.db');
  rmSync(file);
  ftl.write(10);
  await expect.poll(async () => (await ftl.get('/healthz')).status).toBe(503);
  await expect
    .poll(() => ftl.log.find(({ msg }) => msg === 'failed to write batch, retrying')?.err)
    .toMatchObject({ type: 'StoreError', code: 'gone' });
  writeFileSync(file, '');
  await expect.poll(() => ftl.summarised().catch(() => null)).toEqual([ftl.lines()]);
  await expect.poll(async () => (await ftl.get('/healthz')).status).toBe(200);
  expect(ftl.workers.size).toBe(2);
});

it('continues in the main thread when a thread dies, and starts no new one', async () => {
  const ftl = await start(single);
  await ftl.moveOut(2);
  ftl.write(2000);
  await [...ftl.workers].at(-1)!.terminate();
  ftl.setLoad('high');
  ftl.write(100);
  await expect.poll(ftl.summarised).toEqual([ftl.lines()]);
  await ftl.threads.balance();
  expect([ftl.workers.size, ftl.count('worker thread failed, continuing in the main thread')]).toEqual([0, 1]);
});

it('shares two threads among the busy networks, and stores what they have read before it stops', async () => {
  const ftl = await start((folder) => {
    const network = (name: string) => `  ${name}: { logs: ${folder}/peer0.log }\n`;
    return `store: sqlite:${folder}/ftl.db\nnetworks:\n${['a', 'b', 'c'].map(network).join('')}`;
  });
  await ftl.moveOut(2);
  ftl.write(100);
  await expect.poll(() => metric(ftl, 'ftl_collector_lines_total{network="b"}')).toBe(ftl.lines());
  await ftl.stop();
  expect(ftl.workers.size).toBe(0);
  const store = await openStore(`sqlite:${ftl.folder}/networks/b/ftl.db`, { mustExist: true });
  const { records } = await store.info();
  await store.close();
  expect(records).toBe(ftl.lines());
});

it('starts only the summary thread for a collector without a server', async () => {
  const ftl = await start(single, { serve: false });
  await ftl.moveOut(1);
  await expect.poll(ftl.summarised).toEqual([ftl.lines()]);
  expect(ftl.workers.size).toBe(1);
});

it('starts no thread for a store in memory', async () => {
  const ftl = await start(
    (folder) => `store: 'sqlite::memory:'\nlogs: ${folder}/*.log\ndeadLetters: ${folder}/dead\n`,
    {
      serve: false,
    },
  );
  ftl.setLoad('high');
  ftl.write(100);
  await expect.poll(ftl.summarised).toEqual([100]);
  await ftl.threads.balance();
  expect(ftl.workers.size).toBe(0);
});
