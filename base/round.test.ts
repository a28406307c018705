import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { sleep } from './clock.ts';
import { Round } from './round.ts';
import { ROUND_MS, TICK_MS } from './ticks.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** A round with one step that notes when it begins, and takes `tookMs`. */
function noting(everyMs: number, tookMs = 0) {
  const round = new Round(everyMs);
  const times: number[] = [];
  const step = round.join('write', () => {
    times.push(Date.now());
    return tookMs === 0 ? undefined : sleep(tookMs);
  });
  return { round, times, step };
}

it('begins each phase when the steps of the one before have ended', async () => {
  const round = new Round(ROUND_MS);
  const begun: string[] = [];
  for (const phase of ['summarise', 'write', 'mark', 'read', 'look'] as const) {
    round.join(phase, () => sleep(10).then(() => begun.push(`${phase} ${Date.now()}`)));
  }
  await pass(2100);
  expect(begun).toEqual(['look 2010', 'read 2020', 'mark 2030', 'write 2040', 'summarise 2050']);
});

it('keeps to the shared ticks after a request, and leaves no timer once its steps have left', async () => {
  const { round, times, step } = noting(ROUND_MS);
  await pass(700);
  await round.request();
  await pass(4000);
  expect(times).toEqual([700, 2000, 4000]);
  step.cancel();
  expect(vi.getTimerCount()).toBe(0);
});

it('runs one round for the timer and for periodic work that asks at the same tick', async () => {
  setInterval(() => void round.request(), ROUND_MS);
  const { round, times } = noting(ROUND_MS, 5);
  await pass(6100);
  expect(times).toEqual([2000, 4000, 6000]);
});

it('answers a request when the round has ended, and tells the steps that it was asked for', async () => {
  const round = new Round(ROUND_MS);
  const asked: boolean[] = [];
  round.join('summarise', (isAsked) => sleep(30).then(() => asked.push(isAsked)));
  const answered = round.request().then(() => [Date.now(), ...asked]);
  await pass(2100);
  expect([await answered, asked]).toEqual([
    [30, true],
    [true, false],
  ]);
});

it.for([
  { tookMs: 0, rounds: 20 },
  { tookMs: 100, rounds: 10 },
  { tookMs: 700, rounds: 5 },
])('runs $rounds rounds of $tookMs ms for a flood of requests that lasts 4 s', async ({ tookMs, rounds }) => {
  const { round, times } = noting(60_000, tookMs);
  for (let request = 0; request < 400; request++) {
    void round.request();
    await pass(10);
  }
  expect(times).toHaveLength(rounds);
});

it('spaces out quick rounds that take long', async () => {
  const { times } = noting(TICK_MS, 150);
  await pass(2000);
  expect(times).toEqual([250, 1000, 1750]);
});

it('keeps reading and writing quickly while summaries are slow', async () => {
  const { round, times } = noting(TICK_MS);
  round.join('summarise', () => sleep(600));
  await pass(1100);
  expect(times).toEqual([250, 500, 750, 1000]);
});

it('continues beside a step that hangs, starts it only once, and keeps no request waiting for it', async () => {
  const { round, times } = noting(ROUND_MS);
  const hanging = vi.fn<() => Promise<void>>(() => new Promise(() => {}));
  round.join('read', hanging);
  const first = round.request().then(() => Date.now());
  await pass(3000);
  expect(await first).toBe(250);
  await round.request();
  expect([times, hanging.mock.calls.length]).toEqual([[1000, 2000, 3000], 1]);
});

it('runs a step with an interval in the first round of each interval', async () => {
  const round = new Round(TICK_MS);
  const times: number[] = [];
  round.join('mark', () => void times.push(Date.now()), 1000);
  await pass(3100);
  expect(times).toEqual([1000, 2000, 3000]);
});
