import type { Gauge, Histogram, Registry } from 'prom-client';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';

/** Metrics of the blocks that gossip passes to the ledger, with Fabric's names (gossip/metrics). */
export class StateMetrics {
  readonly #height: Gauge<'channel'>;
  readonly #commit: Histogram<'channel'>;
  readonly #validation: Histogram<'channel'>;
  readonly #privateData: Histogram<'channel'>;

  constructor(registry: Registry) {
    const { gauge, histogram: time } = labelledMetrics(registry, ['channel']);
    this.#height = gauge('gossip_state_height', 'Current ledger height');
    this.#commit = time('gossip_state_commit_duration', 'Time it takes to commit a block in seconds');
    this.#validation = time('gossip_privdata_validation_duration', 'Time it takes to validate a block (in seconds)');
    this.#privateData = time(
      'gossip_privdata_commit_block_duration',
      'Time it takes to commit private data and the corresponding block (in seconds)',
    );
  }

  height(channel: string, height: number): void {
    this.#height.set({ channel }, height);
  }

  committed({ channelId: channel, number, durations }: CommittedBlock): void {
    const { verify = 0, signatures = 0, policies = 0, mvcc = 0, blockStore = 0, privateData = 0 } = durations;
    const { state = 0, history = 0 } = durations;
    // Count only the longer check, because the orderers' and the transactions' signatures are checked concurrently.
    const validation = (Math.max(verify, signatures) + policies) / 1e6;
    const ledger = (mvcc + blockStore + privateData + state + history) / 1e6;
    this.#height.set({ channel }, number + 1);
    this.#validation.observe({ channel }, validation);
    this.#privateData.observe({ channel }, ledger);
    this.#commit.observe({ channel }, validation + ledger);
  }
}
