import type { Template } from '#trace/texts/templates.ts';
import type { Subject } from '../entry.ts';

const ADOPT: Template = [
  'To continue on a new topic, add its ID to `Kafka.AdoptTopicIDs` of every consenter and restart them. Transactions that are in no block must be submitted again.',
  '若要在新主题上继续，请将其 ID 加入每个共识节点的 `Kafka.AdoptTopicIDs` 并重启它们。尚未进入区块的交易必须重新提交。',
];
const thenAdopt = (en: string, zh: string): Template => [`${en} ${ADOPT[0]}`, `${zh}${ADOPT[1]}`];

/** Why FTL's own orderer cannot order a channel on Kafka. */
export const KAFKA: Subject = {
  kafka_unavailable: {
    patterns: [/Kafka broker \S+, topic \S+: /, /Kafka topic \S+ has no leader/],
    unless: /max\.message\.bytes/,
    example: 'Kafka broker 127.0.0.1:9092, topic trade: connect ECONNREFUSED 127.0.0.1:9092',
    title: ['The orderer cannot use Kafka', '排序节点无法使用 Kafka'],
    cause: [
      'A request of the orderer to a Kafka broker failed. The broker is down or unreachable, too few replicas are in sync, or the broker refuses or throttles the orderer.',
      '排序节点向 Kafka 代理发出的请求失败。代理已宕机或不可达、同步副本过少，或代理拒绝了该排序节点或对其限流。',
    ],
    remedy: [
      'Check the brokers, their quotas, and the orderer’s `Kafka.TLS` and `Kafka.SASLPlain`. The orderer retries every second and resumes by itself.',
      '请检查各代理及其配额，以及排序节点的 `Kafka.TLS` 和 `Kafka.SASLPlain`。排序节点每秒重试一次，并会自行恢复。',
    ],
  },
  kafka_topic_unsafe: {
    patterns: [/Kafka topic \S+ is not safe/],
    example: 'Kafka topic trade is not safe: retention.ms is 604800000',
    title: ['The Kafka topic could lose records', 'Kafka 主题可能丢失记录'],
    cause: [
      'With its settings, the topic could lose records that Kafka has acknowledged, so the orderer does not use it.',
      '按其当前设置，该主题可能丢失 Kafka 已确认的记录，因此排序节点不使用它。',
    ],
    remedy: [
      'Give the topic the values that the message names. The orderer resumes by itself.',
      '请按消息中给出的值修改主题设置。排序节点会自行恢复。',
    ],
  },
  kafka_message_too_large: {
    patterns: [/max\.message\.bytes of topic \S+ is \d+/, /larger than the topic's max\.message\.bytes/],
    example: 'the message needs 61877 bytes in Kafka, but max.message.bytes of topic trade is 50000',
    title: ['The transaction is too large for the Kafka topic', '交易超出了 Kafka 主题的大小限制'],
    cause: [
      'The channel allows a transaction of this size, but its topic does not.',
      '通道允许这种大小的交易，但其主题不允许。',
    ],
    remedy: [
      'Raise the topic’s `max.message.bytes` above the channel’s `AbsoluteMaxBytes`, and submit the transaction again.',
      '请将主题的 `max.message.bytes` 调至高于通道的 `AbsoluteMaxBytes`，然后重新提交交易。',
    ],
  },
  kafka_consenters_missing: {
    patterns: [/waiting for these consenters to connect to Kafka topic/],
    example: 'waiting for these consenters to connect to Kafka topic trade at block 0: orderer2.example.com:7050',
    title: ['Not all consenters have connected to the topic', '并非所有共识节点都已连接到该主题'],
    cause: [
      'A channel starts on a topic only when every consenter has connected to it once.',
      '只有每个共识节点都连接过该主题一次，通道才会在其上启动。',
    ],
    remedy: [
      'Start the consenters that the message names, and join them to the channel.',
      '请启动消息中列出的共识节点，并让它们加入该通道。',
    ],
  },
  kafka_topic_lost: {
    patterns: [/Kafka topic \S+ (?:no longer exists|was created again)/],
    example: 'Kafka topic trade no longer exists',
    title: ['The channel’s Kafka topic is gone', '通道的 Kafka 主题已不存在'],
    cause: [
      'The topic that the channel was ordered on was deleted, or the brokers’ addresses lead to another cluster.',
      '通道用于排序的主题已被删除，或代理地址指向了另一个集群。',
    ],
    remedy: thenAdopt('Restore the cluster that has the topic.', '请恢复包含该主题的集群。'),
  },
  kafka_topic_not_created: {
    patterns: [/Kafka topic \S+ does not exist, and Kafka\.Topic\.Create is false/],
    example: 'Kafka topic trade does not exist, and Kafka.Topic.Create is false',
    title: ['The channel has no Kafka topic', '通道没有 Kafka 主题'],
    cause: [
      'The orderer has only the genesis block, so it cannot tell a new channel from one whose topic was deleted.',
      '该排序节点只有创世区块，因此无法区分新通道和主题已被删除的通道。',
    ],
    destroysData: true,
    remedy: [
      'If the channel is new, create the topic. Otherwise remove the channel from the orderer, and join it with the latest configuration block.',
      '若是新通道，请创建该主题。否则请从该排序节点移除通道，再用最新的配置区块加入。',
    ],
  },
  kafka_topic_of_other_chain: {
    patterns: [/Kafka topic \S+ belongs to a channel with another genesis block/],
    example: 'Kafka topic trade belongs to a channel with another genesis block',
    title: ['Another network uses the Kafka topic', '另一个网络正在使用该 Kafka 主题'],
    cause: [
      'A topic is named after its channel. Another network, or an earlier one, has a channel of this name on the same cluster.',
      '主题以其通道命名，而另一个或较早的网络在同一集群上有同名通道。',
    ],
    destroysData: true,
    remedy: [
      'Use another channel name or cluster. If the other network is gone, delete the topic and restart the orderers.',
      '请使用其他通道名称或集群。若另一个网络已不存在，请删除该主题并重启排序节点。',
    ],
  },
  kafka_offsets_expired: {
    patterns: [/offset \d+ of Kafka topic \S+ has expired/],
    example: 'offset 40 of Kafka topic trade has expired, and no orderer that answers has the blocks after it',
    title: ['Kafka has deleted records that the orderer needs', 'Kafka 已删除排序节点所需的记录'],
    cause: [
      'The records after the orderer’s last block were deleted, and no other orderer supplied the blocks that were cut from them.',
      '该排序节点最后一个区块之后的记录已被删除，且没有其他排序节点向它提供相应的区块。',
    ],
    remedy: thenAdopt('Start an orderer that has the blocks.', '请启动一个拥有这些区块的排序节点。'),
  },
  kafka_records_lost: {
    patterns: [/Kafka topic \S+ (?:has lost acknowledged records|does not match the ledger)/],
    example: 'Kafka topic trade has lost acknowledged records: offset 2 is not the record that block 1 was cut at',
    title: ['The Kafka topic does not match the ledger', 'Kafka 主题与账本不一致'],
    cause: [
      'The topic no longer has the records that blocks were cut from, as after a power failure of its only replica or a restore from a backup.',
      '该主题已不再包含生成区块所用的记录，例如在其唯一副本断电或从备份恢复之后。',
    ],
    remedy: thenAdopt(
      'Stop the orderers, and check that their last blocks belong to the same chain.',
      '请停止各排序节点，并检查它们的最后区块是否属于同一条链。',
    ),
  },
};
