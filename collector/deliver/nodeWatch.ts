import type { Logger } from 'pino';
import { hostOf } from '#base/address.ts';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { BlockConnection } from './blockConnection.ts';
import { channelsRefused, type DeliverFault, explain, faultOf } from './explain.ts';
import { type ChannelPeer, channelsInMetrics } from './peerQueries.ts';
import type { DeliverTarget } from './targets.ts';

/** How long to wait before repeating a refused request, because the peer logs a warning for each refusal. */
const AFTER_REFUSAL_MS = { channels: 60_000, peers: 600_000 } as const;
/** The list of peers is requested less often than the list of channels, because each channel takes a request. */
const ROUNDS_PER_DISCOVERY = 3;
/** Warn only after this many failures, because a node that starts together with FTL is briefly unreachable. */
const WARN_AT_FAILURE = 6;

interface Options {
  readonly retryMs: number;
  readonly channelsMs: number;
}

interface Modules {
  readonly logger: Pick<Logger, 'warn'>;
  readonly onChange: () => void;
}

/** Keeps track of the channels of one node, and of their peers. A node whose channels are configured is not queried. */
export class NodeWatch {
  readonly target: DeliverTarget;
  /** By channel. */
  readonly peers = new Map<string, readonly ChannelPeer[]>();
  hasAsked: boolean;
  /** Why the node did not return its list of channels. */
  fault: DeliverFault | null = null;
  readonly #options: Options;
  readonly #modules: Modules;
  readonly #stop = new AbortController();
  /** When the node last refused to list a channel's peers. The key null is for the list of channels. */
  readonly #refusedAt = new Map<string | null, number>();
  #channels: readonly string[] | null;
  /** The connection stays open, because Go's peer logs each connection that ends. */
  #connection: BlockConnection | undefined;
  /** The node's address according to discovery. The target's address may differ, behind an ingress or a forwarded port. */
  #ownAddress: string | undefined;
  #isStarted = false;
  /** The number of failures since the last answer. */
  #failures = 0;

  constructor(target: DeliverTarget, options: Options, modules: Modules) {
    this.target = target;
    this.#options = options;
    this.#modules = modules;
    this.#channels = target.channels ?? null;
    this.hasAsked = target.channels !== undefined;
  }

  start(): void {
    if (this.target.channels === undefined && !this.#isStarted) {
      this.#isStarted = true;
      void this.#run(this.#stop.signal).finally(() => this.#disconnect());
    }
  }

  stop(): void {
    this.#stop.abort();
  }

  /** Returns the node's channels from its own answer, or else from the other nodes' discovery results. */
  channels(all: readonly NodeWatch[]): readonly string[] {
    if (this.#channels !== null || this.fault?.code !== 'no_access') {
      return this.#channels ?? [];
    }
    const told = all.flatMap((other) =>
      (other.#channels ?? []).filter(
        (channel) => this.target.service === 'orderer' || other.peers.get(channel)?.some((peer) => this.is(peer)),
      ),
    );
    return [...new Set([...told, ...(this.target.expectedChannels ?? [])])];
  }

  is(peer: ChannelPeer): boolean {
    const { node, address, serverName } = this.target;
    const names = new Set([node?.name, serverName, this.#ownAddress].filter((name) => name !== 'localhost'));
    return (
      (node?.msp ?? peer.msp) === peer.msp &&
      (peer.address === address || [peer.name, peer.address, hostOf(peer.address)].some((name) => names.has(name)))
    );
  }

  /** Never rejects. */
  async #run(signal: AbortSignal): Promise<void> {
    const { retryMs, channelsMs } = this.#options;
    for (let round = 0; !signal.aborted; round++) {
      try {
        await this.#ask(round, signal);
        this.#failures = 0;
      } catch (error) {
        this.fault = explain(error, this.target, null);
        // Forget earlier refusals, because the node may come back as part of another network.
        this.#refusedAt.clear();
        if (++this.#failures === WARN_AT_FAILURE && !signal.aborted) {
          this.#modules.logger.warn(
            { code: this.fault.code, reason: this.fault.message },
            'failed to list channels, retrying',
          );
        }
      }
      // Disconnect after a fault, so that the next connection reads certificates that may have been renewed.
      if (this.fault !== null) {
        this.#disconnect();
      }
      this.hasAsked = true;
      this.#modules.onChange();
      await sleep(
        this.#failures === 0 ? channelsMs : backoffDelay(this.#failures, { firstMs: retryMs, maxMs: channelsMs }),
        signal,
      );
    }
  }

  async #ask(round: number, signal: AbortSignal): Promise<void> {
    const { operations, service, msp } = this.target;
    const connection = (this.#connection ??= new BlockConnection(this.target));
    this.#channels =
      (await this.#askChannels(connection, signal)) ??
      (operations === undefined ? null : await channelsInMetrics(operations, signal));
    this.fault = this.#channels === null ? faultOf('no_access', channelsRefused(this.target)) : null;
    this.#modules.onChange();
    const channels = this.#channels ?? [];
    for (const channel of this.peers.keys().filter((one) => !channels.includes(one))) {
      this.peers.delete(channel);
    }
    // Skip discovery for orderers and peer identities. It serves only a channel's writers, and a peer is usually not a writer.
    if (service === 'orderer' || (typeof msp !== 'string' && IdentityView.fromBytes(msp.identity).role === 'peer')) {
      return;
    }
    // Ask in each of the first rounds, because peers that start together with FTL need a moment to find each other.
    const isDue = round < ROUNDS_PER_DISCOVERY || round % ROUNDS_PER_DISCOVERY === 0;
    for (const channel of channels) {
      if (this.#mayAsk(channel) && (isDue || !this.peers.has(channel))) {
        // If discovery fails, keep the known peers and continue, because pulling blocks does not depend on discovery.
        const peers = await connection.peers(channel, signal).catch(() => this.peers.get(channel) ?? []);
        this.peers.set(channel, peers ?? []);
        const [self, ...others] = (peers ?? []).filter(({ isUnsigned }) => isUnsigned);
        if (self !== undefined && self.address !== '' && others.length === 0) {
          this.#ownAddress = self.address;
        }
        if (peers === null) {
          this.#refusedAt.set(channel, Date.now());
        }
      }
    }
  }

  /** Null if the identity may not ask. */
  async #askChannels(connection: BlockConnection, signal: AbortSignal): Promise<readonly string[] | null> {
    const { service, node, mspId } = this.target;
    if (service === 'orderer' || (node?.msp ?? mspId) !== mspId || !this.#mayAsk(null)) {
      return null;
    }
    try {
      return await connection.channels(signal, this.#failures);
    } catch (error) {
      const { code, message } = explain(error, this.target, null);
      if (code !== 'no_access') {
        throw error;
      }
      if (!this.#refusedAt.has(null)) {
        this.#modules.logger.warn({ code, reason: message }, 'failed to list channels, retrying');
      }
      this.#refusedAt.set(null, Date.now());
      return null;
    }
  }

  #disconnect(): void {
    this.#connection?.[Symbol.dispose]();
    this.#connection = undefined;
  }

  #mayAsk(channel: string | null): boolean {
    return (
      Date.now() - (this.#refusedAt.get(channel) ?? -Infinity) >=
      AFTER_REFUSAL_MS[channel === null ? 'channels' : 'peers']
    );
  }
}
