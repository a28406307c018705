import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { KafkaContext } from './kafkaContext.ts';
import { encodeMessage, type RegularMessage } from './kafkaMessage.ts';
import type { Producer } from './producer.ts';

/** A message that was checked under an older configuration than the one in force at its offset. */
export interface StaleMessage {
  readonly offset: number;
  readonly message: RegularMessage;
}

/**
 * Checks stale messages again, and posts those that pass in the order of their offsets. The check reads this node's clock, and signs a
 * configuration with its nonce, so its result must not go into a block: only the first copy that comes back from the partition does.
 * @param onSettled Kafka has the copies of the messages up to this offset, also if a later write fails
 * @returns the offset of the last configuration that was posted; 0 if none
 * @throws OrdererError `unavailable`
 */
export async function postAgain(
  context: KafkaContext,
  producer: Producer,
  stale: readonly StaleMessage[],
  onSettled: (offset: number) => void,
): Promise<number> {
  const values = await Promise.all(stale.map((one) => checkedAgain(context, producer, one)));
  const posts = await Promise.allSettled(values.map(async (value) => (value === null ? null : producer.post(value))));
  for (const [index, post] of posts.entries()) {
    if (post.status === 'rejected') {
      throw post.reason;
    }
    context.metrics.reposts.inc(values[index] === null ? 0 : 1);
    onSettled((stale[index] as StaleMessage).offset);
  }
  return stale.findLast(({ message }, index) => message.kind === 'config' && values[index] !== null)?.offset ?? 0;
}

/** @returns null if the message is dropped */
async function checkedAgain(
  { support, origin, metrics, tracer, log }: KafkaContext,
  producer: Producer,
  { offset, message }: StaleMessage,
): Promise<Uint8Array | null> {
  const envelope = EnvelopeView.fromBytes(message.body);
  try {
    const config = message.kind === 'config' ? await support.processConfig(envelope) : null;
    const sequence = config?.sequence ?? (await support.processNormal(envelope));
    const body = config?.envelope.bytes ?? message.body;
    const value = encodeMessage({ ...message, sequence, originalOffset: offset, body });
    const tooLarge = producer.sizeError(value.length);
    if (tooLarge !== null) {
      throw tooLarge;
    }
    return value;
  } catch (error) {
    // Other errors do not mean that the message is invalid.
    if (!(error instanceof OrdererError) || error.code === 'unavailable') {
      throw error;
    }
    if (message.origin === origin) {
      metrics.proposalFailures.inc();
    }
    // Every orderer records the drop, because the orderer that accepted the message may be down and never read this record.
    const { txId } = envelope.channelHeader;
    log.warn(
      `Dropped ${txId === '' ? 'a configuration' : `transaction ${txId}`} at offset ${offset}: ${error.message}`,
    );
    tracer.orderDrop(support.channelId, txId, error.message);
    return null;
  }
}
