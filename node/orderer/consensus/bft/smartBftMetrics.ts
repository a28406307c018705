import { Counter, Gauge, type Registry } from 'prom-client';
import { getOrMake } from '#base/getOrMake.ts';
import { HeldCounter, HeldHistogram, type HistogramSeries } from '#fabric/operations/heldSeries.ts';
import type { Decision } from './core/messages.ts';
import type { BftEvent, BftStatus, PoolObserver } from './core/nodeTypes.ts';

/** The values of the gauges. They are read when the metrics are exported. */
export interface BftLevels {
  readonly status: BftStatus;
  readonly nodes: readonly number[];
  readonly logFiles: number;
}

const PHASES = { idle: 0, proposed: 1, prepared: 2, viewChange: 3, removed: 3 } as const;
const BUCKETS = [0.005, 0.01, 0.015, 0.05, 0.1, 1, 10];
const REFUSALS = { tooLarge: 'MAX_BYTES', full: 'SEMAPHORE_ACQUIRE_FAIL' } as const;

const LEVELS: readonly (readonly [name: string, help: string, of: (levels: BftLevels) => number])[] = [
  ['pool_count_of_elements', 'Requests in the pool.', ({ status }) => status.poolCount],
  ['blacklist_count', 'Consenters that leader rotation leaves out.', ({ status }) => status.blacklist.length],
  ['view_number', 'The view that this consenter is in.', ({ status }) => status.view],
  ['view_proposal_sequence', 'The sequence of the next decision.', ({ status }) => status.seq],
  ['view_decisions', 'Decisions in this view.', ({ status }) => status.decisionsInView],
  ['view_phase', '0 committed, 1 proposed, 2 prepared, 3 aborted.', ({ status }) => PHASES[status.phase]],
  ['viewchange_current_view', 'The last view that a quorum asked for.', ({ status }) => status.currentView],
  ['viewchange_next_view', 'The view that this consenter asks for.', ({ status }) => status.nextView],
  ['viewchange_real_view', 'The last view that has started.', ({ status }) => status.view],
  ['wal_count_of_files', 'Files of the write-ahead log.', ({ logFiles }) => logFiles],
];

function declare(registry: Registry) {
  const named = (name: string, help: string, ...labels: readonly string[]) => ({
    name: `consensus_smartbft_${name}`,
    help,
    labelNames: [...labels, 'channel'],
    registers: [registry],
  });
  const durations = (name: string, help: string) => new HeldHistogram({ ...named(name, help), buckets: BUCKETS });
  const running = new Map<string, () => BftLevels>();
  for (const [name, help, of] of LEVELS) {
    const gauge: Gauge = new Gauge({
      ...named(name, help),
      collect: () => running.forEach((levels, channel) => gauge.set({ channel }, of(levels()))),
    });
  }
  const blacklisted: Gauge = new Gauge({
    ...named('node_id_in_blacklist', '1 if leader rotation leaves this consenter out.', 'blackid'),
    collect: () => {
      for (const [channel, levels] of running) {
        const { nodes, status } = levels();
        nodes.forEach((blackid) => blacklisted.set({ blackid, channel }, status.blacklist.includes(blackid) ? 1 : 0));
      }
    },
  });
  return {
    running,
    leader: new Gauge(named('view_leader_id', 'The ID of the leader.')),
    batchRequests: new Gauge(named('view_count_txs_in_batch', 'Requests in the last accepted proposal.')),
    added: new HeldCounter(named('pool_count_of_elements_all', 'Requests added to the pool.')),
    refused: new Counter(
      named('pool_count_of_fail_add_request', 'Requests that were too large, or found the pool full.', 'reason'),
    ),
    counters: {
      forwarded: new Counter(named('pool_count_leader_forward_request', 'Requests forwarded to the leader.')),
      overdue: new Counter(named('pool_count_timeout_two_step', 'Requests that reached the complain time-out.')),
      expired: new Counter(named('pool_count_of_delete_request', 'Requests dropped at the auto-remove time-out.')),
      reconfigurations: new Counter(named('consensus_reconfig', 'Changes of the consenters or their options.')),
      batches: new Counter(named('view_count_batch_all', 'Decided proposals, without pulled blocks.')),
      requests: new Counter(named('view_count_txs_all', 'Requests in decided proposals.')),
      bytes: new Counter(named('view_size_batch', 'Bytes of decided proposals and their signatures.')),
    },
    histograms: {
      pooled: durations('pool_latency_of_elements', 'Time that a request spent in the pool.'),
      sync: durations('consensus_latency_sync', 'Time to pull blocks from the other consenters.'),
      deciding: durations('view_latency_batch_processing', 'Time from accepting a proposal to deciding it.'),
      saving: durations('view_latency_batch_save', 'Time to write a decided block.'),
    },
  };
}

type Declared = ReturnType<typeof declare>;

/** Registers the metrics of Go's SmartBFT library, with its names and labels. @returns a function that gives the metrics of a channel */
export function smartBftMetrics(registry: Registry): (channel: string) => SmartBftMetrics {
  const declared = declare(registry);
  // Keep each channel's metrics, because a held series must be created only once, even if the channel is opened again.
  const channels = new Map<string, SmartBftMetrics>();
  return (channel) => getOrMake(channels, channel, () => new SmartBftMetrics(declared, channel));
}

/** The series of one channel. As in Go, all exist from the start, and each histogram begins with one observation of 0. */
export class SmartBftMetrics {
  readonly pool: PoolObserver;
  readonly #all: Declared;
  readonly #labels: { readonly channel: string };
  readonly #durations: Readonly<Record<keyof Declared['histograms'], HistogramSeries>>;
  #proposed = { seq: -1, at: 0 };
  #syncBegunAt = 0;

  constructor(all: Declared, channel: string) {
    const labels = { channel };
    this.#all = all;
    this.#labels = labels;
    const { pooled, sync, deciding, saving } = all.histograms;
    this.#durations = {
      pooled: pooled.held(labels),
      sync: sync.held(labels),
      deciding: deciding.held(labels),
      saving: saving.held(labels),
    };
    Object.values(this.#durations).forEach((series) => series.observe(0));
    [all.added, ...Object.values(all.counters)].forEach((counter) => counter.inc(labels, 0));
    Object.values(REFUSALS).forEach((reason) => all.refused.inc({ reason, channel }, 0));
    all.batchRequests.set(labels, 0);
    const added = all.added.held(labels);
    this.pool = {
      added: () => added.inc(),
      removed: (waitedMs) => this.#durations.pooled.observe(waitedMs / 1000),
      overdue: () => this.#count('overdue'),
    };
  }

  /** @param levels null when the consenter stops */
  show(levels: (() => BftLevels) | null): void {
    if (levels === null) {
      this.#all.running.delete(this.#labels.channel);
    } else {
      this.#all.running.set(this.#labels.channel, levels);
    }
  }

  refused(why: keyof typeof REFUSALS): void {
    this.#all.refused.inc({ reason: REFUSALS[why], ...this.#labels });
  }

  /** A decided block is in the ledger. */
  delivered(requests: number, seconds: number): void {
    this.#count('requests', requests);
    this.#durations.saving.observe(seconds);
  }

  /** @param now in milliseconds */
  event(event: BftEvent, now: number): void {
    if (event.type === 'leaderChanged') {
      this.#all.leader.set(this.#labels, event.leader);
    } else if (event.type === 'proposed') {
      this.#all.batchRequests.set(this.#labels, event.requestIds.length);
      this.#proposed = { seq: event.seq, at: now };
    } else if (event.type === 'decided') {
      this.#count('batches');
      this.#count('bytes', sizeOf(event.decision));
      if (event.seq === this.#proposed.seq) {
        this.#durations.deciding.observe((now - this.#proposed.at) / 1000);
      }
    } else if (event.type === 'requestForwarded') {
      this.#count('forwarded');
    } else if (event.type === 'requestDropped' && event.reason === 'timeout') {
      this.#count('expired');
    } else if (event.type === 'reconfigured') {
      this.#count('reconfigurations');
    } else if (event.type === 'syncBegun') {
      this.#syncBegunAt = now;
    } else if (event.type === 'syncEnded') {
      this.#durations.sync.observe((now - this.#syncBegunAt) / 1000);
    }
  }

  #count(counter: keyof Declared['counters'], amount = 1): void {
    this.#all.counters[counter].inc(this.#labels, amount);
  }
}

function sizeOf({ proposal: { header, metadata, payload }, signatures }: Decision): number {
  const parts = [header, metadata, payload, ...signatures.flatMap(({ value, msg }) => [value, msg])];
  return parts.reduce((sum, { length }) => sum + length, 0);
}
