import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StoreError } from '#store/errors.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { importAll } from './importAll.ts';
import { WRITER_DEFAULTS } from './pipeline/storeWriter.ts';
import { summariseAll } from './summariseAll.ts';

const BUSY = new StoreError('busy', 'too much to do');
const logger = pino({ level: 'silent' });
const failures = (count: number) => Array.from({ length: count }, () => BUSY);

/** Each call of `refresh` takes the next outcome: an error, or how many traces remain. */
function storeWith(outcomes: (Error | number)[]): MemoryRecords {
  return Object.assign(new MemoryRecords(), {
    async refresh() {
      const outcome = outcomes.shift() ?? 0;
      if (outcome instanceof Error) {
        throw outcome;
      }
      return { refreshed: 1, remaining: outcome };
    },
  });
}

/** Returns the error, or null. */
async function summarise(outcomes: (Error | number)[], signal?: AbortSignal): Promise<unknown> {
  const options = { ...WRITER_DEFAULTS, giveUpMs: 60_000 };
  const ended = summariseAll(options, { store: storeWith(outcomes), logger }, signal).catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  return (await ended) ?? null;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('an import survives a store that is busy while it summarises', async () => {
  vi.useRealTimers();
  const outcomes = [BUSY, 1, BUSY, 0];
  await importAll({ paths: [], retryMs: 1 }, { store: storeWith(outcomes), logger, registry: new Registry() });
  expect(outcomes).toEqual([]);
});

test('summarising continues beyond the timeout while the number of remaining traces keeps falling', async () => {
  const outcomes = [3, ...failures(10), 2, ...failures(10), 1, ...failures(10), 0];
  const start = performance.now();
  expect(await summarise(outcomes)).toBeNull();
  expect(outcomes).toEqual([]);
  expect(performance.now() - start).toBeGreaterThan(60_000);
});

test.each([
  ['only fails', failures(100)],
  ['begins with the same traces after each failure', failures(100).flatMap((error) => [5, error])],
])('summarising gives up with advice on a store that %s', async (_, outcomes) => {
  expect(await summarise(outcomes)).toMatchObject({
    code: 'store_failed',
    message: expect.stringMatching(/^All records are stored, but .*too much to do\. .*run the import again/),
  });
});

test('summarising does not retry a trace that cannot be assembled', async () => {
  const error = new StoreError('not_assembled', 'no trace');
  expect(await summarise([error])).toBe(error);
});

test('summarising stops waiting for the store when the import is aborted', async () => {
  expect(await summarise(failures(100), AbortSignal.abort())).toMatchObject({ code: 'aborted' });
});
