import type { KeyObject } from 'node:crypto';
import { flushCompileCache, getCompileCacheDir } from 'node:module';
import { dirname } from 'node:path';
import { type MessagePort, parentPort, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads';
import { VerificationArena } from './verificationArena.ts';
import { VerificationInbox } from './verificationInbox.ts';
import { verifySignatureSync } from './verifySync.ts';

/** Messages to the threads apart from arenas: a key with its ID, or the request to drop all keys. */
export type KeyMessage = { readonly id: number; readonly key: KeyObject } | 'forget';

/** The memory that a worker thread shares with the thread that started it. */
interface VerificationWorkerData {
  readonly arenas: readonly SharedArrayBuffer[];
  readonly inbox: SharedArrayBuffer;
}

/**
 * Starts a thread of `VerificationThreads`. It runs this very module, so it finds all its code in the starter's compile cache. In a
 * checkout, a single file that is missing from that cache would make it load the TypeScript compiler, which takes as much memory as the
 * rest of the thread.
 */
export function startVerificationWorker(verification: VerificationWorkerData): Worker {
  const cache = getCompileCacheDir();
  flushCompileCache();
  return new Worker(new URL(import.meta.url), {
    workerData: { verification },
    ...(cache === undefined ? {} : { env: { ...process.env, NODE_COMPILE_CACHE: dirname(cache) } }),
    // A small heap is enough, because the thread creates hardly any garbage.
    resourceLimits: { maxYoungGenerationSizeMb: 2, maxOldGenerationSizeMb: 64 },
  });
}

/** Processes the arenas in the inbox, and never returns to the event loop. */
function serve(port: MessagePort, data: VerificationWorkerData): never {
  const inbox = new VerificationInbox(data.inbox);
  const arenas = data.arenas.map((buffer) => new VerificationArena(buffer));
  const keys = new Map<number, KeyObject>();
  for (;;) {
    const index = inbox.take();
    for (let unheard = inbox.unheard(); unheard > 0; unheard--) {
      const { message } = receiveMessageOnPort(port) as { readonly message: KeyMessage };
      if (message === 'forget') {
        keys.clear();
      } else {
        keys.set(message.id, message.key);
      }
    }
    work(arenas[index] as VerificationArena, keys);
    port.postMessage(index);
  }
}

function work(arena: VerificationArena, keys: ReadonlyMap<number, KeyObject>): void {
  for (let index = 0; index < arena.count; index++) {
    const { keyId, message, signature, digest } = arena.job(index);
    const key = keys.get(keyId);
    if (key !== undefined) {
      arena.setResult(index, verifySignatureSync(key, message, signature, digest));
    }
  }
}

// Check the worker data, because threads of other kinds load this module too.
const given = (workerData as { readonly verification?: VerificationWorkerData } | null | undefined)?.verification;
if (parentPort !== null && given !== undefined) {
  serve(parentPort, given);
}
