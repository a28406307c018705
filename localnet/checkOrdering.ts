import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { encodeConfig } from '#fabric/channel/configGroup.ts';
import { checkedBftConfig } from '#fabric/ordering/bftConfig.ts';
import { brokersOf } from '#node/orderer/consensus/kafka/kafkaConsensus.ts';
import { checkedRaftMetadata } from '#fabric/ordering/raftMetadata.ts';
import { textOfError } from '#base/errorText.ts';
import { NetworkError } from './networkError.ts';

/** @throws NetworkError `bad_layout` with the layout's key, if orderers would refuse the configuration */
export function checkOrdering(bundle: ChannelBundle): void {
  const type = bundle.orderer?.consensusType;
  if (type === 'BFT') {
    checkKey(bundle, 'bft', checkBft);
  } else {
    checkKey(bundle, 'raft', checkedRaftMetadata);
  }
  if (type === 'kafka') {
    checkKey(bundle, 'brokers', brokersOf);
  }
}

/** An update carries the whole configuration, and the changes with their signatures. */
const UPDATE_SIZE_FACTOR = 2;

/** Catches BFT options that orderers accept, but that make them refuse requests or replace one honest leader after another. */
function checkBft(bundle: ChannelBundle): void {
  const { options } = checkedBftConfig(bundle);
  const minKiB = Math.ceil((UPDATE_SIZE_FACTOR * encodeConfig(bundle.config).length) / 1024);
  if (options.requestMaxBytes < minKiB * 1024) {
    const key = options.requestMaxBytes < options.requestBatchMaxBytes ? 'requestMaxBytes' : 'batch.absoluteMaxBytes';
    throw new Error(
      `orderers would refuse every request above ${options.requestMaxBytes} bytes, also the configuration update that raises this limit. Set ${key} to at least ${minKiB * 1024}, or remove it`,
    );
  }
  if (options.requestBatchMaxInterval >= options.requestForwardTimeout + options.requestComplainTimeout) {
    throw new Error(
      'followers would replace each leader while it fills a block. Set requestBatchMaxInterval below requestForwardTimeout plus requestComplainTimeout',
    );
  }
  if (options.leaderHeartbeatCount < 2) {
    throw new Error('each heartbeat would come too late. Set leaderHeartbeatCount to 2 or more');
  }
}

function checkKey(bundle: ChannelBundle, key: string, check: (bundle: ChannelBundle) => unknown): void {
  try {
    check(bundle);
  } catch (cause) {
    const message = `invalid layout:\n  channels (${bundle.channelId}): ${key}: ${textOfError(cause)}`;
    throw new NetworkError('bad_layout', message, { cause });
  }
}
