import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { ApiProblem } from '../http/problems.ts';
import { FairQueue, type QueueLimits } from './fairQueue.ts';

/** A job's name begins with the letter of its account. */
function queueWith(limits: QueueLimits) {
  const started: string[] = [];
  const failed = new Map<string, unknown>();
  const jobs = new Map<string, { readonly end: PromiseWithResolvers<void>; readonly gone: AbortController }>();
  let refusals = 0;
  const queue = new FairQueue(limits, () => refusals++);
  return {
    queue,
    started,
    failed,
    jobs,
    refusals: () => refusals,
    add: async (...names: string[]) => {
      for (const name of names) {
        const job = { end: Promise.withResolvers<void>(), gone: new AbortController() };
        jobs.set(name, job);
        const work = () => {
          started.push(name);
          return job.end.promise;
        };
        queue.run(name[0]!, job.gone.signal, work).catch((error: unknown) => failed.set(name, error));
      }
      await setImmediate();
    },
    end: async (name: string) => {
      jobs.get(name)!.end.resolve();
      await setImmediate();
    },
  };
}

it('keeps places free for other accounts', async () => {
  const { add, started } = queueWith({ running: 4, waiting: 10 });
  await add('a1', 'a2', 'a3', 'a4', 'b1');
  expect(started).toEqual(['a1', 'a2', 'a3', 'b1']);
});

it('serves waiting accounts in turns, regardless of the order of arrival', async () => {
  const { add, end, started } = queueWith({ running: 1, waiting: 10 });
  await add('a1', 'a2', 'a3', 'a4', 'b1', 'b2', 'c1');
  for (let n = 0; n < 6; n++) {
    await end(started.at(-1)!);
  }
  expect(started).toEqual(['a1', 'b1', 'c1', 'a2', 'b2', 'a3', 'a4']);
});

it('refuses the newest work of the account that waits most when it is full', async () => {
  const { add, failed, refusals, queue } = queueWith({ running: 1, waiting: 3 });
  await add('a1', 'a2', 'a3', 'a4', 'a5', 'b1');
  expect([...failed.keys()]).toEqual(['a5', 'a4']);
  expect(failed.get('a4') as ApiProblem).toMatchObject({ code: 'busy', details: { headers: { 'Retry-After': '2' } } });
  expect([refusals(), queue.running, queue.waiting]).toEqual([2, 1, 3]);
});

it('never starts work whose client has left the queue', async () => {
  const { add, end, jobs, started, failed, queue } = queueWith({ running: 1, waiting: 3 });
  await add('a1', 'a2', 'a3');
  jobs.get('a2')!.gone.abort('gone');
  await end('a1');
  await end('a3');
  expect([started, [...failed], queue.running, queue.waiting]).toEqual([['a1', 'a3'], [['a2', 'gone']], 0, 0]);
});

it('frees the place of work that fails', async () => {
  const { add, jobs, started } = queueWith({ running: 1, waiting: 3 });
  await add('a1', 'a2');
  jobs.get('a1')!.end.reject(new Error('failed'));
  await setImmediate();
  expect(started).toEqual(['a1', 'a2']);
});
