import type { LinearCost, SizingFigures, WarmCost } from '../headline/results.ts';
import { whole } from '../headline/units.ts';

const RATES = [100, 1000, 20_000];
/** The share of a core that is planned for, so that FTL catches up after a peak or a restart. */
const UTILISATION = 0.7;
const SECONDS_A_DAY = 86_400;
/** An assumption: a node of the cluster has this many cores, and each node writes to one shard. */
const CORES_A_SHARD = 8;

/** Separates the fixed cost from the cost of a transaction, by the line through the CPU time per second at the two highest rates. */
export function linearCost(measured: readonly { readonly rate: number; readonly ms: number }[]): LinearCost {
  const [high, low] = measured.toSorted((a, b) => b.rate - a.rate);
  const slope = (high!.ms - low!.ms) / (high!.rate - low!.rate);
  // Noise must not make either cost negative.
  const ms = Math.max(0, Math.min(slope, high!.ms / high!.rate));
  return { fixedMs: high!.ms - ms * high!.rate, ms };
}

/** The lines of the sizing table of docs/operate/performance.md. */
export function sizingTable({ sqlite, elasticsearch }: SizingFigures): string[] {
  const rows: string[] = [];
  for (const rate of RATES) {
    // SQLite has one writer.
    if (coresOf(rate, sqlite.ftl) <= 1) {
      rows.push(row(rate, 'SQLite', sqlite));
    }
    rows.push(row(rate, 'Elasticsearch', elasticsearch));
  }
  return [
    '| transactions/s | store | cores of FTL | cores of Elasticsearch | primary shards | disk a day |',
    '| ---: | --- | ---: | ---: | ---: | ---: |',
    ...rows,
  ];
}

function coresOf(rate: number, { fixedMs, ms }: LinearCost): number {
  return (fixedMs + rate * ms) / 1000 / UTILISATION;
}

function row(rate: number, store: string, { ftl, cluster, bytes }: WarmCost): string {
  const [cores, clusterCores] = [coresOf(rate, ftl), coresOf(rate, cluster)];
  const gigabytes = (rate * SECONDS_A_DAY * bytes) / 1e9;
  const ofCluster =
    clusterCores === 0 ? ['', ''] : [tenths(clusterCores), whole(Math.ceil(clusterCores / CORES_A_SHARD))];
  return `| ${[whole(rate), store, tenths(cores), ...ofCluster, `${whole(gigabytes)} GB`].join(' | ')} |`;
}

const tenths = (value: number): string => (Math.ceil(value * 10) / 10).toFixed(1);
