import { Gauge, Histogram, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';

/** Prometheus metrics about traces. */
export type TraceGauges = Readonly<ReturnType<typeof createTraceGauges>>;

/** @param collect updates the gauges before each scrape */
export function createTraceGauges(registry: Registry, collect: () => void) {
  const registers = [registry];
  const { counter } = metricFactory(registry);
  // `trace_id` and `tx_id` are labels of the exemplars.
  const stageDuration = new Histogram<'channel' | 'stage' | 'msp' | 'node' | 'trace_id' | 'tx_id'>({
    name: 'ftl_stage_duration_seconds',
    help: 'Duration of each stage of committed transactions, by node. Exemplars contain the trace and transaction IDs. Under high load, only a sample is measured.',
    labelNames: ['channel', 'stage', 'msp', 'node'],
    buckets: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    enableExemplars: true,
    registers: [],
  });
  // Registered separately, because the constructor accepts exemplars only with a registry that serves OpenMetrics alone.
  registry.registerMetric(stageDuration);
  return {
    stageDuration,
    transactions: counter('ftl_transactions_total', 'Transactions in blocks, by validation code.', ['channel', 'code']),
    states: counter(
      'ftl_transaction_states_total',
      'Transactions by final state: valid, invalid, rejected, lost, query or unknown. A transaction counts again if its outcome becomes known later.',
      ['channel', 'state'],
    ),
    findings: counter('ftl_findings_total', 'Findings, by code. Each code counts once per trace.', [
      'channel',
      'code',
      'severity',
    ]),
    behindBlocks: new Gauge({
      name: 'ftl_peer_behind_blocks',
      help: 'Blocks of the channel that the peer has not committed, according to its logs.',
      labelNames: ['channel', 'peer', 'msp'],
      registers,
      collect,
    }),
    behindSeconds: new Gauge({
      name: 'ftl_peer_behind_seconds',
      help: 'Age of the oldest block that is missing on the peer; 0 if none is missing.',
      labelNames: ['channel', 'peer', 'msp'],
      registers,
    }),
    neverOrdered: new Gauge({
      name: 'ftl_endorsed_never_ordered',
      help: 'Transactions of the last 24 hours, without queries, that were endorsed but are in no block.',
      labelNames: ['channel'],
      registers,
    }),
    sentNeverOrdered: new Gauge({
      name: 'ftl_sent_never_ordered',
      help: 'Transactions in ftl_endorsed_never_ordered that were sent to an orderer, including those in the state lost.',
      labelNames: ['channel'],
      registers,
    }),
    partiallyCommitted: new Gauge({
      name: 'ftl_partially_committed',
      help: 'Transactions of the last 24 hours that some peers had not committed one minute after the others.',
      labelNames: ['channel'],
      registers,
    }),
    uncounted: counter(
      'ftl_server_uncounted_traces_total',
      'Traces that were not counted, by reason. `late`: may have been counted before. `sampled`: not in ftl_stage_duration_seconds.',
      ['reason'],
    ),
    pollErrors: counter('ftl_server_trace_metrics_errors_total', 'Failed reads of the store for these metrics.'),
  };
}
