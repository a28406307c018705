import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { type ProofJob, ProofQueue, type ProofThread } from './proofQueue.ts';

const THREADS = Math.min(availableParallelism(), 8);
/** Maximum number of waiting requests per thread: about two seconds of work. */
const REQUESTS_PER_THREAD = 128;
const IDLE_MS = 5 * 60_000;

/** The one queue of the process. It has no thread until the first proof arrives. */
export const proofQueue = new ProofQueue(
  { maxThreads: THREADS, maxRequests: THREADS * REQUESTS_PER_THREAD, idleMs: IDLE_MS },
  startThread,
);

function startThread(): ProofThread {
  const worker = new Worker(new URL('./proofWorker.ts', import.meta.url), {
    resourceLimits: { maxYoungGenerationSizeMb: 8 },
  });
  const ended = new AbortController();
  worker.on('error', (error) => ended.abort(error)).on('exit', () => ended.abort());
  return {
    async run(job) {
      // Only a thread with work keeps the process alive.
      worker.ref();
      worker.postMessage(...copied(job));
      const [reason] = await once(worker, 'message', { signal: ended.signal });
      worker.unref();
      return reason as string | null;
    },
    stop: () => void worker.terminate(),
  };
}

/** Copies a job's bytes for the thread, because posting a view would copy all of its buffer, which may be a whole block. */
function copied(job: ProofJob): [message: object, transfer: ArrayBuffer[]] {
  const entries = Object.entries(job).map(([name, value]: [string, unknown]) => [
    name,
    value instanceof Uint8Array ? new Uint8Array(value) : value,
  ]);
  const buffers = entries.flatMap(([, value]) => (value instanceof Uint8Array ? [value.buffer as ArrayBuffer] : []));
  return [Object.fromEntries(entries), buffers];
}
