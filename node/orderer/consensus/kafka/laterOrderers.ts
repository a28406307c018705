import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ordererEndpoints } from '#node/deliver/ordererEndpoints.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { configEnvelopeOf } from '../../messageProcessor.ts';
import type { ConsenterSupport } from '../consenter.ts';
import { decodeMessage } from './kafkaMessage.ts';
import type { Partition, PartitionState } from './partition.ts';

/**
 * Finds the orderers that a configuration further on in the topic adds. When the consenters in the ledger have lost a payload or are gone,
 * only the added orderers have its block. The configuration is not verified, so it only supplies addresses to pull verified blocks from.
 */
export class LaterOrderers {
  #searched = { topicId: '', end: 0 };
  #found: { readonly sequence: number; readonly addresses: readonly string[] } | null = null;

  /** The addresses of the orderers that the configuration in force does not name. */
  addressesBeyond(bundle: ChannelBundle): readonly string[] {
    if (this.#found === null || this.#found.sequence < bundle.sequence) {
      return [];
    }
    const known = addressesOf(bundle);
    return this.#found.addresses.filter((address) => !known.includes(address));
  }

  /** Reads each record once. @throws PartitionError */
  async search(support: ConsenterSupport, partition: Partition, topic: PartitionState, from: number): Promise<void> {
    const { topicId, endOffset } = topic;
    let offset = Math.max(from, this.#searched.topicId === topicId ? this.#searched.end : 0);
    while (offset < endOffset) {
      for (const record of (await partition.fetch(offset)).records) {
        this.#read(support.channelId, record.value);
        offset = record.offset + 1;
      }
      this.#searched = { topicId, end: offset };
    }
  }

  #read(channelId: string, value: Uint8Array): void {
    try {
      const message = decodeMessage(value);
      if (message !== 'unknown' && message?.kind === 'config' && message.sequence >= (this.#found?.sequence ?? 0)) {
        const { config } = configEnvelopeOf(EnvelopeView.fromBytes(message.body));
        const bundle = ChannelBundle.fromConfig(channelId, config as NonNullable<typeof config>);
        this.#found = { sequence: message.sequence, addresses: addressesOf(bundle) };
      }
    } catch {
      // A record that cannot be read is reported when the cutter reaches it.
    }
  }
}

function addressesOf(bundle: ChannelBundle): string[] {
  return ordererEndpoints(bundle).map(({ address }) => address);
}
