import { type KeyObject, verify } from 'node:crypto';
import type { SignatureDigest } from './hash.ts';
import { keyKind } from './keys.ts';
import { ThreadsOnDemand } from './threadsOnDemand.ts';
import { VerificationThreads } from './verificationThreads.ts';
import type { VerifyRequest } from './verifyRequest.ts';
import { prepare, verifySignatureSync } from './verifySync.ts';

export type { VerifyRequest } from './verifyRequest.ts';

type Threads = Pick<ThreadsOnDemand<VerificationThreads>, 'started' | 'take'>;

let threads: Threads | null = null;

/**
 * Starts threads that verify signatures in batches. Like libuv's, they serve the whole process. Intended for programs that process
 * blocks. The threads do not keep the process alive.
 * @param count number of threads: one per core
 * @param when `on_demand` suits signatures that arrive one by one: the calling thread verifies them until they are too many
 * @returns a function that stops them
 */
export function startVerificationThreads(count: number, when: 'now' | 'on_demand' = 'now'): () => Promise<void> {
  const start = () => new VerificationThreads({ threads: count }, { alone: verifyAlone, here: verifyHere });
  const started = when === 'now' ? start() : null;
  const own: Threads = started === null ? new ThreadsOnDemand(start) : { started, take: () => started };
  const before = threads;
  threads = own;
  return async () => {
    if (threads === own) {
      threads = before?.started?.isRunning === true ? before : null;
    }
    await own.started?.stop();
  };
}

/**
 * For a thread that does little else. It saves the hand-over to libuv's pool, which costs half as much as a signature, and leaves the pool
 * to the process's files.
 */
export function verifyOnThisThread(): void {
  threads = { started: null, take: () => null };
}

/** The number of threads that verify signatures, and the number of signatures that wait for one. */
export function verificationLoad(): { readonly threads: number; readonly waiting: number } {
  return { threads: threads?.started?.threads ?? 0, waiting: threads?.started?.waiting ?? 0 };
}

/**
 * Whether `signature` is a valid signature of `key` over `message` by Fabric's rules (bccsp/sw): ECDSA over a 256-bit digest for every
 * curve, with a low S and trailing bytes ignored, or Ed25519 over the message. Returns false for everything else, including RSA. Never
 * rejects.
 */
export function verifySignature(
  key: KeyObject,
  message: Uint8Array,
  signature: Uint8Array,
  digest: SignatureDigest = 'sha256',
): Promise<boolean> {
  const request = { key, message, signature, digest };
  if (threads === null) {
    return verifyAlone(request);
  }
  return threads.take()?.verify(request) ?? verifyAfterTurn(request);
}

let endOfTurn: Promise<void> | null = null;

/** Requests of one turn of the event loop are answered together, so that their callers' next steps can share a write. */
async function verifyAfterTurn(request: VerifyRequest): Promise<boolean> {
  await (endOfTurn ??= new Promise((resolve) => {
    setImmediate(() => {
      endOfTurn = null;
      resolve();
    });
  }));
  return verifyHere(request) ?? verifyAlone(request);
}

/** Verifies on libuv's thread pool. */
function verifyAlone({ key, message, signature, digest = 'sha256' }: VerifyRequest): Promise<boolean> {
  const checked = prepare(key, signature);
  if (checked === null) {
    return Promise.resolve(false);
  }
  return new Promise((resolve) => {
    try {
      verify(checked.ecdsa ? digest : null, message, key, checked.signature, (error, valid) => {
        resolve(error === null && valid);
      });
    } catch {
      // OpenSSL throws for a key or a digest that it does not support.
      resolve(false);
    }
  });
}

/** Up to this size in bytes, hashing takes less time than the signature check. */
const SHORT_MESSAGE = 32 * 1024;

/**
 * Verifies on this thread if that takes only about 70 µs. Returns null for long messages and for other keys, which may take ten times as
 * long.
 */
function verifyHere({ key, message, signature, digest }: VerifyRequest): boolean | null {
  return keyKind(key) === 'P-256' && message.length <= SHORT_MESSAGE
    ? verifySignatureSync(key, message, signature, digest)
    : null;
}
