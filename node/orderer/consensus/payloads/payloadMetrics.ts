import type { Registry } from 'prom-client';
import { memoised } from '#base/memoised.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

/** The series of one channel. */
export interface PayloadMetrics {
  /** Consensus has ordered `bytes` bytes, for `byId` transactions by their ID and `inFull` transactions in full. */
  ordered(bytes: number, byId: number, inFull: number): void;
  stored(bytes: number): void;
  fetched(count: number): void;
}

/** Registers the metrics once for all consensus types. @returns a function that gives the series of a channel */
export const payloadMetrics = memoised(register);

function register(registry: Registry): (channel: string) => PayloadMetrics {
  const { counter, gauge } = labelledMetrics(registry, ['channel'], 'ftl_');
  const orderedBytes = counter(
    'consensus_bytes_total',
    'Bytes of the Raft entries or Kafka messages that carried transactions, without configurations.',
  );
  const transactions = labelledMetrics(registry, ['channel', 'form']).counter(
    'ftl_consensus_transactions_total',
    'Transactions that consensus has ordered, by their form in it: id or full.',
  );
  const storeBytes = gauge(
    'payload_store_bytes',
    'Size of the files with the payloads of a channel that orders by ID.',
  );
  const fetched = counter('payloads_fetched_total', 'Payloads that this orderer lacked when their ID was ordered.');
  return (channel) => ({
    ordered(bytes, byId, inFull) {
      orderedBytes.inc({ channel }, bytes);
      if (byId > 0) {
        transactions.inc({ channel, form: 'id' }, byId);
      }
      if (inFull > 0) {
        transactions.inc({ channel, form: 'full' }, inFull);
      }
    },
    stored: (bytes) => storeBytes.set({ channel }, bytes),
    fetched: (count) => fetched.inc({ channel }, count),
  });
}
