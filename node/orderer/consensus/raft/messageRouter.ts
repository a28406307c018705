import { orTimeout } from '#base/race.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChannelCluster } from '../../cluster/cluster.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { Payloads } from '../payloads/payloads.ts';
import { BY_ID, decodeReference, encodeReference, type Reference } from '../payloads/reference.ts';
import type { AcceptedMessages } from './accepted/acceptedMessages.ts';
import type { HandedMessage } from './accepted/acceptedTypes.ts';
import type { BlockProposer, Proposal } from './blockProposer.ts';
import type { ChainContext } from './chainContext.ts';

export interface MessageRouterModules {
  readonly link: ChannelCluster;
  readonly accepted: Pick<AcceptedMessages, 'accept' | 'isFull'>;
  readonly payloads: Payloads;
  /** Null unless this orderer leads. */
  readonly proposer: () => BlockProposer | null;
}

/** Takes messages to the leader: those that this orderer has accepted, and those that other consenters forward to it. */
export class MessageRouter {
  readonly #context: ChainContext;
  readonly #modules: MessageRouterModules;
  #lastForward: Promise<void> | null = null;
  #lastReplication: Promise<unknown> | null = null;
  /** Rises when the term or its leader changes. */
  #epoch = 0;
  #isFinishing = false;

  constructor(context: ChainContext, modules: MessageRouterModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /** Resolves when the connection has taken all forwarded messages or has failed, or after a time. */
  async forwarded(limitMs: number): Promise<void> {
    await orTimeout(Promise.allSettled([this.#lastForward]), limitMs, () => {}, this.#context.clock);
  }

  /** Call it for a stop. Messages then no longer wait for their payloads to be stored. Resolves when the waiting ones are handed over. */
  async finish(): Promise<void> {
    this.#isFinishing = true;
    this.#modules.payloads.giveUp();
    await this.#lastReplication;
  }

  /** Messages that still wait for their payload to be stored stay on this node. */
  leaderLost(): void {
    this.#epoch++;
    this.#modules.payloads.giveUp();
  }

  /** @returns for a forward or a message that is ordered by ID, a promise that rejects if the message may not have left this node */
  handOver(message: HandedMessage, leader: number): Promise<void> | undefined {
    const { tracer, support } = this.#context;
    if (message.late !== null) {
      tracer.orderForward({ channelId: support.channelId, txId: txIdOf(message.envelope), ...message.late });
    }
    const { payloads } = this.#modules;
    if (!payloads.isActive || this.#isFinishing) {
      return this.#give(message, leader, null);
    }
    // Send a retry in full, because the leader may have dropped the last copy for lack of its payload.
    const isRetry = message.attempt > 1 && message.late?.reason === 'retry';
    const epoch = this.#epoch;
    const replication = payloads.replicate(message.kind === 'config' || isRetry ? null : message.envelope);
    this.#lastReplication = replication;
    return replication.then((reference) => {
      if (epoch !== this.#epoch) {
        throw new OrdererError('unavailable', 'the leader has changed');
      }
      return this.#give(message, leader, reference);
    });
  }

  /**
   * A consenter that does not lead drops the message. Passing it on would duplicate it, because its sender hands it to the next leader.
   * A Go orderer does not resend, so its message is kept like a client's message.
   * @returns a promise if the sender must wait before its next message
   */
  submitted(from: number, bytes: Uint8Array, configSequence: number, isLastCopy: boolean): Promise<void> | undefined {
    const { metrics, log } = this.#context;
    const { accepted } = this.#modules;
    const proposer = this.#modules.proposer();
    const isLeading = proposer !== null && !proposer.isFinishing;
    if (!isLeading && (!isLastCopy || accepted.isFull)) {
      metrics.proposalFailures.inc();
      return undefined;
    }
    try {
      if (bytes[0] === BY_ID && isLeading) {
        return this.#referenced(proposer, decodeReference(bytes), { from, configSequence });
      }
      const envelope = EnvelopeView.fromBytes(bytes);
      const kind = envelope.channelHeader.typeName === 'CONFIG' ? 'config' : 'normal';
      if (isLeading) {
        return proposer.push({ envelope, kind, configSequence, from });
      }
      accepted.accept(envelope, kind, configSequence).catch(() => metrics.proposalFailures.inc());
      return undefined;
    } catch (error) {
      if (!(error instanceof ProtoError)) {
        throw error;
      }
      metrics.proposalFailures.inc();
      log.warn(`Dropped a malformed message of consenter ${from}: ${error.message}`);
      return undefined;
    }
  }

  /** A configuration forbids a message that this orderer has accepted. */
  dropped({ envelope }: Pick<Proposal, 'envelope'>, error: OrdererError): void {
    const { metrics, tracer, support } = this.#context;
    metrics.proposalFailures.inc();
    tracer.orderDrop(support.channelId, txIdOf(envelope), textOfError(error));
  }

  duplicated(envelope: EnvelopeView, blockNumber: number): void {
    const { metrics, log } = this.#context;
    metrics.duplicates.inc();
    log.warn(
      `Transaction ${txIdOf(envelope)} is in block [${blockNumber}] a second time. Peers mark that copy DUPLICATE_TXID`,
    );
  }

  #give(message: HandedMessage, leader: number, reference: Reference | null): Promise<void> | undefined {
    const { id, support } = this.#context;
    if (leader === id) {
      return this.#modules.proposer()?.push(reference === null ? message : { ...message, reference });
    }
    const bytes = reference === null ? message.envelope.bytes : encodeReference(reference);
    this.#lastForward = this.#modules.link.submit(leader, bytes, message.configSequence, gatherMsOf(support.bundle));
    return this.#lastForward;
  }

  /** The sender has waited for this orderer to store the payload. If that is gone already, the sender repeats the message in full. */
  #referenced(
    proposer: BlockProposer,
    reference: Reference,
    origin: { readonly from: number; readonly configSequence: number },
  ): Promise<void> | undefined {
    const envelope = this.#modules.payloads.stored(reference);
    if (envelope === null) {
      this.#context.metrics.proposalFailures.inc();
      return undefined;
    }
    return proposer.push({ envelope, kind: 'normal', reference, ...origin });
  }
}

/**
 * The least time between two writes to the leader. A write costs both ends more than checking an envelope, so under load several share
 * one. The wait stays small beside the time that a block takes: none for blocks of a few messages, 20 ms for blocks of 100 or more.
 */
function gatherMsOf({ orderer }: ChannelBundle): number {
  return orderer === null ? 0 : Math.min(20, orderer.batchSize.maxMessageCount / 5, orderer.batchTimeoutMs / 20);
}

function txIdOf(envelope: EnvelopeView): string {
  return envelope.channelHeader.txId;
}
