import { Worker } from 'node:worker_threads';
import { EvidenceError, type EvidenceErrorCode } from '../evidenceError.ts';
import type { Verification, VerifyOptions } from './verifyEvidence.ts';

export interface VerifyRequest {
  readonly path: string;
  /** Paths for `readTrust`. */
  readonly trust: readonly string[];
}

export type VerifyMessage =
  | { readonly done: number; readonly total: number }
  | { readonly verification: Verification }
  | { readonly code: EvidenceErrorCode; readonly message: string };

const HEAP = { maxOldGenerationSizeMb: 176, maxYoungGenerationSizeMb: 8 };
/** The memory limit for the whole process. It leaves room for what the thread allocates between two checks. */
const MAX_RESIDENT_BYTES = 420_000_000;
const CHECK_INTERVAL_MS = 5;

/**
 * Runs `verifyEvidence` with less than 500 MB of memory. The limits of the format refuse most large files before they are parsed, but a few
 * bytes of protobuf or of a certificate can still decode to many objects. A thread that runs out of memory does not end the process.
 * @throws EvidenceError
 */
export async function verifyInThread(
  request: VerifyRequest,
  onProgress?: VerifyOptions['onProgress'],
): Promise<Verification> {
  const { promise, resolve, reject } = Promise.withResolvers<Verification>();
  const tooLarge = new EvidenceError('too_large', `Checking ${request.path} would need more than 500 MB of memory.`);
  const worker = new Worker(new URL('./verifyWorker.ts', import.meta.url), {
    workerData: request,
    resourceLimits: HEAP,
  });
  worker.on('message', (message: VerifyMessage) => {
    if ('verification' in message) {
      resolve(message.verification);
    } else if ('code' in message) {
      reject(new EvidenceError(message.code, message.message));
    } else {
      onProgress?.(message.done, message.total);
    }
  });
  worker.on('error', (error: NodeJS.ErrnoException) =>
    reject(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? tooLarge : error),
  );
  worker.on('exit', () => reject(new Error('the check ended without a result')));
  // Buffers and OpenSSL's objects are outside the heap.
  const watch = setInterval(() => {
    if (process.memoryUsage.rss() > MAX_RESIDENT_BYTES) {
      reject(tooLarge);
    }
  }, CHECK_INTERVAL_MS);
  try {
    return await promise;
  } finally {
    clearInterval(watch);
    await worker.terminate();
  }
}
