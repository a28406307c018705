import { EnvelopeView } from '#node/protos/envelopeView.ts';
import { ProtoError } from '#node/protos/protoError.ts';
import type { ChannelBundle } from '../../../channel/bundle.ts';
import type { ChannelCluster } from '../../cluster/cluster.ts';
import { type OrdererError, textOfError } from '../../ordererError.ts';
import type { AcceptedMessages } from './accepted/acceptedMessages.ts';
import type { HandedMessage } from './accepted/acceptedTypes.ts';
import type { BlockProposer, Proposal } from './blockProposer.ts';
import type { ChainContext } from './chainContext.ts';

export interface MessageRouterModules {
  readonly link: ChannelCluster;
  readonly accepted: Pick<AcceptedMessages, 'accept' | 'isFull'>;
  /** Null unless this orderer leads. */
  readonly proposer: () => BlockProposer | null;
}

/** Takes messages to the leader: those that this orderer has accepted, and those that other consenters forward to it. */
export class MessageRouter {
  readonly #context: ChainContext;
  readonly #modules: MessageRouterModules;
  #lastForward: Promise<void> | null = null;

  constructor(context: ChainContext, modules: MessageRouterModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /** Resolves when the connection has taken all forwarded messages or has failed, or after a time. */
  async forwarded(limitMs: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = this.#context.clock.after(limitMs, resolve);
    await Promise.race([this.#lastForward?.catch(() => {}), promise]);
    timer.cancel();
  }

  /** @returns for a forward, a promise that rejects if the message may not have left this node */
  handOver(message: HandedMessage, leader: number): Promise<void> | undefined {
    const { tracer, support } = this.#context;
    if (message.late !== null) {
      tracer.orderForward({ channelId: support.channelId, txId: txIdOf(message.envelope), ...message.late });
    }
    if (leader === this.#context.id) {
      return this.#modules.proposer()?.push(message);
    }
    const gatherMs = gatherMsOf(support.bundle);
    this.#lastForward = this.#modules.link.submit(leader, message.envelope.bytes, message.configSequence, gatherMs);
    return this.#lastForward;
  }

  /**
   * A consenter that does not lead drops the message. Passing it on would duplicate it, because its sender hands it to the next leader.
   * A Go orderer does not, so its message is kept like one of a client.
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
