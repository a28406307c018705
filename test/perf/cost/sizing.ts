import type { Cost } from './follower.ts';

const RATES = [100, 1000, 20_000];
/** The share of a core that is planned for, so that FTL catches up after a peak or a restart. */
const UTILISATION = 0.7;
const SECONDS_A_DAY = 86_400;
/** The default of `--elasticsearch-rollover-size`. */
const SHARD_GB = 20;
/** An assumption: a node of the cluster has this many cores, and each node writes to one shard. */
const CORES_A_SHARD = 8;

/** The lines of the sizing table. docs/operate/performance.md shows its main columns. */
export function sizingTable(sqlite: Cost, elasticsearch: Cost | undefined): string[] {
  const rows: string[] = [];
  for (const rate of RATES) {
    // SQLite has one writer.
    if (coresOf(rate, sqlite.ms) <= 1) {
      rows.push(row(rate, 'SQLite', sqlite));
    }
    if (elasticsearch !== undefined) {
      rows.push(row(rate, 'Elasticsearch', elasticsearch));
    }
  }
  return [
    '| measured, per transaction | CPU of FTL | CPU of Elasticsearch | disk |',
    '| --- | ---: | ---: | ---: |',
    inputs('SQLite', sqlite),
    ...(elasticsearch === undefined ? [] : [inputs('Elasticsearch', elasticsearch)]),
    '',
    '| transactions/s (computed) | store | `ftl` processes | cores of FTL | cores of Elasticsearch | primary shards written to | new shards a day | disk a day |',
    '| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |',
    ...rows,
  ];
}

function inputs(store: string, { ms, clusterMs, bytes }: Cost): string {
  const cluster = clusterMs === 0 ? '' : `${clusterMs.toFixed(2)} ms`;
  return `| ${store} | ${ms.toFixed(2)} ms | ${cluster} | ${(bytes / 1000).toFixed(1)} kB |`;
}

function coresOf(rate: number, ms: number): number {
  return (rate * ms) / 1000 / UTILISATION;
}

function row(rate: number, store: string, { ms, clusterMs, bytes }: Cost): string {
  const [cores, clusterCores] = [coresOf(rate, ms), coresOf(rate, clusterMs)];
  const gigabytes = (rate * SECONDS_A_DAY * bytes) / 1e9;
  const cluster =
    clusterMs === 0
      ? ['', '', '']
      : [tenths(clusterCores), whole(Math.ceil(clusterCores / CORES_A_SHARD)), whole(Math.ceil(gigabytes / SHARD_GB))];
  return `| ${[whole(rate), store, whole(Math.ceil(cores)), tenths(cores), ...cluster, `${whole(gigabytes)} GB`].join(' | ')} |`;
}

const whole = (value: number): string => Math.round(value).toLocaleString('en');
const tenths = (value: number): string => (Math.ceil(value * 10) / 10).toFixed(1);
