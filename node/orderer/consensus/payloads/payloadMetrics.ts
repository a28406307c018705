import { Counter, Gauge, type Registry } from 'prom-client';

/** The series of one channel. */
export interface PayloadMetrics {
  /** Consensus has ordered `bytes` bytes, for `byId` transactions by their ID and `inFull` transactions in full. */
  ordered(bytes: number, byId: number, inFull: number): void;
  stored(bytes: number): void;
  fetched(count: number): void;
}

type Series = (channel: string) => PayloadMetrics;

const registered = new WeakMap<Registry, Series>();

/** Registers the metrics once for all consensus types. @returns a function that gives the series of a channel */
export function payloadMetrics(registry: Registry): Series {
  const series = registered.get(registry) ?? register(registry);
  registered.set(registry, series);
  return series;
}

function register(registry: Registry): Series {
  const common = { labelNames: ['channel'], registers: [registry] };
  const orderedBytes = new Counter({
    ...common,
    name: 'ftl_consensus_bytes_total',
    help: 'Bytes of the Raft entries or Kafka messages that carried transactions, without configurations.',
  });
  const transactions = new Counter({
    ...common,
    name: 'ftl_consensus_transactions_total',
    help: 'Transactions that consensus has ordered, by their form in it: id or full.',
    labelNames: ['channel', 'form'],
  });
  const storeBytes = new Gauge({
    ...common,
    name: 'ftl_payload_store_bytes',
    help: 'Size of the files with the payloads of a channel that orders by ID.',
  });
  const fetched = new Counter({
    ...common,
    name: 'ftl_payloads_fetched_total',
    help: 'Payloads that this orderer lacked when their ID was ordered.',
  });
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
