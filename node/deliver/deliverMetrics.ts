import type { Counter, Registry } from 'prom-client';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

export type DataType = 'block' | 'filtered_block' | 'block_and_pvtdata';

/** Metrics of a Deliver service, with Fabric's names (common/deliver/metrics.go). */
export class DeliverMetrics {
  readonly streamsOpened: Counter;
  readonly streamsClosed: Counter;
  readonly requestsReceived: Counter<'channel' | 'filtered' | 'data_type'>;
  readonly requestsCompleted: Counter<'channel' | 'filtered' | 'data_type' | 'success'>;
  readonly blocksSent: Counter<'channel' | 'filtered' | 'data_type'>;

  constructor(registry: Registry) {
    const streams = labelledMetrics(registry, []);
    const requests = labelledMetrics(registry, ['channel', 'filtered', 'data_type']);
    const results = labelledMetrics(registry, ['channel', 'filtered', 'data_type', 'success']);
    this.streamsOpened = streams.counter(
      'deliver_streams_opened',
      'The number of GRPC streams that have been opened for the deliver service.',
    );
    this.streamsClosed = streams.counter(
      'deliver_streams_closed',
      'The number of GRPC streams that have been closed for the deliver service.',
    );
    this.requestsReceived = requests.counter(
      'deliver_requests_received',
      'The number of deliver requests that have been received.',
    );
    this.requestsCompleted = results.counter(
      'deliver_requests_completed',
      'The number of deliver requests that have been completed.',
    );
    this.blocksSent = requests.counter('deliver_blocks_sent', 'The number of blocks sent by the deliver service.');
  }
}
