import type { Logger } from 'pino';
import { doubtfulRetention } from '#base/settings/durations.ts';
import { HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readRetentionWaits, RETENTION_WAIT_PREFIX, waitText } from '#trace/checkpoints/retentionWaits.ts';
import { english } from '#trace/texts/render.ts';
import type { Options } from '../config/options.ts';
import { ago } from './retention.ts';

const SETTINGS = ['retention', 'contentsRetention', 'sumsRetention'] as const;

/**
 * Holds back retention for an hour before a setting such as `6m` or `0d` first deletes most of a store. The store remembers the end of that hour,
 * so a restart does not change it. If FTL was not running at the end, nobody may have seen the warning, and it waits again.
 * @param hasEarlierStores stores of earlier networks expire as a whole, however young the store is
 * @returns a function that tells whether retention may delete now
 */
export function guardRetention(options: Options, store: TraceStore, logger: Logger, hasEarlierStores: boolean) {
  const announced = new Map<string, number>();
  const save = (setting: string, wait: object | null) =>
    store.append([], new Map([[RETENTION_WAIT_PREFIX + setting, wait === null ? '' : JSON.stringify(wait)]]));
  // Withdraws the warning if the value was corrected. The health check reports a failing store.
  const corrected = readRetentionWaits(store)
    .then((waits) => waits.filter(({ setting, minutes }) => doubtfulRetention(options[setting]) !== minutes))
    .then((waits) => Promise.all(waits.map(({ setting }) => save(setting, null))))
    .catch(() => {});

  async function allows(setting: (typeof SETTINGS)[number]): Promise<boolean> {
    const minutes = doubtfulRetention(options[setting]);
    if (minutes === null) {
      return true;
    }
    await corrected;
    let wait = (await readRetentionWaits(store)).find((one) => one.setting === setting && one.minutes === minutes);
    if (wait !== undefined && wait.until <= Date.now() && [0, announced.get(setting)].includes(wait.until)) {
      // Errors are ignored, because a full disk must not prevent retention from freeing space.
      await save(setting, { ...wait, until: 0 }).catch(() => {});
      return true;
    }
    if (wait === undefined || wait.until <= Date.now()) {
      const uncounted = (await store.backlog()).transactions;
      const total = await count(store, setting, {});
      const expired = await count(store, setting, { to: ago(minutes * MINUTE_MS) });
      // The guard also protects an idle network, whose logs yield incidents and raw lines but no transactions.
      const isIdle = total + uncounted === 0 && (await store.nodes()).length > 0;
      if (2 * expired <= total && !isIdle && !hasEarlierStores) {
        // Delete nothing yet if the unsummarised transactions could tip the majority. The next run counts them.
        return 2 * expired + uncounted <= total;
      }
      wait = { setting, minutes, expired, total, until: Date.now() + HOUR_MS };
      await save(setting, wait);
    }
    if (announced.get(setting) !== wait.until) {
      announced.set(setting, wait.until);
      logger.warn(english(waitText(wait)));
    }
    return false;
  }
  return async (): Promise<boolean> => (await Promise.all(SETTINGS.map(allows))).every(Boolean);
}

/** For `sumsRetention`, counts from the statistics, because only they include the deleted transactions in the stored sums. */
const count = async (store: TraceStore, setting: string, range: { readonly to?: string }): Promise<number> =>
  setting === 'sumsRetention'
    ? Object.values((await store.statistics(range)).states).reduce((sum, one) => sum + one, 0)
    : store.countTraces(range, 1e9);
