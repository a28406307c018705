import pino from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { StoreError } from '#store/errors.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { LIMITS } from '../http/limits.ts';
import { checkHealth } from './health.ts';

type Counted = Awaited<ReturnType<TraceStore['backlog']>>;
const counted = (transactions: number) => async (): Promise<Counted> => ({ transactions, oldestAt: null });
const failing = (code: 'busy' | 'read_only' | 'io') => async (): Promise<Counted> => {
  throw new StoreError(code, 'a path that is nobody’s business');
};

it.each<
  readonly [
    what: string,
    count: () => Promise<Counted>,
    failure: unknown,
    reason: string | null,
    backlog: number | null,
  ]
>([
  ['the backlog is small', counted(5), null, null, 5],
  ['the backlog is at the limit', counted(7), null, null, 7],
  ['the backlog exceeds the limit', counted(8), null, '8 traces are waiting', 8],
  ['the collector cannot write', counted(0), new Error('a path'), 'writes fail; see the server log', 0],
  ['another process holds the write lock', failing('busy'), null, null, null],
  ['it is read-only', failing('read_only'), null, null, null],
  ['it cannot be read', failing('io'), null, '', null],
  ['it does not respond', () => new Promise(() => {}), null, 'no response within 5 ms', null],
])('reports the health of the store when %s', async (_what, count, failure, reason, backlog) => {
  const store = { backlog: count, revision: async () => 1 } as unknown as TraceStore;
  const health = await checkHealth({
    store,
    logger: pino({ level: 'silent' }),
    limits: { ...LIMITS, backlog: 7, healthMs: reason?.includes('no response') === true ? 5 : 60_000 },
    options: { storeFailure: () => failure },
  });
  expect(health).toMatchObject({ status: reason === null ? 'OK' : 'Service Unavailable', backlog });
  expect(health.failed_checks?.[0]?.reason ?? 'none').toContain(reason ?? 'none');
  expect(JSON.stringify(health)).not.toContain('a path');
});

const slowly = () => new Promise<Counted>((resolve) => void setTimeout(() => resolve(counted(9)()), 2000));

it.each([
  { estimate: 7, status: 'OK', backlog: null },
  { estimate: 8, status: 'Service Unavailable', backlog: 9 },
])('reports $status if counting is slow and the estimate is $estimate', async ({ estimate, status, backlog }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = { backlog: ({ isRough = false } = {}) => (isRough ? counted(estimate)() : slowly()) } as TraceStore;
  const limits = { ...LIMITS, backlog: 7, healthMs: 3000 };
  const health = checkHealth({ store, logger: pino({ level: 'silent' }), limits, options: {} });
  await vi.advanceTimersByTimeAsync(3000);
  expect(await health).toMatchObject({ status, backlog });
});
