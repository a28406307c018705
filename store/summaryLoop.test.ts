import { pino } from 'pino';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Round } from '#base/round.ts';
import { ROUND_MS, TICK_MS } from '#base/ticks.ts';
import { exampleRecords } from './conformance/exampleRecords.ts';
import { StoreError } from './errors.ts';
import { openStore } from './openStore.ts';
import { refreshPass, SummaryLoop, type SummaryLoopModules, type SummaryLoopOptions } from './summaryLoop.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] }));
afterEach(() => void vi.useRealTimers());

const LEVELS: Readonly<Record<number, string>> = { 20: 'debug', 30: 'info', 40: 'warn', 50: 'error' };

function start(store: SummaryLoopModules['store'], options: SummaryLoopOptions = {}, everyMs = TICK_MS) {
  const round = new Round(everyMs);
  const levels: string[] = [];
  const write = (line: string) => levels.push(LEVELS[(JSON.parse(line) as { level: number }).level] ?? '');
  const loop = new SummaryLoop(options, { store, round, logger: pino({ level: 'debug' }, { write }) });
  onTestFinished(() => loop.stop());
  return { loop, round, levels };
}

/** A fake store that summarises the waiting traces, but holds back traces that got a record within `quietMs`. */
class Traces {
  readonly waiting = new Map<number, number>();
  summarised = 0;

  async refresh({ limit = Infinity, quietMs = 0 } = {}) {
    const due = [...this.waiting].filter(([, at]) => performance.now() - at >= quietMs);
    const done = due.slice(0, limit);
    done.forEach(([id]) => this.waiting.delete(id));
    this.summarised += done.length;
    const remaining = due.length - done.length;
    return { refreshed: done.length, remaining, ...(this.waiting.size > remaining && { dueInMs: quietMs }) };
  }
}

it('summarises a transaction in the next round, and at once if a reader asks', async () => {
  const store = new Traces();
  const { loop, round } = start(store, {}, ROUND_MS);
  await vi.advanceTimersByTimeAsync(5000);
  store.waiting.set(1, performance.now());
  loop.wake();
  expect(loop.idle).toBe(false);
  await vi.advanceTimersByTimeAsync(1000);
  expect([store.summarised, loop.idle]).toEqual([1, true]);
  await vi.advanceTimersByTimeAsync(300);
  store.waiting.set(2, performance.now());
  loop.wake();
  await round.request();
  expect([store.summarised, loop.idle]).toEqual([2, true]);
});

it('works through a backlog without waiting for the rounds', async () => {
  let steps = 0;
  start({ refresh: async () => ({ refreshed: 0, remaining: 0, ...(++steps < 5 && { dueInMs: 0 }) }) }, {}, 60_000);
  await vi.advanceTimersByTimeAsync(1300);
  expect(steps).toBe(5);
});

it('summarises a transaction about once under load, and the last ones after a lull', async () => {
  const store = new Traces();
  const { loop } = start(store);
  // 200 new transactions in each batch, and each has records in five batches.
  for (let batch = 0; batch < 100; batch++) {
    for (let id = Math.max(0, batch - 4) * 200; id < (batch + 1) * 200; id++) {
      store.waiting.set(id, performance.now());
    }
    loop.wake();
    await vi.advanceTimersByTimeAsync(200);
  }
  expect(loop.idle).toBe(false);
  await vi.advanceTimersByTimeAsync(1100);
  expect([store.waiting.size, loop.idle]).toEqual([0, true]);
  expect(store.summarised / 20_000).toBeLessThan(1.05);
});

it('under load, postpones transactions without a block despite one-second gaps, and summarises them when the load ends', async () => {
  let waiting = 0;
  const passes: number[] = [];
  const { loop } = start({
    async refresh({ quietMs = 0 } = {}) {
      if (quietMs > 0) {
        return { refreshed: 0, remaining: 0, dueInMs: quietMs };
      }
      const refreshed = waiting;
      waiting = 0;
      passes.push(refreshed);
      return { refreshed, remaining: 0 };
    },
  });
  for (let batch = 0; batch < 5; batch++) {
    waiting += 100;
    loop.wake();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect([passes, loop.idle]).toEqual([[100], false]);
  await vi.advanceTimersByTimeAsync(2000);
  expect([passes, loop.idle]).toEqual([[100, 400], true]);
});

it('under load, refreshes a shared store every two seconds, although records come every second', async () => {
  const refresh = vi.fn<SummaryLoopModules['store']['refresh']>(async () => ({ refreshed: 200, remaining: 0 }));
  const { loop } = start({ refresh }, { pollMs: 1000 });
  for (let batch = 0; batch < 19; batch++) {
    loop.wake();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(refresh).toHaveBeenCalledTimes(10);
});

it('summarises records that other processes append to a shared store', async () => {
  vi.useRealTimers();
  const store = await openStore('sqlite::memory:');
  start(store, { pollMs: 5 });
  await store.append(exampleRecords());
  await expect.poll(async () => (await store.traces({})).items.length).toBe(13);
  expect((await store.info()).records).toBeGreaterThan(50);
  await store.close();
});

it('refreshes every second after a start or a record for as long as the read position can change, and then stops polling', async () => {
  let asked = 0;
  const refresh = async () => {
    asked++;
    return { refreshed: 0, remaining: 0 };
  };
  const { loop } = start({ refresh });
  await vi.advanceTimersByTimeAsync(600_000);
  expect(asked).toBe(62);
  loop.wake();
  await vi.advanceTimersByTimeAsync(600_000);
  expect(asked).toBe(124);
});

it('stops once no summary is pending if another process does the collecting', async () => {
  let asked = 0;
  start({ refresh: async () => ({ refreshed: 1, remaining: 3 - ++asked, dueInMs: 1 }) }, { once: true });
  await vi.advanceTimersByTimeAsync(120_000);
  expect(asked).toBe(3);
});

it('logs a store failure once, logs the recovery, and stops polling after stop', async () => {
  let asked = 0;
  const refresh = async () => {
    if (++asked < 4) {
      throw new Error('no connection');
    }
    return { refreshed: 0, remaining: 0 };
  };
  const { loop, levels } = start({ refresh }, { pollMs: 1000 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(asked).toBeGreaterThan(6);
  loop.stop();
  expect(levels).toEqual(['warn', 'debug', 'debug', 'info']);
  const before = asked;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(asked).toBe(before);
});

it('continues without backoff after traces that cannot be assembled', async () => {
  let asked = 0;
  const refresh = async () => {
    if (++asked < 4) {
      throw new StoreError('not_assembled', 'one trace');
    }
    return { refreshed: 1, remaining: 0 };
  };
  const { loop, levels } = start({ refresh });
  await vi.advanceTimersByTimeAsync(1100);
  expect([asked, loop.idle, levels]).toEqual([4, true, ['warn', 'warn', 'warn']]);
});

it('ends a pass even if a collector adds traces as fast as they are summarised', async () => {
  const pass = refreshPass({ refresh: async () => ({ refreshed: 10, remaining: 30 }) });
  await vi.advanceTimersByTimeAsync(100);
  expect(await pass).toEqual({ refreshed: 40, remaining: 30 });
});
