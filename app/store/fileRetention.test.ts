import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { startNetwork } from '#app/runningNetwork.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { startFileRetention } from './fileRetention.ts';

const logger = pino({ level: 'silent' });
const letterAt = (time: number) => `${JSON.stringify({ time: new Date(time), line: 'salary=5137' })}\n`;

function folderWithLetters(...times: readonly number[]) {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const deadLetters = join(folder.path, 'dead-letters.ndjson');
  writeFileSync(deadLetters, times.map(letterAt).join(''));
  return { folder: folder.path, deadLetters, letters: () => readFileSync(deadLetters, 'utf8') };
}

test('a network with a retention deletes its older dead letters, even if it does not collect', async () => {
  const recent = Date.now() - DAY_MS;
  const { folder, letters } = folderWithLetters(Date.now() - 31 * DAY_MS, recent);
  const flags = { store: `sqlite:${join(folder, 'ftl.db')}`, retention: '30d' };
  const { options } = loadOptions({ flags, environment: {}, configFile: '' });
  const network = await startNetwork({ name: null, options }, { collect: false, serve: false }, logger);
  onTestFinished(() => network.stopCollecting().then(() => network.close()));
  await expect.poll(letters).toBe(letterAt(recent));
});

test('a process without a retention deletes its dead letters and raw lines when another one deletes records', async () => {
  const cut = '2040-01-01T00:00:00.000Z';
  const { folder, deadLetters, letters } = folderWithLetters(1000, Date.parse(cut));
  const lines = join(folder, 'elasticsearch.lines');
  writeFileSync(lines, '');
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await store.append(exampleRecords());
  let reads = 0;
  const watched = { checkpoints: (prefix?: string) => store.checkpoints(prefix).finally(() => reads++) };
  const linesDeletedBefore: unknown[] = [];
  const incidents = { keep: async (time?: string) => void linesDeletedBefore.push(time) };
  onTestFinished(
    startFileRetention({ deadLetters, lines, keepMs: null, everyMs: 5 }, { store: watched, incidents, logger }),
  );
  await expect.poll(() => reads).toBeGreaterThan(1);
  expect([letters(), linesDeletedBefore]).toEqual([letterAt(1000) + letterAt(Date.parse(cut)), []]);
  await applyRetention(store, cut);
  await expect.poll(() => linesDeletedBefore).toEqual([cut]);
  expect(letters()).toBe(letterAt(Date.parse(cut)));
});
