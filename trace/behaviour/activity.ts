import { z } from 'zod';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { KeyName } from '../keys/keyHistory.ts';
import type { KeySet } from '../keys/keySet.ts';
import { isFailed, TX_STATES } from '../states.ts';
import type { TraceSummary } from '../trace.ts';
import { clientOf } from './acts.ts';

/** The maximum length of each list. */
export const MAX_LISTED = 10;
const MAX_FUNCTIONS = 50;
const MAX_BUCKETS = 60;
const WIDTHS = [
  ...[1, 5, 15].map((seconds) => seconds * 1000),
  ...[1, 5, 15].map((minutes) => minutes * MINUTE_MS),
  ...[1, 3, 6].map((hours) => hours * HOUR_MS),
  ...[1, 7, 30].map((days) => days * DAY_MS),
];

const Counts = z.object({ transactions: z.int(), failed: z.int().describe('Invalid, rejected or lost') });
const Times = z.object({ firstAt: z.string(), lastAt: z.string() });
const Counted = Counts.extend(Times.shape);
type Counted = z.infer<typeof Counted>;

/** The first items of a list, and the total number of items. */
export const ranking = <T extends z.ZodType>(item: T) => z.object({ items: z.array(item), total: z.int() });

/** The activity of an identity or an organisation, summed over a set of transactions. */
export const ActivitySums = Counts.extend({
  firstAt: z.string().nullable(),
  lastAt: z.string().nullable(),
  withoutKeys: z.int().describe('Valid transactions whose keys are unknown, hidden or incomplete'),
  bucketMs: z.int(),
  buckets: z
    .array(Counts.extend({ at: z.string(), valid: z.int() }))
    .describe('Only those with a transaction, the oldest first'),
  functions: ranking(
    Counted.extend({ chaincode: z.string().nullable(), function: z.string().nullable(), isHidden: z.boolean() }),
  ),
  keys: ranking(KeyName.extend({ reads: z.int(), writes: z.int(), deletions: z.int() })).describe(
    'Of valid transactions',
  ),
  clients: ranking(Counted.extend({ identity: z.string() })),
  endorsers: ranking(Counted.extend({ node: z.string() })),
  failures: ranking(Counted.extend({ state: z.enum(TX_STATES), code: z.string().nullable() })),
});
export type ActivitySums = z.infer<typeof ActivitySums>;

/** Counts transactions by what they have in common. */
class Groups<T extends object> {
  readonly #groups = new Map<string, T & Counted>();

  add(common: T, at: string, failed: number): void {
    const name = JSON.stringify(common);
    const group = this.#groups.get(name) ?? { ...common, transactions: 0, failed: 0, firstAt: at, lastAt: at };
    this.#groups.set(name, group);
    group.transactions++;
    group.failed += failed;
    group.firstAt = at < group.firstAt ? at : group.firstAt;
    group.lastAt = at > group.lastAt ? at : group.lastAt;
  }

  ranking(length = MAX_LISTED) {
    return ranked([...this.#groups.values()], ({ transactions }) => transactions, length);
  }
}

export function ranked<T>(all: readonly T[], weight: (item: T) => number, length = MAX_LISTED) {
  return { items: all.toSorted((a, b) => weight(b) - weight(a)).slice(0, length), total: all.length };
}

/** Adds up transactions that have a start time. */
export class ActivityCounter {
  readonly #starts: { readonly at: number; readonly failed: number; readonly isValid: boolean }[] = [];
  readonly #all = new Groups<object>();
  readonly #functions = new Groups<{ chaincode: string | null; function: string | null; isHidden: boolean }>();
  readonly #clients = new Groups<{ identity: string }>();
  readonly #endorsers = new Groups<{ node: string }>();
  readonly #failures = new Groups<Pick<TraceSummary, 'state' | 'code'>>();
  readonly #keys = new Map<string, ActivitySums['keys']['items'][number]>();
  #withoutKeys = 0;

  add(summary: TraceSummary, keys: KeySet | null): void {
    const { chaincode, state, code, hidden } = summary;
    const [at, failed, identity] = [summary.startedAt!, isFailed(state) ? 1 : 0, clientOf(summary)];
    this.#starts.push({ at: Date.parse(at), failed, isValid: state === 'valid' });
    this.#all.add({}, at, failed);
    const isHidden = hidden?.includes('function') === true;
    this.#functions.add({ chaincode, function: summary.function, isHidden }, at, failed);
    if (identity !== null) {
      this.#clients.add({ identity }, at, failed);
    }
    for (const node of summary.endorsers) {
      this.#endorsers.add({ node }, at, failed);
    }
    if (failed > 0) {
      this.#failures.add({ state, code }, at, failed);
    }
    if (state === 'valid' && summary.type !== 'CONFIG') {
      this.#withoutKeys += keys === null || keys.truncated ? 1 : 0;
      if (keys !== null) {
        this.#addKeys(keys);
      }
    }
  }

  #addKeys({ channel, reads, writes }: KeySet): void {
    for (const use of [...reads, ...writes]) {
      const { namespace, collection, key } = use;
      const name = JSON.stringify([channel, namespace, collection, key]);
      const counts = this.#keys.get(name) ?? { channel, namespace, collection, key, reads: 0, writes: 0, deletions: 0 };
      this.#keys.set(name, counts);
      counts['action' in use ? (use.action === 'delete' ? 'deletions' : 'writes') : 'reads']++;
    }
  }

  sums(): ActivitySums {
    const [all] = this.#all.ranking().items;
    const { transactions = 0, failed = 0, firstAt = null, lastAt = null } = all ?? {};
    const length = all === undefined ? 0 : Date.parse(all.lastAt) - Date.parse(all.firstAt);
    const bucketMs =
      WIDTHS.find((ms) => length / ms < MAX_BUCKETS) ?? Math.ceil(length / MAX_BUCKETS / DAY_MS) * DAY_MS;
    const buckets = [...Map.groupBy(this.#starts, ({ at }) => Math.floor(at / bucketMs) * bucketMs)]
      .toSorted(([a], [b]) => a - b)
      .map(([at, starts]) => ({
        at: new Date(at).toISOString(),
        transactions: starts.length,
        valid: starts.filter(({ isValid }) => isValid).length,
        failed: starts.reduce((sum, start) => sum + start.failed, 0),
      }));
    return {
      transactions,
      failed,
      firstAt,
      lastAt,
      withoutKeys: this.#withoutKeys,
      bucketMs,
      buckets,
      functions: this.#functions.ranking(MAX_FUNCTIONS),
      keys: ranked([...this.#keys.values()], ({ reads, writes, deletions }) => reads + writes + deletions),
      clients: this.#clients.ranking(MAX_FUNCTIONS),
      endorsers: this.#endorsers.ranking(),
      failures: this.#failures.ranking(),
    };
  }
}
