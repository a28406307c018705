import type { Delivered, OpenVerifier } from '#collector/verification/verifierApi.ts';
import { Thread } from './thread.ts';
import type { VerifierApi, VerifierEvent } from './verifierWorker.ts';

interface Shared {
  readonly thread: Thread<VerifierApi, VerifierEvent>;
  users: number;
}

let shared: Shared | null = null;

function start(): Shared {
  // A failure rejects the pending calls, and each verification then opens its verifier again.
  const started: Shared = {
    thread: new Thread(new URL('./verifierWorker.ts', import.meta.url), () => forget(started)),
    users: 0,
  };
  return started;
}

function forget(one: Shared): void {
  shared = shared === one ? null : shared;
}

/** Leaves behind what a view has decoded. */
function withParts(delivered: Delivered): Delivered {
  const { number, previousHash, dataHash, data, metadata } = delivered.block;
  return { ...delivered, block: { number, previousHash, dataHash, data, metadata } };
}

/** Runs a verifier in a thread that all networks share, and that ends with the last of them. */
export const openVerifierInThread: OpenVerifier = async (setUp, fetch) => {
  const own = (shared ??= start());
  const { thread } = own;
  const network = thread.join(({ channel, number }) => {
    const found = fetch(channel, number).catch(() => null);
    void found.then((one) => thread.call('deliver', network, one && withParts(one))).catch(() => {});
  });
  const close = async (): Promise<void> => {
    await thread.call('close', network).catch(() => {});
    if (--own.users === 0) {
      forget(own);
      await thread.stop();
    }
  };
  own.users++;
  try {
    await thread.call('open', network, setUp);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    take: (items) =>
      thread.call(
        'take',
        network,
        items.map((item) => ('block' in item ? withParts(item) : item)),
      ),
    expire: (before) => thread.call('expire', network, before),
    close,
  };
};
