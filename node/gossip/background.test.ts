import { describe, expect, test } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { Background } from './background.ts';

describe('work in the background', () => {
  test('repeats background work after each run, whether or not the run fails', async () => {
    const clock = new VirtualClock();
    const errors: unknown[] = [];
    const background = new Background(clock, (error) => errors.push(error));
    const runs: number[] = [];
    const start = clock.now();
    background.repeat(100, async () => {
      runs.push(clock.now() - start);
      await new Promise<void>((resolve) => void clock.after(50, resolve));
      throw new Error('failed');
    });
    await clock.run(400);
    expect(runs).toEqual([100, 250, 400]);
    expect(errors).toHaveLength(2);
    background.stop();
    await clock.run(1000);
    expect(runs).toHaveLength(3);
    // A failure that is caused by stopping is not reported.
    expect(errors).toHaveLength(2);
    expect(clock.pending).toBe(0);
  });
});
