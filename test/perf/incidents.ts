/**
 * What incidents cost beside a collector: `node test/perf/incidents.ts [--seconds 30] [--rate 300]`.
 *
 * Transactions of five nodes arrive in a store in real time, while the incidents are read every second, as for alerts. The CPU time of
 * reading the incidents is compared with the CPU time of storing and summarising the same transactions.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { BLOCKS_PER, storeRecords, TXS_PER_BLOCK } from './storeRecords.ts';

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '30' },
    rate: { type: 'string', default: '300' },
  },
});
const [seconds, rate] = [Number(values.seconds), Number(values.rate)];
const RECORDS_PER_TRANSACTION = 1_000_000 / (BLOCKS_PER(1_000_000) * TXS_PER_BLOCK);

async function cpuOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

const folder = mkdtempSync(join(tmpdir(), 'ftl-incidents-'));
const store = await openSqliteStore(join(folder, 'ftl.db'));
try {
  const all = storeRecords(Infinity);
  const since = Date.now();
  const cpu = { storing: 0, incidents: 0 };
  for (let second = 0; second < seconds; second++) {
    const now = Date.now();
    const records = Array.from(
      { length: Math.round(rate * RECORDS_PER_TRANSACTION) },
      () => all.next().value as StoredRecord,
    );
    cpu.storing += await cpuOf(async () => {
      await store.append(records, new Map([[`${HEARTBEAT_PREFIX}benchmark`, JSON.stringify({ since, until: now })]]));
      while ((await store.refresh()).remaining > 0) {}
    });
    cpu.incidents += await cpuOf(() => readIncidents(store));
    await sleep(Math.max(0, now + 1000 - Date.now()));
  }
  const each = (us: number) => `${(us / (seconds * rate)).toFixed(1)} µs a transaction`;
  console.log(`storing and summarising  ${each(cpu.storing)}`);
  console.log(
    `incidents                ${each(cpu.incidents)}, ${((100 * cpu.incidents) / cpu.storing).toFixed(1)} % more`,
  );
} finally {
  await store.close();
  rmSync(folder, { recursive: true, force: true });
}
