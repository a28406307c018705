import type { Gauge, Registry } from 'prom-client';
import { memoised } from '#base/memoised.ts';
import { ByLabels, type CounterSeries, type HistogramSeries } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import { BlockStoreMetrics } from '#node/ledger/blocks/blockStoreMetrics.ts';
import type { ConsenterStatus } from './consensus/consenter.ts';

const STATUS = { inactive: 0, active: 1, onboarding: 2, failed: 3 } as const;
const RELATION = { other: 0, consenter: 1, follower: 2, 'config-tracker': 3 } as const;

/** All consensus types share this histogram. */
export const blockFillHistogram = memoised((registry: Registry) =>
  labelledMetrics(registry, ['channel']).heldHistogram(
    'blockcutter_block_fill_duration',
    'The time from first transaction enqueuing to the block being cut in seconds.',
  ),
);

/** Metrics of an orderer, with Fabric's names and labels. Those of Raft are in `consensus/raft/raftMetrics.ts`. */
export class OrdererMetrics {
  readonly blocks: BlockStoreMetrics;
  readonly #status: Gauge<'channel'>;
  readonly #relation: Gauge<'channel'>;
  readonly #broadcasts: ByLabels<BroadcastSeries>;

  constructor(registry: Registry) {
    this.blocks = new BlockStoreMetrics(registry);
    const { heldHistogram, heldCounter } = labelledMetrics(registry, ['channel', 'type', 'status']);
    const validate = heldHistogram('broadcast_validate_duration', 'The time to validate a transaction in seconds.');
    const enqueue = heldHistogram('broadcast_enqueue_duration', 'The time to enqueue a transaction in seconds.');
    const processed = heldCounter('broadcast_processed_count', 'The number of transactions processed.');
    this.#broadcasts = new ByLabels((channelId, type, status) => {
      const labels = { channel: channelId, type, status };
      return { validate: validate.held(labels), enqueue: enqueue.held(labels), processed: processed.held(labels) };
    });
    const { gauge } = labelledMetrics(registry, ['channel']);
    this.#status = gauge(
      'participation_status',
      'The channel participation status of the node: 0 if inactive, 1 if active, 2 if onboarding, 3 if failed.',
    );
    this.#relation = gauge(
      'participation_consensus_relation',
      'The channel participation consensus relation of the node: 0 if other, 1 if consenter, 2 if follower, 3 if config-tracker.',
    );
  }

  /** @param seconds time to validate, and to enqueue (null if the message was rejected before that) */
  broadcast(
    labels: { readonly channel: string; readonly type: string; readonly status: string },
    seconds: { readonly validate: number; readonly enqueue: number | null },
  ): void {
    const series = this.#broadcasts.of(labels.channel, labels.type, labels.status);
    series.validate.observe(seconds.validate);
    if (seconds.enqueue !== null) {
      series.enqueue.observe(seconds.enqueue);
    }
    series.processed.inc();
  }

  participation(channel: string, { relation, status }: ConsenterStatus): void {
    this.#status.set({ channel }, STATUS[status]);
    this.#relation.set({ channel }, RELATION[relation]);
  }
}

interface BroadcastSeries {
  readonly validate: HistogramSeries;
  readonly enqueue: HistogramSeries;
  readonly processed: CounterSeries;
}
