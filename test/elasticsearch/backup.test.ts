import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ownExporter } from '#evidence/exporter.ts';
import { PASSWORD } from '#server/access/accountsStore.compliance.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { indexUrl } from './clusterAccounts.ts';
import { newPlace } from './freshStore.ts';

test("saves the cluster's accounts and the evidence key, says what needs a snapshot, and restores only what is gone", async () => {
  const { path: cwd, remove } = temporaryFolder();
  onTestFinished(remove);
  const place = newPlace();
  const run = (...args: readonly string[]) => runFtl([...args, '--store', place.url], { cwd, input: PASSWORD });
  const keyFile = join(cwd, 'ftl-data/evidence-key.pem');
  ownExporter(keyFile);
  const key = readFileSync(keyFile, 'utf8');
  expect(await run('user', 'add', 'ann')).toMatchObject({ status: 0 });
  const lacksRecords = expect.stringContaining('The backup lacks what is in Elasticsearch: records');
  expect(await run('store', 'backup', 'backup.db')).toMatchObject({ status: 0, stderr: lacksRecords });

  rmSync(keyFile);
  const kept = await run('store', 'restore', 'backup.db');
  expect(kept).toMatchObject({ status: 0, stderr: lacksRecords });
  expect([kept.stderr, readFileSync(keyFile, 'utf8')]).toEqual([expect.stringContaining('Kept the present'), key]);

  await fetch(indexUrl(place), { method: 'DELETE' });
  const restored = await run('store', 'restore', 'backup.db');
  expect(restored).toMatchObject({ status: 0, stderr: expect.stringContaining('run `ftl user move`') });
  expect(await run('user', 'move')).toMatchObject({ status: 0, stdout: expect.stringContaining('has 1 account.') });
});
