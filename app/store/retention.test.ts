import type { Options } from '#app/config/options.ts';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { dropExpired, startRetention } from './retention.ts';
import { retentionOptions } from './retentionOptions.ts';

it('deletes records that are older than the retention time, even if they arrive later', async () => {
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

const optionsWith = (given: Partial<Options>) =>
  retentionOptions({
    store: 'sqlite::memory:',
    retention: '1h',
    contentsRetention: '',
    sumsRetention: '36500d',
    ...given,
  } as Options);

it.each(['', '36500d'])(
  'keeps deleted transactions in the statistics with the sumsRetention %j',
  async (sumsRetention) => {
    const store = await openStore('sqlite::memory:');
    await store.append(exampleRecords());
    await store.refresh();
    const { states } = await store.statistics({});
    onTestFinished(startRetention(optionsWith({ sumsRetention }), { store, logger: pino({ level: 'silent' }) }));
    await expect.poll(async () => (await store.traces({})).items.length).toBe(0);
    expect((await store.statistics({})).states).toEqual(states);
    await store.close();
  },
);

it('deletes the counts with the records if sumsRetention is no longer than the retention', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await store.append(exampleRecords());
  await store.refresh();
  const logger = pino({ level: 'silent' });
  await dropExpired(optionsWith({ sumsRetention: '' }), { store, logger });
  expect((await store.statistics({})).expired?.transactions).toBeGreaterThan(0);
  await dropExpired(optionsWith({ sumsRetention: '1h' }), { store, logger });
  expect((await store.statistics({})).states).toEqual({});
});

it('refuses sumsRetention with Elasticsearch, or if it is shorter than the retention of records', () => {
  expect(() => optionsWith({ store: 'elasticsearch:http://127.0.0.1:1/ftl' })).toThrow('needs a store in SQLite');
  expect(() => optionsWith({ retention: '2d', sumsRetention: '1d' })).toThrow('shorter than --retention 2d');
});
