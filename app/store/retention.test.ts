import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { startRetention } from './retention.ts';

it('deletes records that are older than the retention time, also those that arrive later', async () => {
  const store = await openStore('sqlite::memory:');
  await store.append(exampleRecords());
  onTestFinished(startRetention({ keepMs: 1, everyMs: 5 }, { store, logger: pino({ level: 'silent' }) }));
  await expect.poll(async () => (await store.traces({})).items.length).toBe(0);
  await store.append(exampleRecords());
  await expect.poll(async () => (await store.find('facade')).length).toBe(0);
  await store.close();
});

it('deletes contents by their own retention time, and keeps the records of their transactions', async () => {
  const store = await openStore('sqlite::memory:');
  const { added } = await store.append(exampleRecords());
  await store.append([storedContents(exampleContents('aa', { Owner: 'Zoe' }))]);
  onTestFinished(startRetention({ keepMs: null, keepContentsMs: 1 }, { store, logger: pino({ level: 'silent' }) }));
  await expect.poll(() => store.hasContents()).toBe(false);
  expect((await store.info()).records).toBe(added);
  await store.close();
});
