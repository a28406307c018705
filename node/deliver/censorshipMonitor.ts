import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { formatMillis } from '#base/duration.ts';
import { HeaderReceiver } from './headerReceiver.ts';
import type { OrdererEndpoint } from './ordererEndpoints.ts';

export interface CensorshipOptions {
  /** How long another orderer may be ahead (`peer.deliveryclient.blockCensorshipTimeoutKey`). */
  readonly timeoutMs: number;
  readonly minRetryMs: number;
  readonly maxRetryMs: number;
}

export interface CensorshipModules {
  /** All orderers except the one that blocks are pulled from. */
  readonly others: readonly OrdererEndpoint[];
  /** The configuration in force. */
  readonly bundle: () => ChannelBundle;
  /**
   * The next block, and when the peer started to wait for it; null while the peer itself is busy, because the orderer is not to blame then.
   */
  readonly progress: () => { readonly next: number; readonly waitingSince: number | null };
  readonly headers: (endpoint: OrdererEndpoint, from: number, signal: AbortSignal) => AsyncIterable<BlockView>;
  readonly now: () => number;
}

/**
 * Detects whether the orderer that blocks come from withholds one. It follows the headers of the other orderers, until one of them proves a
 * block that has been missing for too long (Fabric, `BFTCensorshipMonitor`).
 *
 * @returns what it detected; null if the signal aborted it
 */
export async function watchForCensorship(
  options: CensorshipOptions,
  modules: CensorshipModules,
  signal: AbortSignal,
): Promise<string | null> {
  const done = new AbortController();
  const stop = (): void => done.abort();
  signal.addEventListener('abort', stop, { once: true });
  const seen = modules.others.map((endpoint) => ({ endpoint, receiver: new HeaderReceiver(modules.bundle()) }));
  const receiving = seen.map((one) => receive(one, options, modules, done.signal));
  /**
   * The missing block, and when it was first proved. Later headers must not restart the timer, or censorship would go undetected on a busy
   * channel.
   */
  let missing = { number: -1, since: 0 };
  try {
    while (!signal.aborted) {
      const { next, waitingSince } = modules.progress();
      const ahead = seen.find(({ receiver: { last } }) => last !== null && last.number >= next);
      if (ahead !== undefined && missing.number !== next) {
        missing = { number: next, since: modules.now() };
      }
      const since = Math.max(waitingSince ?? Number.POSITIVE_INFINITY, missing.since);
      if (ahead !== undefined && modules.now() - since > options.timeoutMs) {
        const { address } = ahead.endpoint;
        return `${address} has block ${ahead.receiver.last?.number}, but block ${next} was not received within ${formatMillis(options.timeoutMs)}`;
      }
      await sleep(Math.max(1, options.timeoutMs / 100), signal);
    }
    return null;
  } finally {
    signal.removeEventListener('abort', stop);
    done.abort();
    await Promise.all(receiving);
  }
}

/** Retries until the signal aborts, with a delay that grows with each failure. Never rejects. */
async function receive(
  one: { readonly endpoint: OrdererEndpoint; readonly receiver: HeaderReceiver },
  options: CensorshipOptions,
  modules: CensorshipModules,
  signal: AbortSignal,
): Promise<void> {
  const { endpoint, receiver } = one;
  for (let failures = 0; !signal.aborted; failures++) {
    const before = receiver.last;
    const from = Math.max(modules.progress().next, (before?.number ?? -1) + 1);
    try {
      await receiver.follow(modules.headers(endpoint, from, signal), from, modules.bundle());
    } catch {
      // An orderer that sends invalid headers is treated like one that is unreachable.
    }
    if (receiver.last !== before) {
      failures = 0;
    }
    await sleep(backoffDelay(failures, { firstMs: options.minRetryMs, maxMs: options.maxRetryMs }), signal);
  }
}
