import { type Counter, Gauge, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { ByLabels, type HistogramSeries } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import type { StreamKind } from './cluster.ts';

const MESSAGE_TYPES = { consensus: 'consensus', submit: 'transaction', payload: 'payload' } as const;

/** The queue of one kind of messages for one member of a channel. */
export interface EgressQueue {
  readonly channelId: string;
  readonly endpoint: string;
  readonly kind: StreamKind;
  readonly length: number;
  readonly capacity: number;
  readonly hasStream: boolean;
}

/** Fabric's metrics `cluster_comm_*`. Gauges are read from the sets when they are exported, so they add no cost per message. */
export class ClusterMetrics {
  readonly queues = new Set<EgressQueue>();
  readonly connections = new Set<{ readonly isOpen: boolean }>();
  readonly ingressStreams: Gauge;
  readonly #sendTime: ByLabels<HistogramSeries>;
  readonly #dropped: Counter<'host' | 'channel'>;

  constructor(registry: Registry) {
    const { queues, connections } = this;
    const registers = [registry];
    const gauge = (name: string, help: string, labelNames: readonly string[], fill: (gauge: Gauge) => void): Gauge =>
      new Gauge({
        name: `cluster_comm_${name}`,
        help,
        labelNames,
        registers,
        collect() {
          this.reset();
          fill(this);
        },
      });
    const ofQueues = (name: string, help: string, value: 'length' | 'capacity'): Gauge =>
      gauge(name, help, ['host', 'msg_type', 'channel'], (one) => {
        for (const queue of queues) {
          one.set(
            { host: queue.endpoint, msg_type: MESSAGE_TYPES[queue.kind], channel: queue.channelId },
            queue[value],
          );
        }
      });
    const countStreams = (one: Gauge): void => {
      for (const { channelId, hasStream } of queues) {
        one.inc({ channel: channelId }, hasStream ? 1 : 0);
      }
    };
    ofQueues('egress_queue_length', 'Length of the egress queue.', 'length');
    ofQueues('egress_queue_capacity', 'Capacity of the egress queue.', 'capacity');
    // Report the number of streams as workers, because Fabric has one worker for each stream.
    gauge('egress_queue_workers', 'Count of egress queue workers.', ['channel'], countStreams);
    gauge('egress_stream_count', 'Count of streams to other nodes.', ['channel'], countStreams);
    gauge('egress_tls_connection_count', 'Count of TLS connections to other nodes.', [], (one) =>
      one.set([...connections].filter(({ isOpen }) => isOpen).length),
    );
    const plain = metricFactory(registry, 'cluster_comm_');
    this.ingressStreams = plain.gauge('ingress_stream_count', 'Count of streams from other nodes.');
    const { heldHistogram, counter } = labelledMetrics(registry, ['host', 'channel'], 'cluster_comm_');
    const sendTime = heldHistogram('msg_send_time', 'The time it takes to send a message in seconds.');
    this.#sendTime = new ByLabels((host, channel) => sendTime.held({ host, channel }));
    this.#dropped = counter('msg_dropped_count', 'Count of messages dropped.');
  }

  sendTime({ endpoint, channelId }: EgressQueue): HistogramSeries {
    return this.#sendTime.of(endpoint, channelId);
  }

  dropped({ endpoint, channelId }: EgressQueue): void {
    this.#dropped.inc({ host: endpoint, channel: channelId });
  }
}
