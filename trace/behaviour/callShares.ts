import type { Hour } from './hours.ts';

/** For each identity that had called the function on several days before `day`: the function's share of its calls until then. */
export type CallShares = (call: string, day: number) => readonly number[];

/** A function becomes a habit only after this many days, because the calls of a single day may themselves be unusual. */
const HABIT_DAYS = 2;
/** At most this many callers are considered, because more would not change the estimate. */
const MAX_CALLERS = 100;

/** The running total of calls at the end of each day with a call. */
type RunningTotal = { readonly day: number; calls: number }[];

function add(total: RunningTotal, day: number, calls: number): void {
  const last = total.at(-1);
  if (last?.day === day) {
    last.calls += calls;
  } else {
    total.push({ day, calls: calls + (last?.calls ?? 0) });
  }
}

const callsBefore = (total: RunningTotal, day: number): number => total.findLast((one) => one.day < day)?.calls ?? 0;

/** @param histories the hours of each identity, in the order of time */
export function callSharesOf(histories: readonly (readonly Hour[])[]): CallShares {
  const callers = new Map<string, { readonly own: RunningTotal; readonly all: RunningTotal }[]>();
  for (const hours of histories) {
    const all: RunningTotal = [];
    const byCall = new Map<string, RunningTotal>();
    for (const { hour, calls } of hours) {
      for (const [call, { count }] of calls) {
        const own = byCall.get(call) ?? [];
        byCall.set(call, own);
        add(own, Math.floor(hour / 24), count);
        add(all, Math.floor(hour / 24), count);
      }
    }
    for (const [call, own] of byCall) {
      const known = callers.get(call) ?? [];
      callers.set(call, known);
      if (own.length >= HABIT_DAYS && known.length < MAX_CALLERS) {
        known.push({ own, all });
      }
    }
  }
  return (call, day) =>
    (callers.get(call) ?? [])
      .filter(({ own }) => own[HABIT_DAYS - 1]!.day < day)
      .map(({ own, all }) => callsBefore(own, day) / callsBefore(all, day));
}
