import { formatDecimal } from '#ledger/tables/decimal.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Scope } from '#trace/figures.ts';
import type { Statistics } from '#trace/statistics.ts';
import type { DashboardPeriod } from './schemas.ts';

/** A limit for `countTraces` that no store reaches. */
export const ALL = 1e9;

/** All parts ask the same question, so that the store computes its answer once. */
export const statisticsOf = (store: UserStore, period: DashboardPeriod): Promise<Statistics> =>
  store.statistics({ ...period, by: ['organization', 'finding'], topFunctions: 3, withoutDurations: true });

export const scopeOf = ({ from, to, channel }: DashboardPeriod): Scope => ({ channel, since: from, until: to });

/** The organisations that started transactions. */
export const startersOf = ({ breakdown }: Statistics): string[] =>
  (breakdown?.organization ?? []).flatMap(({ msp }) => msp ?? []);

/** The values of a text: `count` chooses the singular, and `number` is shown. */
export const counted = (count: number) => ({ count, number: formatDecimal(String(count)) });
