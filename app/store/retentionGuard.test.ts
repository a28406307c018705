import { pino } from 'pino';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { announcedDeletions } from '#trace/checkpoints/retentionWaits.ts';
import { english } from '#trace/texts/render.ts';
import { dropExpired } from './retention.ts';
import { guardRetention } from './retentionGuard.ts';
import { retentionOptions } from './retentionOptions.ts';

let store: TraceStore;
let warnings: string[];
const logger = pino({ level: 'warn' }, { write: (line: string) => void warnings.push(JSON.parse(line).msg) });

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2030-01-01T12:00:00Z') });
  warnings = [];
  store = await openStore('sqlite::memory:');
});
afterEach(async () => {
  vi.useRealTimers();
  await store.close();
});

async function fill(): Promise<number> {
  await store.append(exampleRecords());
  await store.refresh();
  return traces();
}

const traces = () => store.countTraces({}, 1000);
const announced = async () => (await announcedDeletions(store)).map(english);

/** Starts a process. Returns a function that runs its retention some minutes later. */
function start(flags: object, hasEarlierStores = false) {
  const { options } = loadOptions({ flags, environment: {}, configFile: '' });
  const rules = retentionOptions(options);
  const mayDelete = guardRetention(options, store, logger, hasEarlierStores);
  return async (minutes = 0) => {
    vi.setSystemTime(Date.now() + minutes * 60_000);
    if (await mayDelete()) {
      await dropExpired(rules, { store, logger });
    }
  };
}

it('warns once about the data that a retention of 6m will delete, and deletes it after an hour', async () => {
  const all = await fill();
  const after = start({ retention: '6m' });
  await after(0);
  await after(59);
  expect(await traces()).toBe(all);
  expect(warnings).toEqual([
    expect.stringContaining(`${all} of ${all} transactions are older. After 2030-01-01 13:00 UTC`),
  ]);
  expect(await announced()).toEqual(warnings);
  await after(1);
  expect([await traces(), await announced()]).toEqual([0, []]);
});

it.each(['0d', '0s', '0m', '0 days'])('waits before a retention of %s deletes everything', async (retention) => {
  const all = await fill();
  const after = start({ retention });
  await after(0);
  expect([await traces(), await announced()]).toEqual([all, warnings]);
  expect(warnings).toEqual([expect.stringMatching(/^retention is 0, which keeps nothing. After 2030-01-01 13:00/)]);
  await after(60);
  expect(await traces()).toBe(0);
});

it.each(['6min', '360s', '01s'])('deletes at once with %s', async (retention) => {
  await fill();
  await start({ retention })();
  expect([await traces(), warnings]).toEqual([0, []]);
});

it('keeps the deadline of the one-hour delay across a restart, and does not delay again for the same value', async () => {
  const all = await fill();
  await start({ retention: '6m' })();
  const after = start({ retention: '6m' });
  await after(40);
  expect([await traces(), warnings[1]]).toEqual([all, warnings[0]]);
  await after(20);
  expect(await traces()).toBe(0);
  await fill();
  await start({ retention: '6m' })(600);
  expect(await traces()).toBe(0);
});

it('restarts the one-hour delay if FTL was not running when it ended', async () => {
  const all = await fill();
  await start({ retention: '6m' })();
  await start({ retention: '6m' })(120);
  expect([await traces(), await announced()]).toEqual([all, [expect.stringContaining('15:00 UTC')]]);
});

it.each(['600mo', '99999y', ''])('withdraws the warning after a restart with the retention %j', async (retention) => {
  const all = await fill();
  await start({ retention: '6m' })();
  await start({ retention })(1);
  expect([await traces(), await announced()]).toEqual([all, []]);
});

it('deletes nothing while the transactions are not summarised and so cannot be counted', async () => {
  const { added } = await store.append(exampleRecords());
  await start({ retention: '6m' })();
  expect((await store.info()).records).toBe(added);
});

it('does not delay retention in an empty store, unless the store of an earlier network exists', async () => {
  await start({ retention: '6m' })();
  expect(warnings).toEqual([]);
  await start({ retention: '6m' }, true)();
  expect(warnings).toHaveLength(1);
});

it('delays the first deletion by an hour if contentsRetention may mean months', async () => {
  await store.append([storedContents(exampleContents('aa', { Owner: 'Zoe' }))]);
  await fill();
  const after = start({ contentsRetention: '6m' });
  await after(0);
  expect([await store.hasContents(), warnings]).toEqual([true, [expect.stringMatching(/^contentsRetention is 6m/)]]);
  await after(60);
  expect(await store.hasContents()).toBe(false);
});

it('delays the first deletion by an hour if sumsRetention may mean months', async () => {
  await fill();
  const { states } = await store.statistics({});
  await start({ retention: '1min', sumsRetention: '100y' })();
  const after = start({ retention: '1min', sumsRetention: '24m' });
  await after(0);
  await after(30);
  expect((await store.statistics({})).states).toEqual(states);
  await after(30);
  expect((await store.statistics({})).states).toEqual({});
  expect(() => start({ retention: '30d', sumsRetention: '24m' })).toThrow('For months, write mo');
});
