import { sameBytes } from '#base/bytes.ts';
import { consentersOf } from '#fabric/ordering/membership.ts';
import type { KafkaContext } from './kafkaContext.ts';
import type { ConnectMessage } from './kafkaMessage.ts';
import { blocksMissing, topicOfOtherChain } from './topicFailures.ts';

export function ownConnect({ support, genesisHash, seatIn }: KafkaContext): ConnectMessage {
  const { number: blockNumber, hash: blockHash } = support.lastBlock;
  return { kind: 'connect', consenter: seatIn(support.bundle), genesisHash, blockNumber, blockHash };
}

/**
 * The start of a topic that the ledger does not name yet. The topic continues the chain once every consenter has said so in it, about the
 * same block. A consenter that has cut a later block from another topic never does, so two topics cannot give two chains.
 */
export class TopicOpening {
  readonly #context: KafkaContext;
  readonly #own: ConnectMessage;
  /** Endpoints of the consenters that have not connected, by their position. */
  readonly #missing: Map<number, string>;
  #isClaimed = false;

  constructor(context: KafkaContext) {
    const { support } = context;
    this.#context = context;
    this.#own = ownConnect(context);
    this.#missing = new Map(consentersOf(support.bundle)?.map(({ endpoint }, seat) => [seat, endpoint]));
  }

  get isComplete(): boolean {
    return this.#missing.size === 0;
  }

  /** Whether the topic has this orderer's message. */
  get hasOwn(): boolean {
    return !this.#missing.has(this.#own.consenter);
  }

  get obstacle(): string {
    const { channelId, lastBlock } = this.#context.support;
    const remedy =
      lastBlock.number === 0
        ? 'Join them to the channel'
        : 'Start them with the ID of the topic in Kafka.AdoptTopicIDs, and let them reach each other';
    return `waiting for these consenters to connect to Kafka topic ${channelId} at block ${lastBlock.number}: ${[...this.#missing.values()].join(', ')}. ${remedy}`;
  }

  /** @throws OrdererError `corrupt` if another chain connected first, or this chain connected at a later block */
  connected({ consenter, genesisHash, blockNumber, blockHash }: ConnectMessage): void {
    if (sameBytes(genesisHash, this.#own.genesisHash)) {
      this.#isClaimed = true;
      // Refuse if this ledger is behind. The consenters of an old block could otherwise open the topic a second time, among themselves.
      if (blockNumber > this.#own.blockNumber) {
        throw blocksMissing(this.#context.support.channelId, blockNumber);
      }
    } else if (!this.#isClaimed) {
      throw topicOfOtherChain(this.#context.support.channelId);
    }
    if (sameBytes(blockHash, this.#own.blockHash)) {
      this.#missing.delete(consenter);
    }
  }
}
