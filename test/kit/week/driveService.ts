import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as realPause } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import pino from 'pino';
import { loadOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import { startService } from '#app/service.ts';
import { Threads } from '#app/threads/threads.ts';
import { HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { CHANNEL } from '../trace/exampleNetwork.ts';
import { GeneratedLogs } from './generatedLogs.ts';
import { PageVisits } from './pageVisits.ts';
import { startSurroundings } from './surroundings.ts';

export interface Drive {
  readonly hours: number;
  /** The hours between two measurements. */
  readonly every: number;
  /** Transactions per second. */
  readonly rate: number;
  /** The minutes by which the clock jumps. */
  readonly step: number;
  /** The minutes between two faults, as a multiple of `step`. */
  readonly faultEvery: number;
  readonly retention: string;
}

/** The live heap, and the totals so far. */
export type Measurement = Readonly<
  Record<
    | 'hours'
    | 'heapMb'
    | 'written'
    | 'stored'
    | 'clients'
    | 'faults'
    | 'incidents'
    | 'requests'
    | 'liveBytes'
    | 'scrapes'
    | 'alerts',
    number
  >
>;

const TICK_MS = 500;

/** Runs the service of `ftl start` on generated logs. @param advance comes from `installProcessClock` */
export async function* driveService(drive: Drive, advance: (ms: number) => void): AsyncGenerator<Measurement> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ftl-week-'));
  using surroundings = await startSurroundings(folder.path);
  const logs = new GeneratedLogs(folder.path, drive.rate);
  const service = await start(folder.path, { ...surroundings.options, retention: drive.retention });
  const { store } = service.networks()[0]!.network!;
  const pages = new PageVisits(service.server!.url);
  const tickUntil = async (isDone: () => Promise<boolean> | boolean) => {
    while (!(await isDone())) {
      advance(TICK_MS);
      await realPause(2);
    }
  };
  const isSummarised = async () =>
    Boolean((await store.trace({ channel: CHANNEL, txId: logs.lastTxId }))?.block) &&
    (await store.backlog()).transactions === 0;
  const isFollowing = async () =>
    joinHeartbeats((await store.checkpoints(HEARTBEAT_PREFIX)).values(), Date.now()) !== null;
  try {
    const began = Date.now();
    for (let minutes = drive.step; minutes <= drive.hours * 60; minutes += drive.step) {
      const to = began + minutes * MINUTE_MS;
      const hasFault = minutes % drive.faultEvery === 0;
      logs.write(to - drive.step * MINUTE_MS, to, hasFault);
      const [heartbeats, { alerts }] = [surroundings.heartbeats(), surroundings.counts];
      advance(Math.max(0, to - Date.now()));
      await tickUntil(isSummarised);
      await tickUntil(isFollowing);
      // The next jump of the clock must not come before FTL has looked for alerts, which its heartbeat proves.
      await tickUntil(() => surroundings.heartbeats() > heartbeats);
      // A jump looks like a suspension, after which FTL catches up before it sends an alert.
      const lookedAt = Date.now();
      await tickUntil(() => !hasFault || surroundings.counts.alerts > alerts || Date.now() > lookedAt + MINUTE_MS);
      await pages.visit(logs.lastTxId);
      const hours = (to - began) / HOUR_MS;
      if (hours % drive.every === 0) {
        const incidents = (await readIncidents(store)).incidents.length;
        const stored = await store.countTraces({}, logs.transactions + 1);
        const { transactions: written, clients, faults } = logs;
        const { requests, liveBytes } = pages;
        yield {
          hours,
          heapMb: liveHeapMb(),
          written,
          stored,
          clients,
          faults,
          incidents,
          requests,
          liveBytes,
          ...surroundings.counts,
        };
      }
    }
  } finally {
    let hasStopped = false;
    await Promise.all([service.stop().finally(() => (hasStopped = true)), tickUntil(() => hasStopped)]);
  }
}

function start(folder: string, options: object) {
  const configFile = join(folder, 'ftl.yaml');
  writeFileSync(
    configFile,
    JSON.stringify({ port: 0, store: `sqlite:${folder}/ftl.db`, logs: `${folder}/*.log`, ...options }),
  );
  const loaded = loadOptions({ flags: {}, environment: {}, configFile });
  // Each jump of the clock causes a warning about the missed heartbeats.
  const logger = pino({ level: 'error' }, process.stderr);
  // A worker would have its own clock and its own heap.
  const threads = new Threads(logger, () => 'low');
  return startService(loaded.options, networksOf(loaded), { collect: true, serve: true, threads }, logger);
}

function liveHeapMb(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc(); gc()');
  return Math.round(process.memoryUsage().heapUsed / 1e5) / 10;
}
