import { getOrMake } from '#base/getOrMake.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ordererTlsRoots } from '#node/deliver/ordererEndpoints.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { Timer } from '#base/clock.ts';
import type { ChannelCluster, Cluster } from '../../cluster/cluster.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { PayloadContext } from '../payloads/payloadContext.ts';
import { Payloads } from '../payloads/payloads.ts';
import { covers, decodeReference, encodeReference, payloadOf, type Reference } from '../payloads/reference.ts';
import { consentersOf } from '#fabric/ordering/membership.ts';

export interface PayloadCarrierModules extends Omit<PayloadContext, 'link'> {
  readonly support: ConsenterSupport;
  readonly cluster: Cluster;
  readonly seatIn: (bundle: ChannelBundle) => number;
}

/** Posts a reference, or for null the whole envelope. It resolves when Kafka has the message. */
type Produce = (reference: Uint8Array | null) => Promise<void>;

/** A reference that this orderer has posted and has not read back. */
interface Posted {
  readonly reference: Reference;
  /** Whether the reference was ordered. */
  readonly wasOrdered: PromiseWithResolvers<boolean>;
  readonly timer: Timer;
}

const READ_BACK_MS = 30_000;
const nothing = (): void => {};

/**
 * Ordering by ID on Kafka. Every orderer skips a reference whose lease does not cover its block. So Broadcast answers only when this
 * orderer has read its own reference back, or has posted the whole envelope instead.
 */
export class PayloadCarrier {
  readonly #modules: PayloadCarrierModules;
  readonly #link: ChannelCluster;
  readonly #payloads: Payloads;
  /** IDs in the cluster by client certificate. They mean nothing to other orderers. */
  readonly #ids = new Map<string, number>();
  /** By hash. A client can submit an envelope twice. */
  readonly #posted = new Map<string, Set<Posted>>();
  readonly #posts = new Set<Promise<void>>();
  readonly #waiting = { size: 0, bytes: 0 };
  #bundle: ChannelBundle | null = null;
  #isClosed = false;

  constructor(modules: PayloadCarrierModules) {
    this.#modules = modules;
    this.#link = modules.cluster.open(modules.support.channelId, {
      onConsensus: nothing,
      // Ignore forwarded envelopes. They come from an orderer that has already migrated to Raft, and it will send them again.
      onSubmit: () => undefined,
      onPayloads: (from, message) => this.#payloads.receive(from, message),
      onStreamFailure: (to) => this.#payloads.streamFailed(to),
    });
    this.#payloads = new Payloads({ ...modules, link: this.#link }, { waiting: this.#waiting, required: () => null });
    this.#configure();
  }

  /**
   * Takes every message that the consenter accepts, and calls `produce` in the order of its calls. If a reference is skipped, it calls
   * `produce` again, for the whole envelope.
   * @param sequence of the configuration that the message was checked under
   * @throws OrdererError
   */
  post(envelope: EnvelopeView, kind: 'normal' | 'config', sequence: number, produce: Produce): Promise<void> {
    if (!this.#payloads.isActive) {
      return produce(null);
    }
    const count = (sign: number): void => {
      this.#waiting.size += sign;
      this.#waiting.bytes += sign * envelope.bytes.length;
    };
    count(1);
    const post = this.#payloads
      .replicate(kind === 'normal' ? envelope : null)
      // An envelope that is ordered by ID is never checked again. So post it in full if it was checked under another configuration.
      .then((reference) => (reference?.sequence === sequence ? this.#postById(reference, produce) : produce(null)))
      .finally(() => {
        count(-1);
        this.#posts.delete(post);
      });
    this.#posts.add(post);
    return post;
  }

  /**
   * Call it for each reference that is read, also when it is read again, after all blocks before it are written.
   * @param blockFor the number of the block that a message of this size would go into
   * @returns an envelope that is valid under the configuration in force; null to skip the reference. Equal on every orderer
   * @throws OrdererError `unavailable` if no consenter gave the payload; ProtoError; the signal's reason
   */
  async resolve(
    bytes: Uint8Array,
    blockFor: (size: number) => number,
    signal: AbortSignal,
  ): Promise<EnvelopeView | null> {
    const reference = decodeReference(bytes);
    const { hash, size, until, sequence } = reference;
    const isCovered = covers(reference, blockFor(size), this.#modules.support.bundle.sequence);
    const posted = this.#posted.get(hash)?.values();
    const own = posted?.find((one) => one.reference.until === until && one.reference.sequence === sequence);
    if (own !== undefined) {
      this.#forget(own).resolve(isCovered);
    }
    return isCovered ? ((await this.#payloads.resolve([reference], signal))[0] as EnvelopeView) : null;
  }

  /** Call it for each block that this orderer has cut, or pulled without reading its records. */
  appended(block: BlockView, origin: 'cut' | 'pulled', isDurable: boolean): void {
    const { height, bundle } = this.#modules.support;
    this.#configure();
    if (isDurable) {
      this.#payloads.release(height);
    }
    for (const bytes of origin === 'pulled' && this.#posted.size > 0 ? block.data : []) {
      const [own] = this.#posted.get(payloadOf(bytes).hash) ?? [];
      if (own !== undefined) {
        this.#forget(own).resolve(true);
      }
    }
    // Give up references whose lease has ended. No later block can hold them, and this orderer may never read them back.
    for (const own of this.#allPosted().filter(({ reference }) => !covers(reference, height, bundle.sequence))) {
      this.#forget(own).resolve(false);
    }
  }

  /** Resolves when each message that was accepted so far has its answer. Messages no longer wait for their payloads to be stored. */
  async drained(): Promise<void> {
    this.#payloads.giveUp();
    await Promise.allSettled(this.#posts);
  }

  /** Rejects the posts that wait. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#payloads.giveUp();
    for (const own of this.#allPosted()) {
      this.#forget(own).reject(undecided('chain is stopped'));
    }
    this.#link.close();
    await this.#modules.store.close();
  }

  async #postById(reference: Reference, produce: Produce): Promise<void> {
    const { clock, support } = this.#modules;
    if (this.#isClosed || !covers(reference, support.height, support.bundle.sequence)) {
      return produce(null);
    }
    const expire = (): void => this.#forget(own).reject(undecided('this orderer is behind with reading from Kafka'));
    const own: Posted = { reference, wasOrdered: Promise.withResolvers(), timer: clock.after(READ_BACK_MS, expire) };
    this.#posted.set(reference.hash, (this.#posted.get(reference.hash) ?? new Set<Posted>()).add(own));
    // Do not wait for the acknowledgement, because the record can be read back before it arrives.
    produce(encodeReference(reference)).catch((error: unknown) => this.#forget(own).reject(error));
    return (await own.wasOrdered.promise) ? undefined : produce(null);
  }

  #allPosted(): Posted[] {
    return this.#posted
      .values()
      .flatMap((all) => all)
      .toArray();
  }

  #forget(own: Posted): Posted['wasOrdered'] {
    const { hash } = own.reference;
    const all = this.#posted.get(hash);
    if (all?.delete(own) === true && all.size === 0) {
      this.#posted.delete(hash);
    }
    own.timer.cancel();
    return own.wasOrdered;
  }

  #configure(): void {
    const { support, seatIn } = this.#modules;
    const { bundle } = support;
    if (bundle === this.#bundle) {
      return;
    }
    this.#bundle = bundle;
    const members = (consentersOf(bundle) ?? []).map((one) => {
      const key = Buffer.from(one.clientCertificate).toString('latin1');
      return Object.assign({ id: getOrMake(this.#ids, key, () => this.#ids.size + 1) }, one);
    });
    const self = members[seatIn(bundle)]?.id ?? 0;
    const ids = members.map(({ id }) => id);
    this.#payloads.configure(bundle, self, ids);
    this.#link.configure(self === 0 ? [] : members.filter(({ id }) => id !== self), ordererTlsRoots(bundle));
  }
}

function undecided(reason: string): OrdererError {
  return new OrdererError('unavailable', `${reason}. The transaction may still be ordered`);
}
