import { Gauge, type Registry } from 'prom-client';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import { waitedMs, waitingOfPresent } from '#trace/lag.ts';
import { type HistoryReader, readCompleteness } from '#trace/history/readCompleteness.ts';

/** A timeout for the store, so that a hanging store does not keep the scrape from returning the other metrics. */
const TIMEOUT_MS = 1000;

type Series = readonly [labels: Record<string, string>, value: number | undefined];

/** Returns a function that declares gauges. All these gauges share the result of one store query. */
export function gaugesOf<T>(registry: Registry, ask: () => Promise<T>, labelNames: readonly string[] = []) {
  let pending: Promise<T | null> | null = null;
  const read = (): Promise<T | null> =>
    (pending ??= orTimeout(ask(), TIMEOUT_MS, () => null, BACKGROUND_CLOCK).then(
      (answer) => {
        // A timeout is cached briefly, so that the other gauges and the next scrape do not wait for the store again.
        setTimeout(() => (pending = null), answer === null ? TIMEOUT_MS : 0).unref();
        return answer;
      },
      () => (pending = null),
    ));
  return (name: string, help: string, valueOf: (answer: T) => number | Series[] | null): Gauge =>
    new Gauge({
      name,
      help,
      labelNames,
      registers: [registry],
      async collect() {
        const answer = await read();
        const value = answer === null ? null : valueOf(answer);
        this.reset();
        if (typeof value === 'number') {
          this.set(value);
        } else if (labelNames.length === 0) {
          this.remove();
        } else {
          value?.forEach(([labels, one]) => one !== undefined && this.set(labels, one));
        }
      },
    });
}

/** Gauges of how far the summaries and the backfill are behind. A value that the store does not report is absent, never 0. */
export function createBacklogMetrics(registry: Registry, store: HistoryReader): void {
  const declare = gaugesOf(registry, () => store.backlog());
  declare(
    'ftl_summaries_waiting_transactions',
    'Transactions whose latest records are stored, but not yet in lists and figures. A few thousand are normal under load.',
    waitingOfPresent,
  );
  declare(
    'ftl_summaries_lag_seconds',
    'How long the oldest of the waiting transactions has waited; 0 if none waits. A few seconds are normal under load.',
    (backlog) => {
      const waited = waitedMs(backlog, Date.now());
      return waited && waited / 1000;
    },
  );
  declare(
    'ftl_history_waiting_transactions',
    'Old transactions that are summarised at the lowest priority. They do not count as lag.',
    ({ past }) => past?.transactions ?? 0,
  );
  const declareOfHistory = gaugesOf(registry, async () => ({ completeness: await readCompleteness(store) }));
  declareOfHistory(
    'ftl_history_pending_blocks',
    'Earlier blocks that the backfill has yet to read.',
    ({ completeness }) => completeness?.reading?.blocks ?? 0,
  );
  declareOfHistory(
    'ftl_history_complete_from_timestamp_seconds',
    'The time from which lists and figures are complete; 0 if no older data is missing.',
    ({ completeness }) => (completeness === null ? 0 : Date.parse(completeness.from) / 1000),
  );
}
