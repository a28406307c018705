import { describe, expect, test } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { Emitter } from './emitter.ts';

describe('messages that are passed on', () => {
  const OPTIONS = { latencyMs: 10, burst: 3, iterations: 1 };

  test('sends a message at once after a pause, and later messages in a batch after a delay or when the batch is full', async () => {
    const clock = new VirtualClock();
    const emitter = new Emitter(OPTIONS, clock);
    const sent: number[] = [];
    emitter.add(() => sent.push(0));
    expect(sent).toEqual([0]);
    await clock.run(5);
    emitter.add(() => sent.push(1));
    await clock.run(9);
    emitter.add(() => sent.push(2));
    expect(sent).toEqual([0]);
    await clock.run(1);
    expect(sent).toEqual([0, 1, 2]);
    [3, 4, 5].forEach((number) => emitter.add(() => sent.push(number)));
    expect(sent).toEqual([0, 1, 2, 3, 4, 5]);
    expect(clock.pending).toBe(0);
    await clock.run(10);
    emitter.add(() => sent.push(6));
    expect(sent).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  test('sends each message the configured number of times, which may be zero', async () => {
    const clock = new VirtualClock();
    let sent = 0;
    new Emitter({ ...OPTIONS, iterations: 3 }, clock).add(() => sent++);
    new Emitter({ ...OPTIONS, iterations: 0 }, clock).add(() => sent++);
    await clock.run(1000);
    expect(sent).toBe(3);
  });

  test('drops queued messages on stop', async () => {
    const clock = new VirtualClock();
    const emitter = new Emitter(OPTIONS, clock);
    let sent = 0;
    emitter.add(() => sent++);
    emitter.add(() => sent++);
    emitter.stop();
    emitter.add(() => sent++);
    await clock.run(1000);
    expect([sent, clock.pending]).toEqual([1, 0]);
  });
});
