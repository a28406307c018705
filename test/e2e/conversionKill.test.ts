import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readEverything } from '#store/conformance/readEverything.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

const CHILD = join(import.meta.dirname, 'conversionChild.ts');

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-conversion-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function pragma(path: string, name: string): unknown {
  using db = new DatabaseSync(path, { readOnly: true });
  return db.prepare(`PRAGMA ${name}`).get()?.[name];
}

test.each([
  { commit: '0083a22', format: 1, records: 555 },
  { commit: 'e799323', format: 5, records: 663 },
])('opens a store of $commit intact after SIGKILL in each step of its conversion', async ({ format, records }) => {
  const path = join(folder, `${format}.db`);
  writeFileSync(path, gunzipSync(readFileSync(vectorPath(`stores/sqlite-${format}.db.gz`))));
  // Each run resumes the previous run. The kills hit the schema change, two backfills, and the chunks of summaries.
  const formats = [1, 2, 3, 3].map((fatal) => {
    const { signal, stderr } = spawnSync(process.execPath, [CHILD, path, String(fatal)], { encoding: 'utf8' });
    expect({ signal, stderr }).toEqual({ signal: 'SIGKILL', stderr: '' });
    expect(pragma(path, 'integrity_check')).toBe('ok');
    return pragma(path, 'user_version');
  });
  expect(formats).toEqual([format, 10, 10, 10]);

  const store = await openSqliteStore(path);
  const copy = await openSqliteStore(':memory:');
  expect(await store.info()).toMatchObject({ records, traces: 71 });
  expect((await store.backlog()).transactions).toBeGreaterThan(30);
  await copy.append((await store.exportRecords(null)).records);
  expect(await readEverything(store)).toEqual(await readEverything(copy));
  // Check a lookup that needs the index of keys, which format 1 lacks and the conversion must build.
  const [lost] = (await store.traces({ txId: '5b3da9543b46' })).items;
  const trace = await store.trace({ channel: 'mychannel', txId: lost?.txId ?? '' });
  expect(trace?.conflictingWrites).toMatchObject([{ txId: expect.stringMatching(/^16baba19d6e6/) as string }]);
  await Promise.all([store.close(), copy.close()]);
});
