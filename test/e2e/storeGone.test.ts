import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Health } from '#server/health/schemas.ts';
import { TraceList } from '#server/traces/schemas.ts';
import { type ServingFtl, spawnServing } from '../kit/processes/servingFtl.ts';

const LOGS = join(import.meta.dirname, '../../localnet/recording/logs');

const packed = readdirSync(LOGS).find((name) => name.startsWith('peer0.org1')) as string;
const lines = gunzipSync(readFileSync(join(LOGS, packed)))
  .toString('utf8')
  .split('\n');

const folder = mkdtempSync(join(tmpdir(), 'ftl-store-gone-'));
const store = join(folder, 'ftl.db');
const log = join(folder, 'logs', 'peer0.org1.log');
let ftl: ServingFtl;

beforeAll(() => {
  mkdirSync(join(folder, 'logs'));
  // Write all but the last 200 lines, which are appended later.
  writeFileSync(log, lines.slice(0, -200).join('\n'));
  ftl = spawnServing(['start', '--logs', log, '--store', `sqlite:${store}`]);
});
afterAll(async () => {
  await ftl.end();
  rmSync(folder, { recursive: true, force: true });
});

async function ask(path: string): Promise<unknown> {
  return (await fetch((await ftl.url) + path)).json();
}

/** Returns the reason why FTL is unhealthy, or undefined while it is healthy. */
async function trouble(): Promise<string | undefined> {
  return Health.parse(await ask('/healthz')).failed_checks?.[0]?.reason;
}

const traces = async (): Promise<readonly string[]> =>
  TraceList.parse(await ask('/api/v1/traces?limit=1000'))
    .items.map(({ txId }) => txId)
    .toSorted();

/** Resolves when the list is not empty and has not grown between two polls. */
async function allTraces(): Promise<readonly string[]> {
  for (let before: readonly string[] = []; ; ) {
    const now = await traces();
    if (now.length > 0 && now.length === before.length) {
      return now;
    }
    before = now;
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

describe('a store that goes away while FTL runs', () => {
  it('reports a deleted store and reads the logs again into its replacement', async () => {
    const before = await allTraces();
    for (const end of ['', '-wal', '-shm']) {
      rmSync(store + end, { force: true });
    }
    await expect.poll(trouble).toBe('the file of the store was deleted or replaced');
    expect((await fetch(`${await ftl.url}/api/v1/traces`)).status).toBe(503);
    appendFileSync(log, `\n${lines.slice(-200).join('\n')}`);
    writeFileSync(store, '');
    await expect.poll(trouble).toBeUndefined();
    await expect.poll(traces).toEqual(expect.arrayContaining([...before]));
  });
});
