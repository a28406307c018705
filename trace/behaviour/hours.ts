import { getOrMake } from '#base/getOrMake.ts';
import { HOUR_MS } from '#base/timeUnits.ts';
import type { TraceKey } from '../search/traceQuery.ts';

/** A transaction and its start, in milliseconds since 1970. */
export interface Moment extends TraceKey {
  readonly at: number;
}

/** The facts about one transaction that the rules use. */
export interface Act extends Moment {
  readonly identity: string;
  /** `chaincode.function`; null if the function is unknown. */
  readonly call: string | null;
  /** `other`: in a block whose validation codes are unknown. */
  readonly outcome: 'valid' | 'failed' | 'other';
  /** Keys that it deleted from the ledger; null if its read-write set is unknown. */
  readonly deletions: number | null;
  /** The numbers in its contents, by field. Without `max` and `count`, the field has one number. */
  readonly numbers: readonly (readonly [field: string, min: number, max?: number, count?: number])[];
}

/** The values of one field in the calls of one function. */
export interface ValueRange {
  readonly call: string;
  readonly field: string;
  count: number;
  min: number;
  minIn: Moment;
  max: number;
  maxIn: Moment;
}

/** One identity's activity in one hour of UTC. The rules see nothing else, so memory grows with hours and not with transactions. */
export interface Hour {
  readonly identity: string;
  /** Hours since 1970. */
  readonly hour: number;
  first: Moment;
  lastAt: number;
  transactions: number;
  /** Transactions that are valid or have failed. */
  decided: number;
  failed: number;
  /** Transactions whose deletions are known. */
  withKeys: number;
  deletions: number;
  readonly calls: Map<string, { count: number; first: Moment }>;
  values: Map<string, ValueRange> | null;
}

/** Adds up transactions, in any order. */
export function hoursOf(acts: Iterable<Act>): Hour[] {
  const hours = new Map<number, Map<string, Hour>>();
  for (const act of acts) {
    const { identity, call, outcome, deletions, channel, txId, at } = act;
    const moment = { channel, txId, at };
    const number = Math.floor(at / HOUR_MS);
    const identities = getOrMake(hours, number, () => new Map<string, Hour>());
    const hour = getOrMake(identities, identity, () => emptyHour(identity, number, moment));
    hour.first = earlier(hour.first, moment);
    hour.lastAt = Math.max(hour.lastAt, at);
    hour.transactions++;
    hour.decided += outcome === 'other' ? 0 : 1;
    hour.failed += outcome === 'failed' ? 1 : 0;
    hour.withKeys += deletions === null ? 0 : 1;
    hour.deletions += deletions ?? 0;
    if (call !== null) {
      addCalls(hour, call, 1, moment);
      for (const [field, min, max = min, count = 1] of act.numbers) {
        addValues(hour, { call, field, count, min, minIn: moment, max, maxIn: moment });
      }
    }
  }
  return Array.from(hours.values().flatMap((identities) => identities.values()));
}

/** The hours of one identity in the order of time, with the parts of the same hour joined. Does not modify the parts. */
export function inOrder(parts: readonly Hour[]): Hour[] {
  const hours: Hour[] = [];
  for (const part of parts.toSorted((a, b) => b.lastAt - a.lastAt)) {
    hours.push(hours.at(-1)?.hour === part.hour ? joined([hours.pop()!, part]) : part);
  }
  return hours.toReversed();
}

/** Merges the parts into one entry for each identity and hour. */
export const joinedHours = (parts: readonly Hour[]): Hour[] =>
  [...Map.groupBy(parts, ({ identity }) => identity).values()].flatMap(inOrder);

function joined(parts: readonly Hour[]): Hour {
  const { identity, hour, first } = parts[0]!;
  const sum = emptyHour(identity, hour, first);
  for (const part of parts) {
    sum.first = earlier(sum.first, part.first);
    sum.lastAt = Math.max(sum.lastAt, part.lastAt);
    for (const name of ['transactions', 'decided', 'failed', 'withKeys', 'deletions'] as const) {
      sum[name] += part[name];
    }
    for (const [call, calls] of part.calls) {
      addCalls(sum, call, calls.count, calls.first);
    }
    for (const range of part.values?.values() ?? []) {
      addValues(sum, range);
    }
  }
  return sum;
}

function emptyHour(identity: string, hour: number, first: Moment): Hour {
  return {
    identity,
    hour,
    first,
    lastAt: first.at,
    transactions: 0,
    decided: 0,
    failed: 0,
    withKeys: 0,
    deletions: 0,
    calls: new Map(),
    values: null,
  };
}

const isEarlier = (a: Moment, b: Moment): boolean => a.at < b.at || (a.at === b.at && a.txId < b.txId);
const earlier = (a: Moment, b: Moment): Moment => (isEarlier(b, a) ? b : a);

function addCalls({ calls }: Hour, call: string, count: number, first: Moment): void {
  const known = calls.get(call);
  calls.set(call, { count: count + (known?.count ?? 0), first: earlier(known?.first ?? first, first) });
}

export const rangeName = ({ call, field }: ValueRange): string => `${call}\n${field}`;

/** Widens the range of the same field in `to`, or adds a copy. If extremes are equal, the latest one is kept. */
export function addValues(to: Pick<Hour, 'values'>, range: ValueRange): void {
  to.values ??= new Map();
  const name = rangeName(range);
  const known = to.values.get(name);
  if (known === undefined) {
    to.values.set(name, { ...range });
    return;
  }
  known.count += range.count;
  if (range.min < known.min || (range.min === known.min && isEarlier(known.minIn, range.minIn))) {
    [known.min, known.minIn] = [range.min, range.minIn];
  }
  if (range.max > known.max || (range.max === known.max && isEarlier(known.maxIn, range.maxIn))) {
    [known.max, known.maxIn] = [range.max, range.maxIn];
  }
}
