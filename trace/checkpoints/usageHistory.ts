import type { WholeReader } from '../reader.ts';

/** The columns of a sample after its time, and how each is aggregated over a longer period. A mean would hide the peak before a kill. */
const COLUMNS = {
  cpuCores: 'mean',
  throttledPercent: 'mean',
  memoryBytes: 'max',
  memoryLimitBytes: 'max',
  diskUsedBytes: 'max',
  diskCapacityBytes: 'max',
} as const;
export type UsageColumn = keyof typeof COLUMNS;
const COLUMN_NAMES = Object.keys(COLUMNS) as UsageColumn[];

export type UsageValues = { readonly [Column in UsageColumn]?: number | undefined };
/** Milliseconds since 1970, then the columns; null if the platform does not report a value. */
export type UsageSample = readonly [at: number, ...values: (number | null)[]];

export const SAMPLE_MS = 15_000;
/** The tiers cover an hour, a day and 30 days. Each tier of a series is one checkpoint. */
const TIERS = [
  { widthMs: SAMPLE_MS, length: 240 },
  { widthMs: 300_000, length: 288 },
  { widthMs: 3_600_000, length: 720 },
] as const;

const PREFIX = 'usage:';
const keyOf = (tier: number, series: string) => `${PREFIX}${tier}:${series}`;
export const seriesOf = (node: string, role: string): string => `${role}:${node}`;

type Store = Pick<WholeReader, 'checkpoints'>;
const parse = (text = '[]') => JSON.parse(text) as UsageSample[];

export const sampleOf = (at: number, values: UsageValues): UsageSample => [
  at,
  ...COLUMN_NAMES.map((name) => (values[name] === undefined ? null : Math.round(values[name] * 1000) / 1000)),
];

export function downsample(samples: readonly UsageSample[], column: UsageColumn): number | undefined {
  const index = COLUMN_NAMES.indexOf(column) + 1;
  const values = samples.flatMap((sample) => sample[index] ?? []);
  if (values.length === 0) {
    return undefined;
  }
  return COLUMNS[column] === 'max' ? Math.max(...values) : values.reduce((a, b) => a + b) / values.length;
}

/** Returns checkpoints that add a sample to each series. They build on the stored values, so deleted samples stay deleted. */
export async function withSamples(
  store: Store,
  samples: ReadonlyMap<string, UsageSample>,
  tier = 0,
): Promise<[key: string, value: string][]> {
  if (samples.size === 0) {
    return [];
  }
  const stored = await store.checkpoints(keyOf(tier, ''));
  const coarser = TIERS[tier + 1];
  const completed = new Map<string, UsageSample>();
  const changed = [...samples].map(([series, sample]): [string, string] => {
    const earlier = parse(stored.get(keyOf(tier, series))).filter(([at]) => at < sample[0]);
    const last = earlier.at(-1)?.[0];
    if (coarser !== undefined && last !== undefined) {
      const from = last - (last % coarser.widthMs);
      if (sample[0] >= from + coarser.widthMs) {
        const period = earlier.filter(([at]) => at >= from);
        const values = Object.fromEntries(COLUMN_NAMES.map((name) => [name, downsample(period, name)]));
        completed.set(series, sampleOf(period[0]![0], values));
      }
    }
    return [keyOf(tier, series), JSON.stringify([...earlier, sample].slice(-TIERS[tier]!.length))];
  });
  return [...(await withSamples(store, completed, tier + 1)), ...changed];
}

export interface UsagePeriod {
  readonly at: number;
  readonly widthMs: number;
  readonly sample: UsageSample;
}

/** Reads a series of resource usage, sorted by time, at the finest resolution that is kept for each period. */
export async function readUsage(store: Store, series: string): Promise<UsagePeriod[]> {
  const periods: UsagePeriod[] = [];
  for (const [tier, { widthMs }] of TIERS.entries()) {
    const key = keyOf(tier, series);
    const older = parse((await store.checkpoints(key)).get(key)).filter(([at]) => at < (periods[0]?.at ?? Infinity));
    periods.unshift(...older.map((sample) => ({ at: sample[0], widthMs, sample })));
  }
  return periods;
}

/** The checkpoints that delete the samples before a time. */
export async function withoutSamplesBefore(store: Store, before: number): Promise<Map<string, string>> {
  const changed = new Map<string, string>();
  for (const [key, text] of await store.checkpoints(PREFIX)) {
    const samples = parse(text);
    if (samples.some(([at]) => at < before)) {
      changed.set(key, JSON.stringify(samples.filter(([at]) => at >= before)));
    }
  }
  return changed;
}
