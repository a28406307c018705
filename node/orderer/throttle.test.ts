import { describe, expect, it } from 'vitest';
import { Throttle } from './throttle.ts';

const signal = new AbortController().signal;

/** Counts how many of the messages pass without waiting. */
async function passed(throttle: Throttle, client: string, messages: number, until = signal): Promise<number> {
  let count = 0;
  for (let index = 0; index < messages; index++) {
    void throttle.limit(client, until).then(() => count++);
  }
  await new Promise((resolve) => setImmediate(resolve));
  return count;
}

describe('a throttle', () => {
  it('lets a client send its share, and lets it continue in the next second', async () => {
    const throttle = new Throttle({ rate: 10, inactivityTimeoutMs: 5000 }, () => 0);
    let count = 0;
    const send = async (): Promise<void> => {
      for (let index = 0; index < 25; index++) {
        await throttle.limit('one', signal);
        count++;
      }
    };
    const all = send();
    await new Promise((resolve) => setImmediate(resolve));
    expect(count).toBe(10);
    throttle.refill();
    await new Promise((resolve) => setImmediate(resolve));
    expect(count).toBe(21);
    throttle.refill();
    await all;
    throttle.close();
  });

  it('divides the rate among the active clients', async () => {
    const throttle = new Throttle({ rate: 10, inactivityTimeoutMs: 5000 }, () => 0);
    await throttle.limit('one', signal);
    expect(await passed(throttle, 'other', 9)).toBe(5);
    throttle.close();
  });

  it('forgets inactive clients, so that the others get a larger share', async () => {
    let now = 0;
    const throttle = new Throttle({ rate: 10, inactivityTimeoutMs: 5000 }, () => now);
    await throttle.limit('one', signal);
    now = 6000;
    throttle.refill();
    expect(await passed(throttle, 'other', 20)).toBe(10);
    throttle.close();
  });

  it('keeps a client that has sent recently, however old its first message is', async () => {
    let now = 0;
    const throttle = new Throttle({ rate: 10, inactivityTimeoutMs: 5000 }, () => now);
    expect(await passed(throttle, 'one', 10)).toBe(10);
    now = 4000;
    throttle.refill();
    expect(await passed(throttle, 'one', 1)).toBe(1);
    now = 6000;
    throttle.refill();
    expect(await passed(throttle, 'other', 20)).toBe(5);
    throttle.close();
  });

  it('releases a waiting client when its call is cancelled or the throttle is closed', async () => {
    const throttle = new Throttle({ rate: 1, inactivityTimeoutMs: 5000 }, () => 0);
    const leaving = new AbortController();
    await throttle.limit('one', signal);
    const given = throttle.limit('one', leaving.signal);
    leaving.abort();
    await expect(given).resolves.toBeUndefined();
    const held = throttle.limit('one', signal);
    throttle.close();
    await expect(held).resolves.toBeUndefined();
  });
});
