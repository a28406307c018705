import { describe, expect, it } from 'vitest';
import { Waiters } from '#base/waiters.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { CommitterWatch } from './committerWatch.ts';

const ROUND_TRIP_MS = 10;

/** A committer that reads its height when a request arrives, and an endorser's chain. Both start with 5 blocks. */
async function rig() {
  const clock = new VirtualClock();
  const blocks = new Waiters();
  const chain = {
    height: 5,
    async waitForBlock(number: number, signal: AbortSignal) {
      while (chain.height <= number) {
        signal.throwIfAborted();
        await blocks.wait(signal);
      }
    },
  };
  const committer = { height: 5, state: 'up' as 'up' | 'down' | 'frozen', questions: 0 };
  const ask = (signal: AbortSignal) =>
    new Promise<{ value: number }>((resolve, reject) => {
      signal.throwIfAborted();
      committer.questions++;
      signal.addEventListener('abort', () => reject(signal.reason));
      const value = committer.height;
      if (committer.state === 'down') {
        reject(new Error('connection refused'));
      } else if (committer.state === 'up') {
        clock.after(ROUND_TRIP_MS, () => resolve({ value }));
      }
    });
  const failures: (readonly [string, string])[] = [];
  const watch = new CommitterWatch(
    { address: 'committer:7051', maxLag: 3, timeoutMs: 5000 },
    {
      chain,
      clock,
      heights: (signal) => ({ next: () => ask(signal) }),
      onAnswer: () => {},
      onFailure: (...failure) => failures.push(failure),
    },
  );
  const stop = new AbortController();
  const running = watch.run(stop.signal);
  await clock.run(100);
  return {
    clock,
    committer,
    failures,
    propose() {
      const proposal: { refusal: string | null } = { refusal: 'still waiting' };
      void watch.refusal().then((refusal) => Object.assign(proposal, { refusal }));
      return proposal;
    },
    grow(height: number) {
      chain.height = height;
      blocks.wake();
    },
    async [Symbol.asyncDispose]() {
      stop.abort();
      await running;
    },
  };
}

describe('a proposal at an endorser', () => {
  it('holds a proposal until the endorser has a block that the committer received after its last response', async () => {
    await using own = await rig();
    own.committer.height = 6;
    const proposal = own.propose();
    await own.clock.run(500);
    expect(proposal.refusal).toBe('still waiting');
    own.grow(6);
    await own.clock.run(0);
    expect(proposal.refusal).toBeNull();
  });

  it('does not rely on a height request that was sent before the proposal arrived, and shares the next request with other proposals', async () => {
    await using own = await rig();
    const first = own.propose();
    await own.clock.run(1);
    const { questions } = own.committer;
    own.committer.height = 6;
    const later = [own.propose(), own.propose()];
    await own.clock.run(3 * ROUND_TRIP_MS);
    expect([first, ...later].map(({ refusal }) => refusal)).toEqual([null, 'still waiting', 'still waiting']);
    expect(own.committer.questions).toBe(questions + 1);
  });

  it('refuses a proposal without waiting if the endorser is behind by more than maxLag blocks', async () => {
    await using own = await rig();
    own.committer.height = 9;
    const proposal = own.propose();
    await own.clock.run(ROUND_TRIP_MS);
    expect(proposal.refusal).toBe('this endorser is behind its committer committer:7051: height 5 of 9');
  });

  it('refuses a proposal when a block does not arrive in time, and the next proposal does not wait for that block', async () => {
    await using own = await rig();
    own.committer.height = 6;
    const first = own.propose();
    await own.clock.run(5000);
    const second = own.propose();
    await own.clock.run(2 * ROUND_TRIP_MS);
    expect([first.refusal, second.refusal]).toEqual(Array(2).fill(expect.stringContaining('height 5 of 6')));
  });

  it.each([
    ['down', 'connection refused', 'connection'],
    ['frozen', 'no answer for 5 s', 'timeout'],
  ] as const)(
    'refuses proposals while the committer is %s, and runs them when it is back',
    async (state, reason, kind) => {
      await using own = await rig();
      own.committer.state = state;
      const first = own.propose();
      await own.clock.run(4999);
      expect(first.refusal).toBe('still waiting');
      await own.clock.run(100);
      expect(first.refusal).toContain('the committer committer:7051 has not answered for 5 s');
      const second = own.propose();
      await own.clock.run(0);
      expect(second.refusal).toContain(reason);
      expect(own.failures[0]).toEqual([reason, kind]);
      own.committer.state = 'up';
      await own.clock.run(6000);
      const third = own.propose();
      await own.clock.run(2 * ROUND_TRIP_MS);
      expect(third.refusal).toBeNull();
    },
  );

  it('runs a proposal if the committer is back before the timeout', async () => {
    await using own = await rig();
    own.committer.state = 'down';
    const proposal = own.propose();
    await own.clock.run(2000);
    own.committer.state = 'up';
    await own.clock.run(1100);
    expect(proposal.refusal).toBeNull();
  });
});
