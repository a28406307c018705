import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { pino } from 'pino';
import { expect, onTestFinished } from 'vitest';
import { startService } from '#app/service.ts';
import type { Load } from '#app/threads/loadMeter.ts';
import { Threads } from '#app/threads/threads.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import { HEARTBEAT_PREFIX, readHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { ownLines } from './collectorRig.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

/** A service in this process, whose load the test dictates. Each line of its logs is one transaction. */
export async function startLoadedService(configure: (folder: string) => string, { serve = true } = {}) {
  const folder = temporaryFolder();
  const configFile = join(folder.path, 'ftl.yaml');
  writeFileSync(join(folder.path, 'peer0.log'), '');
  writeFileSync(configFile, `port: 0\npollInterval: 20ms\n${configure(folder.path)}`);
  const workers = new Set<Worker>();
  const watch = (worker: Worker): void => void workers.add(worker.once('exit', () => workers.delete(worker)));
  process.on('worker', watch);
  const log: { msg: string; level: number; err?: object }[] = [];
  const logger = pino({ level: 'info' }, { write: (line: string) => void log.push(JSON.parse(line)) });
  let load: Load = 'moderate';
  const threads = new Threads(logger, () => load);
  const loaded = loadOptions({ flags: {}, environment: {}, configFile });
  const service = await startService(loaded.options, networksOf(loaded), { collect: true, serve, threads }, logger);
  let stopping: Promise<void> | undefined;
  const stop = () => (stopping ??= service.stop());
  onTestFinished(async () => {
    await stop();
    process.off('worker', watch);
    folder.remove();
  });
  let lines = 0;
  const write = (count: number, file = 'peer0.log'): void =>
    appendFileSync(join(folder.path, file), ownLines(lines, (lines += count)));
  const count = (message: string) => log.filter(({ msg }) => msg === message).length;
  return {
    folder: folder.path,
    service,
    workers,
    log,
    count,
    write,
    stop,
    threads,
    setLoad: (to: Load) => void (load = to),
    lines: () => lines,
    get: (path: string) => fetch(`${service.server?.url}${path}`),
    heartbeats: async () =>
      readHeartbeats((await service.networks()[0]!.network!.store.checkpoints(HEARTBEAT_PREFIX)).values()),
    summarised: async () =>
      Promise.all(service.networks().map(async ({ network }) => (await network!.store.info()).traces)),
    /** Writes continuously, so that lines are in flight while the work moves to the threads. */
    async moveOut(expected: number) {
      load = 'high';
      await expect.poll(() => (write(20), workers.size)).toBe(expected);
      load = 'moderate';
      const writing = setInterval(() => write(5), 100);
      await threads.balance().finally(() => clearInterval(writing));
    },
  };
}
