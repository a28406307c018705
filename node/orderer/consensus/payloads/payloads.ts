import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { textOfError } from '#fabric/ordering/ordererError.ts';
import { channelOptionsOf } from '../raft/channelOptions.ts';
import { answerFetch, Fetcher } from './fetcher.ts';
import type { Holders, Ordering, PayloadContext } from './payloadContext.ts';
import { decodePayloadMessage, encodePayloadMessage } from './payloadMessage.ts';
import { type Payload, type PayloadId, payloadOf, type Reference } from './reference.ts';
import { Replicator } from './replicator.ts';

const WARNING_INTERVAL_MS = 60_000;

/**
 * Ordering by ID for one channel, whatever its consensus. It carries the envelopes, and consensus orders references to them:
 *
 * ```
 * replicator.ts     to all consenters, until a majority has them on disk     payloadStore.ts
 * consensus         orders a reference if its lease covers the block         reference.ts
 * fetcher.ts        from the own store, or from a store or block of another consenter
 * ```
 *
 * An envelope that cannot go this way goes through consensus in full, so a full store or a lease that has ended never stops the channel.
 */
export class Payloads {
  readonly #context: PayloadContext;
  readonly #replicator: Replicator;
  readonly #fetcher: Fetcher;
  #holders: Holders | null = null;
  #others: readonly number[] = [];
  #warnedAt = -Infinity;

  constructor(context: PayloadContext, ordering: Ordering) {
    this.#context = context;
    this.#fetcher = new Fetcher(context);
    this.#replicator = new Replicator({
      ...context,
      ...ordering,
      holders: () => this.#holders,
      keep: (payloads, until) => this.#keep(payloads, until),
    });
  }

  /** Whether messages must pass `replicate`: the channel orders by ID, or earlier messages are still on their way. */
  get isActive(): boolean {
    return this.#holders !== null || !this.#replicator.isIdle;
  }

  /** Takes the configuration in force. @param consenters their IDs in the cluster */
  configure(bundle: ChannelBundle, self: number, consenters: readonly number[]): void {
    const others = consenters.filter((id) => id !== self);
    const isOn = bundle.orderer?.capabilities.orderById === true && consenters.includes(self);
    if (isOn && this.#holders === null) {
      this.#context.log.info('This channel orders transactions by ID');
    }
    this.#others = others;
    this.#holders = isOn ? { sequence: bundle.sequence, self, others, options: channelOptionsOf(bundle) } : null;
  }

  /** See `Replicator.replicate`. */
  replicate(envelope: EnvelopeView | null): Promise<Reference | null> {
    return this.#replicator.replicate(this.#holders === null ? null : envelope);
  }

  /** Lets the calls of `replicate` resolve at once. */
  giveUp(): void {
    this.#replicator.giveUp();
  }

  /** Reads an envelope from this orderer's store. */
  stored({ hash }: PayloadId): EnvelopeView | null {
    const bytes = this.#context.store.get(hash);
    return bytes === null ? null : EnvelopeView.fromBytes(bytes);
  }

  /** See `Fetcher.resolve`. */
  async resolve(ids: readonly PayloadId[], signal: AbortSignal): Promise<EnvelopeView[]> {
    return (await this.#fetcher.resolve(ids, this.#others, signal)).map((bytes) => EnvelopeView.fromBytes(bytes));
  }

  /** See `PayloadStore.release`. */
  release(height: number): void {
    const { store, metrics } = this.#context;
    if (store.bytes > 0) {
      void store.release(height).then(() => metrics.stored(store.bytes));
    }
  }

  /** Takes a message of another consenter. @throws ProtoError */
  receive(from: number, bytes: Uint8Array): void {
    const message = decodePayloadMessage(bytes);
    const { kind, request } = message;
    // Errors in answering are ignored, because the sender's timeout covers a missing answer.
    if (kind === 'store') {
      const payloads = message.items.map(payloadOf);
      this.#keep(payloads, message.position)
        .then((isStored) => encodePayloadMessage({ kind: isStored ? 'stored' : 'refused', request }))
        .then((answer) => this.#context.link.sendPayloads(from, answer))
        .catch(() => {});
      this.#fetcher.arrived(payloads);
    } else if (kind === 'fetch') {
      answerFetch(this.#context, from, message).catch(() => {});
    } else if (kind === 'stored' || kind === 'refused') {
      this.#replicator.answered(from, request, kind === 'stored');
    } else {
      this.#fetcher.answered(from, message);
    }
  }

  streamFailed(to: number): void {
    this.#replicator.streamFailed(to);
    this.#fetcher.streamFailed(to);
  }

  async #keep(payloads: readonly Payload[], until: number): Promise<boolean> {
    const { store, metrics, log, clock } = this.#context;
    try {
      await store.put(payloads, until);
      metrics.stored(store.bytes);
      return true;
    } catch (error) {
      if (clock.now() - this.#warnedAt >= WARNING_INTERVAL_MS) {
        this.#warnedAt = clock.now();
        log.warn(`Failed to store payloads: ${textOfError(error)}. They are fetched when needed, or ordered in full`);
      }
      return false;
    }
  }
}
