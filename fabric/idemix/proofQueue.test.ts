import { afterEach, describe, expect, it, vi } from 'vitest';
import { type ProofJob, ProofQueue } from './proofQueue.ts';

const NOTHING = new Uint8Array(0);
const job = (unit: string): ProofJob => ({
  issuerKey: NOTHING,
  rules: '3.1.6',
  revocationKey: NOTHING,
  epoch: 0n,
  nym: NOTHING,
  proof: NOTHING,
  role: 1,
  unit,
});

/** Creates a queue whose threads answer with the job's name, and fail for a job named `crash`. */
function queueOf(maxThreads: number) {
  const seen = { started: 0, stopped: 0, jobs: [] as string[] };
  const queue = new ProofQueue({ maxThreads, maxRequests: 3, idleMs: 1000 }, () => {
    seen.started++;
    return {
      run: async (one) => {
        const name = 'unit' in one ? one.unit : '';
        seen.jobs.push(name);
        return name === 'crash' ? Promise.reject(new Error('out of memory')) : name;
      },
      stop: () => void seen.stopped++,
    };
  });
  return { queue, seen };
}

afterEach(() => void vi.useRealTimers());

describe('ProofQueue', () => {
  it('refuses client requests beyond its limit, but never the proofs of a block, and alternates between the two queues', async () => {
    const { queue, seen } = queueOf(1);
    const requests = ['r1', 'r2', 'r3', 'r4', 'r5'].map((name) => queue.verify(job(name), 'request'));
    const ofBlock = ['b1', 'b2', 'b3', 'b4', 'b5'].map((name) => queue.verify(job(name), 'internal'));
    await expect(requests.pop()).rejects.toMatchObject({ status: 'RESOURCE_EXHAUSTED' });
    expect(await Promise.all([...requests, ...ofBlock])).toHaveLength(9);
    expect(seen.jobs.join(' ')).toBe('r1 b1 r2 b2 r3 b3 r4 b4 b5');
    expect(await queue.verify(job('r6'), 'request')).toBe('r6');
  });

  it('starts threads as jobs need them, and stops idle ones', async () => {
    vi.useFakeTimers();
    const { queue, seen } = queueOf(2);
    expect(seen.started).toBe(0);
    await queue.verify(job('a'), 'internal');
    await queue.verify(job('b'), 'internal');
    expect(seen.started).toBe(1);
    await Promise.all(['c', 'd', 'e'].map((name) => queue.verify(job(name), 'internal')));
    expect(seen).toMatchObject({ started: 2, stopped: 0 });
    vi.advanceTimersByTime(1000);
    expect(seen.stopped).toBe(2);
  });

  it('returns no result for a job whose thread fails, and continues on a new thread', async () => {
    const { queue, seen } = queueOf(1);
    const [crashed, next] = [queue.verify(job('crash'), 'internal'), queue.verify(job('next'), 'internal')];
    await expect(crashed).rejects.toThrow('the thread that verifies Idemix signatures failed');
    expect(await next).toBe('next');
    expect(seen).toMatchObject({ started: 2, stopped: 1 });
  });
});
