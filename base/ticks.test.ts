import { describe, expect, it } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { onTicks, untilTick } from './ticks.ts';

describe('shared ticks', () => {
  it('ends pauses that begin at different times together, and never noticeably later than asked', () => {
    expect([10, 130, 240].map((now) => now + untilTick(1000, now))).toEqual([1000, 1000, 1000]);
  });

  it('ends a pause together with a round if that keeps its interval', () => {
    expect([2000, 10_000, 5000].map((pause) => 1300 + untilTick(pause, 1300))).toEqual([2000, 10_000, 6000]);
  });

  it('waits for the next tick after a timer has fired slightly early', () => {
    expect(untilTick(250, 249)).toBe(251);
  });

  it('does not change a pause that is shorter than a tick', () => {
    expect(untilTick(20, 240)).toBe(20);
  });

  it('repeats work at its interval until the work itself cancels it', async () => {
    const clock = new VirtualClock();
    const start = clock.now();
    const times: number[] = [];
    await clock.run(100);
    const timer = onTicks(1000, () => times.push(clock.now() - start) === 3 && timer.cancel(), clock);
    await clock.run(10_000);
    expect(times).toEqual([1000, 2000, 3000]);
  });
});
