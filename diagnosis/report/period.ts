import { instantOf, offsetOf } from '#base/timeZone.ts';

/** Milliseconds since 1970: [from, to). */
export interface Period {
  readonly from: number;
  readonly to: number;
}

export const lengthOf = (periods: readonly Period[]): number =>
  periods.reduce((sum, { from, to }) => sum + to - from, 0);

/** The parts of `periods` inside `window`. */
export const within = (periods: readonly Period[], window: Period): Period[] =>
  periods
    .map(({ from, to }) => ({ from: Math.max(from, window.from), to: Math.min(to, window.to) }))
    .filter(({ from, to }) => from < to);

/** The parts of `window` outside all `periods`, in ascending order. The `periods` may overlap. */
export function outside(periods: readonly Period[], window: Period): Period[] {
  const gaps: Period[] = [];
  let end = window.from;
  for (const { from, to } of within(periods, window).toSorted((a, b) => a.from - b.from)) {
    gaps.push({ from: end, to: from });
    end = Math.max(end, to);
  }
  return within([...gaps, { from: end, to: window.to }], window);
}

const wallClock = (at: number, zone: string) => new Date(at + offsetOf(zone, at));

/** `2026-11-21 08:12:05` */
export const localTime = (at: number, zone: string): string =>
  wallClock(at, zone).toISOString().slice(0, 19).replace('T', ' ');

/** Months since January 1970. */
function monthAt(at: number, zone: string): number {
  const local = wallClock(at, zone);
  return (local.getUTCFullYear() - 1970) * 12 + local.getUTCMonth();
}

const months = (first: number, count: number, zone: string): Period => ({
  from: instantOf(zone, Date.UTC(1970, first)),
  to: instantOf(zone, Date.UTC(1970, first + count)),
});

export const MONTHS_OF = { month: 1, quarter: 3 } as const;
export type Unit = keyof typeof MONTHS_OF;

/** The month or quarter that contains a time. */
export function unitAround(unit: Unit, at: number, zone: string): Period {
  const month = monthAt(at, zone);
  return months(month - (month % MONTHS_OF[unit]), MONTHS_OF[unit], zone);
}

/** The last month or quarter that is over. */
export const lastUnit = (unit: Unit, now: number, zone: string): Period =>
  periodBefore(unitAround(unit, now, zone), zone);

/** The previous period. It has as many whole months, or else the same length in local time, so that days are compared with days. */
export function periodBefore({ from, to }: Period, zone: string): Period {
  const [first, end] = [monthAt(from, zone), monthAt(to, zone)];
  if (isSame(months(first, end - first, zone), { from, to })) {
    return months(2 * first - end, end - first, zone);
  }
  const byClocks = instantOf(zone, 2 * wallClock(from, zone).getTime() - wallClock(to, zone).getTime());
  return { from: isWholeDays({ from, to }, zone) ? byClocks : 2 * from - to, to: from };
}

const isSame = (a: Period, b: Period) => a.from === b.from && a.to === b.to;

export const isUnit = (unit: Unit, period: Period, zone: string): boolean =>
  isSame(unitAround(unit, period.from, zone), period);

export const isWholeDays = ({ from, to }: Period, zone: string): boolean =>
  [from, to].every((at) => localTime(at, zone).endsWith('00:00:00') && at % 1000 === 0);

/** The calendar days of a period. The first and the last day may be partial. */
export function daysIn(period: Period, zone: string): Period[] {
  const days: Period[] = [];
  for (let { from } = period; from < period.to; from = days.at(-1)!.to) {
    days.push({ from, to: instantOf(zone, wallClock(from, zone).setUTCHours(24, 0, 0, 0)) });
  }
  return within(days, period);
}

export const periodOf = ({ from, to }: { readonly from: string; readonly to: string }): Period => ({
  from: Date.parse(from),
  to: Date.parse(to),
});

export const inIso = ({ from, to }: Period) => ({ from: new Date(from).toISOString(), to: new Date(to).toISOString() });
