import { BATCH_OVERHEAD_BYTES, RECORD_OVERHEAD_BYTES } from '../partition.ts';

/** Room for what the consenter adds to an envelope. */
const FRAMING_BYTES = 1024;
const MAX_INT32 = 2 ** 31 - 1;

/** A topic as the brokers describe it. `configs` includes what it inherits from them. */
export interface TopicSettings {
  readonly partitions: number;
  readonly replicas: number;
  readonly configs: Readonly<Record<string, string>>;
}

/** Each of these settings has only one safe value. */
const REQUIRED = [
  ['cleanup.policy', 'delete', 'compaction removes records'],
  ['retention.ms', '-1', 'records could expire before they are in a block'],
  ['retention.bytes', '-1', 'records could expire before they are in a block'],
  ['unclean.leader.election.enable', 'false', 'a replica without the latest records could become the leader'],
] as const;

/** The configuration of a topic that an orderer creates. */
export function newTopicConfigs(replicas: number, absoluteMaxBytes: number): Record<string, string> {
  const maxBytes = absoluteMaxBytes + FRAMING_BYTES + BATCH_OVERHEAD_BYTES + RECORD_OVERHEAD_BYTES;
  return {
    ...Object.fromEntries(REQUIRED.map(([key, value]) => [key, value])),
    'max.message.bytes': String(Math.min(maxBytes, MAX_INT32)),
    'min.insync.replicas': String(Math.min(replicas, 2)),
    ...(replicas === 1 && { 'flush.messages': '1' }),
  };
}

/** Names each setting with which the topic could lose acknowledged records, and the value to set. */
export function unsafeSettings({ partitions, replicas, configs }: TopicSettings): readonly string[] {
  const problem = (key: string, value: string, risk: string): string =>
    `${key} is ${configs[key] ?? 'not set'}, so ${risk}: set it to ${value}`;
  const problems = REQUIRED.filter(([key, value]) => configs[key] !== value).map(([key, value, risk]) =>
    problem(key, value, risk),
  );
  // Require a flush for a single replica, because Kafka normally acknowledges records before they are on disk and relies on replicas.
  if (replicas === 1 && configs['flush.messages'] !== '1') {
    problems.push(problem('flush.messages', '1', 'its only replica loses records in a power failure'));
  }
  if (replicas > 1 && !(Number(configs['min.insync.replicas']) >= 2)) {
    problems.push(problem('min.insync.replicas', '2', 'the failure of one broker could lose records'));
  }
  if (partitions !== 1) {
    problems.push(`it has ${partitions} partitions, but a channel needs a topic with exactly one`);
  }
  return problems;
}
