import { LRUCache } from 'lru-cache';
import { getOrMake } from '#base/getOrMake.ts';
import { giveWay } from '#base/priority.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { allTraces } from '#store/allTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { DashboardPeriod } from './schemas.ts';

/** Only a whole trace tells which policies applied, so the cost of a request is bounded by checking only the newest transactions. */
export const MAX_CHECKED = 5000;
/** Any other result than `met` may change when missing blocks arrive. */
const DOUBT_MS = 10 * MINUTE_MS;

type Result = 'met' | 'unmet' | 'undecided';

/** Each visibility has its own store, and so its own results. */
const RESULTS = new WeakMap<object, LRUCache<string, Result>>();

export interface PolicyChecks extends Readonly<Record<Result, readonly TraceSummary[]>> {
  /** Changes of a channel's configuration, which have no endorsement policy. */
  readonly exempt: readonly TraceSummary[];
  /** A further call checks more transactions. */
  readonly isChecking: boolean;
}

/**
 * Evaluates the endorsement policies of the period's newest valid transactions, without relying on their validation codes.
 * @param maxNew the number of transactions that this call may check, besides those whose results are kept
 */
export async function checkPolicies(store: UserStore, period: DashboardPeriod, maxNew: number): Promise<PolicyChecks> {
  const results = getOrMake(RESULTS, store, () => new LRUCache<string, Result>({ max: 4 * MAX_CHECKED }));
  const found: Record<Result | 'exempt', TraceSummary[]> = { met: [], unmet: [], undecided: [], exempt: [] };
  let [checked, isChecking] = [0, false];
  for (const summary of await newestValid(store, period)) {
    const { channel, txId, type, block } = summary;
    const name = `${channel} ${txId} ${block?.number}`;
    let result = type === 'CONFIG' ? ('exempt' as const) : results.get(name);
    if (result === undefined && checked++ < maxNew) {
      const evaluated = (await store.trace({ channel, txId }))?.policy.evaluated ?? null;
      result = evaluated === null ? 'undecided' : evaluated ? 'met' : 'unmet';
      results.set(name, result, result === 'met' ? {} : { ttl: DOUBT_MS });
      await giveWay();
    }
    if (result === undefined) {
      isChecking = true;
    } else {
      found[result].push(summary);
    }
  }
  return { ...found, isChecking };
}

async function newestValid(store: UserStore, period: DashboardPeriod): Promise<TraceSummary[]> {
  const summaries: TraceSummary[] = [];
  for await (const page of allTraces(store, { ...period, state: 'valid', sort: 'startedAt', order: 'desc' })) {
    if (summaries.push(...page) >= MAX_CHECKED) {
      break;
    }
  }
  return summaries.slice(0, MAX_CHECKED);
}
