import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { orAborted } from '#base/race.ts';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { serializedIdentity } from '#fabric/channel/ordererSection.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Party } from '#node/tracing/party.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { joinHostPort } from '#base/address.ts';
import { NO_LONGER_ATTEMPTED } from '#trace/record/nodeEvents.ts';
import type { BlockSource, FedChain } from './blockSource.ts';
import { watchForCensorship } from './censorshipMonitor.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { type OrdererEndpoint, ordererEndpoints, sameEndpoints, shuffled } from './ordererEndpoints.ts';
import { identityOf } from './sessionAccess.ts';

/** Fabric's keys below `peer.deliveryclient`. */
export interface BlocksProviderOptions {
  /** `reConnectBackoffThreshold`: maximum delay between two attempts. Default one hour. */
  readonly reconnectBackoffThresholdMs?: number;
  /** `reconnectTotalTimeThreshold`: total delay without a block after which `giveUp` is called. Default one hour. */
  readonly reconnectTotalTimeThresholdMs?: number;
  /** `connTimeout`. Default 3 seconds. */
  readonly connectionTimeoutMs?: number;
  /** `minimalReconnectInterval`: the first delay. Default 100 ms. */
  readonly minimalReconnectIntervalMs?: number;
  /** `blockCensorshipTimeoutKey`. Default 30 seconds. */
  readonly blockCensorshipTimeoutMs?: number;
  /** `policy`: with a BFT ordering service, whether to request headers from other orderers (`cluster`) or not (`simple`). */
  readonly policy?: 'cluster' | 'simple';
  /** `addressOverrides`, keyed by the address in the configuration. */
  readonly overrides?: ReadonlyMap<string, OrdererEndpoint>;
}

export type ProviderEvent =
  /** `tolerant`: the peer watches the other orderers, to notice if its current orderer withholds blocks. */
  | { readonly kind: 'tolerant' | 'trusting' }
  | { readonly kind: 'censored'; readonly address: string; readonly reason: string }
  | { readonly kind: 'subscribed'; readonly address: string; readonly from: number }
  | { readonly kind: 'failed'; readonly address: string | null; readonly reason: string; readonly failures: number }
  | { readonly kind: 'refreshed'; readonly endpoints: readonly OrdererEndpoint[] };

export interface BlocksProviderModules {
  readonly chain: FedChain;
  readonly signer: Signer;
  readonly tracer: Tracer;
  /** Opens a new connection, with the peer's TLS settings. */
  readonly connect: (endpoint: OrdererEndpoint) => GrpcClient;
  /** Called after too long without a block; true stops the provider. Only an elected leader gives up, so the default is never. */
  readonly giveUp?: () => boolean;
  readonly onEvent?: (event: ProviderEvent) => void;
  readonly now?: () => number;
  /** Returns a random number from 0 to 1. */
  readonly random?: () => number;
}

/** A stream that has stayed open this long counts as working, so earlier failures no longer lengthen the retry delay. */
const STABLE_MS = 10_000;
const REFRESHED = new Error('the orderers in the channel configuration have changed');

/**
 * Pulls a channel's blocks from one randomly chosen orderer of its ordering service. If that orderer fails, it tries the next one, with
 * increasing delays (Fabric, common/deliverclient/blocksprovider).
 *
 * The commit pipeline checks hashes and signatures, because it has to read them anyway, and reports an invalid block through {@link
 * reject}. The failure count is reset only when the chain has grown or a stream has lasted, so that an orderer that sends only invalid
 * blocks is tried less and less often.
 */
export class BlocksProvider implements BlockSource {
  readonly #options: Required<BlocksProviderOptions>;
  readonly #modules: BlocksProviderModules;
  readonly #now: () => number;
  readonly #random: () => number;
  #endpoints: readonly OrdererEndpoint[];
  /** Index of the orderer in use. */
  #index = 0;
  /** Consecutive failures without a block in between. */
  #failures = 0;
  /** Consecutive attempts without a connection. */
  #unreachable = 0;
  #failedAt = -1;
  #sleptMs = 0;
  #next = 0;
  #waitingSince: number | null = null;
  #attempt: AbortController | null = null;

  constructor(options: BlocksProviderOptions, modules: BlocksProviderModules) {
    this.#options = {
      reconnectBackoffThresholdMs: 3_600_000,
      reconnectTotalTimeThresholdMs: 3_600_000,
      connectionTimeoutMs: 3000,
      minimalReconnectIntervalMs: 100,
      blockCensorshipTimeoutMs: 30_000,
      policy: 'cluster',
      overrides: new Map(),
      ...options,
    };
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
    this.#random = modules.random ?? Math.random;
    this.#endpoints = this.#configured();
  }

  async *blocks(signal: AbortSignal): AsyncGenerator<ReceivedBlock, void> {
    this.#next = this.#modules.chain.height;
    this.#modules.onEvent?.({ kind: this.#watchesOthers ? 'tolerant' : 'trusting' });
    while (!signal.aborted) {
      if (!(await this.#backOff(signal))) {
        return;
      }
      const endpoint = this.#endpoints[this.#index % Math.max(1, this.#endpoints.length)];
      if (endpoint === undefined) {
        this.#fail(null, 'no endpoints currently defined');
        continue;
      }
      const attempt = new AbortController();
      const stop = (): void => attempt.abort(signal.reason);
      signal.addEventListener('abort', stop, { once: true });
      this.#attempt = attempt;
      try {
        yield* this.#pull(endpoint, attempt);
      } catch (error) {
        if (!signal.aborted && error !== REFRESHED) {
          this.#fail(endpoint.address, textOfError(error));
        }
      } finally {
        this.#attempt = null;
        this.#waitingSince = null;
        signal.removeEventListener('abort', stop);
      }
    }
  }

  reject(block: number, reason: string): void {
    const { address } = this.#endpoints[this.#index % Math.max(1, this.#endpoints.length)] ?? { address: null };
    this.#fail(address, `block [${block}] could not be verified: ${reason}`);
  }

  configChanged(): void {
    const endpoints = this.#configured();
    if (sameEndpoints(endpoints, this.#endpoints)) {
      return;
    }
    this.#endpoints = endpoints;
    this.#index = 0;
    this.#failures = 0;
    this.#sleptMs = 0;
    this.#modules.onEvent?.({ kind: 'refreshed', endpoints });
    this.#attempt?.abort(REFRESHED);
  }

  get #watchesOthers(): boolean {
    return this.#modules.chain.bundle.orderer?.consensusType === 'BFT' && this.#options.policy !== 'simple';
  }

  #configured(): readonly OrdererEndpoint[] {
    return shuffled(ordererEndpoints(this.#modules.chain.bundle, this.#options.overrides), this.#random);
  }

  /** Yields blocks from one orderer, until it fails or the peer switches to another. */
  async *#pull(endpoint: OrdererEndpoint, attempt: AbortController): AsyncGenerator<ReceivedBlock, void> {
    const { chain, tracer, onEvent } = this.#modules;
    const { signal } = attempt;
    const client = this.#modules.connect(endpoint);
    const sender = partyOf(endpoint, chain);
    let watching: Promise<void> = Promise.resolve();
    try {
      // Wait for an unreachable orderer to come back only if all other orderers are unreachable too.
      const failFast = ++this.#unreachable < this.#endpoints.length;
      await orAborted(client.ready(this.#options.connectionTimeoutMs, { failFast }), signal);
      this.#unreachable = 0;
      // Other peers may have sent blocks since the last connection.
      this.#next = Math.max(this.#next, chain.height);
      onEvent?.({ kind: 'subscribed', address: endpoint.address, from: this.#next });
      tracer.deliverSubscribe(chain.channelId, this.#next, sender);
      this.#waitingSince = this.#now();
      watching = this.#watch(endpoint, attempt);
      for await (const view of this.#request(client, this.#next, signal)) {
        if (view.number !== this.#next) {
          throw new Error(
            `expected block number is [${this.#next}] but actual block number inside block is [${view.number}]`,
          );
        }
        this.#waitingSince = null;
        this.#next++;
        tracer.deliverBlock(chain.channelId, view, sender);
        yield { view, sender };
        this.#waitingSince = this.#now();
      }
      throw new Error('received success for a seek that should never complete');
    } finally {
      attempt.abort();
      await watching;
      client.close();
    }
  }

  #request(client: GrpcClient, from: number, signal: AbortSignal, headersOnly = false): AsyncIterable<BlockView> {
    const { signer, chain } = this.#modules;
    const { channelId } = chain;
    const tlsCertHash = client.certificateHash;
    return deliverBlocks({ client, service: 'orderer', signer, channelId, from, headersOnly, signal, tlsCertHash });
  }

  /** With a BFT ordering service, watches whether this orderer withholds blocks. Never rejects. */
  async #watch(endpoint: OrdererEndpoint, attempt: AbortController): Promise<void> {
    const { chain, tracer } = this.#modules;
    const others = this.#endpoints.filter(({ address }) => address !== endpoint.address);
    if (!this.#watchesOthers || others.length === 0) {
      return;
    }
    const found = await watchForCensorship(
      {
        timeoutMs: this.#options.blockCensorshipTimeoutMs,
        minRetryMs: this.#options.minimalReconnectIntervalMs,
        maxRetryMs: this.#options.reconnectBackoffThresholdMs,
      },
      {
        others,
        bundle: () => chain.bundle,
        progress: () => ({ next: this.#next, waitingSince: this.#waitingSince }),
        headers: (other, from, signal) => this.#headers(other, from, signal),
        now: this.#now,
      },
      attempt.signal,
    );
    if (found !== null) {
      this.#modules.onEvent?.({ kind: 'censored', address: endpoint.address, reason: found });
      const error = `block censorship detected, endpoint: ${endpoint.address}: ${found}`;
      const problem = {
        event: 'delivery_refused',
        channelId: chain.channelId,
        other: partyOf(endpoint, chain),
      } as const;
      tracer.nodeEvent(problem, 'began', error);
      // End the problem at once, because the peer switches to another orderer and never learns whether the suspect delivers again.
      tracer.nodeEvent(problem, 'ended', NO_LONGER_ATTEMPTED);
      attempt.abort(new Error(error));
    }
  }

  async *#headers(endpoint: OrdererEndpoint, from: number, signal: AbortSignal): AsyncGenerator<BlockView, void> {
    const client = this.#modules.connect(endpoint);
    try {
      await orAborted(client.ready(this.#options.connectionTimeoutMs), signal);
      yield* this.#request(client, from, signal, true);
    } finally {
      client.close();
    }
  }

  #fail(address: string | null, reason: string): void {
    const { height } = this.#modules.chain;
    const hasLasted = this.#waitingSince !== null && this.#now() - this.#waitingSince >= STABLE_MS;
    if (height > this.#failedAt || hasLasted) {
      this.#failures = 0;
      this.#sleptMs = 0;
    }
    this.#failedAt = height;
    this.#failures++;
    this.#index = (this.#index + 1) % Math.max(1, this.#endpoints.length);
    this.#modules.onEvent?.({ kind: 'failed', address, reason, failures: this.#failures });
  }

  /** Returns false if the provider should stop. */
  async #backOff(signal: AbortSignal): Promise<boolean> {
    if (this.#failures > 0 && this.#modules.chain.height <= this.#failedAt) {
      if (this.#sleptMs > this.#options.reconnectTotalTimeThresholdMs && this.#modules.giveUp?.() === true) {
        return false;
      }
      const wait = this.#wait();
      this.#sleptMs += wait;
      await sleep(wait, signal);
    }
    return !signal.aborted;
  }

  /**
   * Delay before the next attempt. With a BFT service it doubles with each round over all orderers, otherwise it grows by a fifth with each
   * failure. Random jitter reduces it by up to a fifth.
   */
  #wait(): number {
    const { minimalReconnectIntervalMs: firstMs, reconnectBackoffThresholdMs: maxMs } = this.#options;
    const bft = this.#modules.chain.bundle.orderer?.consensusType === 'BFT';
    const retry = bft ? Math.floor(this.#failures / Math.max(1, this.#endpoints.length)) : this.#failures - 1;
    return backoffDelay(retry, { firstMs, maxMs, factor: bft ? 2 : 1.2, jitter: 0.2 }, this.#random);
  }
}

/** The orderer at an address, with its identity if the configuration names it as a BFT consenter. */
function partyOf({ address }: OrdererEndpoint, { bundle }: FedChain): Party {
  const consenter = bundle.orderer?.consenters.find(({ host, port }) => joinHostPort(host, port) === address);
  const identity = consenter === undefined ? null : identityOf(serializedIdentity(consenter));
  return { kind: 'orderer', address, ...(identity === null ? {} : { identity }) };
}
