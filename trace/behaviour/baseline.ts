import { addValues, type Hour, type ValueRange } from './hours.ts';

/** An identity's behaviour so far. Hours must be added in chronological order. */
export class Baseline {
  /** The start of the identity's first and last transaction, in milliseconds since 1970. */
  firstAt = Infinity;
  lastAt = -Infinity;
  transactions = 0;
  /** Transactions whose function is known. */
  calls = 0;
  decided = 0;
  failed = 0;
  withKeys = 0;
  deletions = 0;
  /** The number of hours and of UTC days that have a transaction. */
  activeHours = 0;
  activeDays = 0;
  /** The highest counts in one hour. */
  readonly most = { transactions: 0, failed: 0, deletions: 0 };
  /** The longest time without a transaction, in milliseconds. Pauses within an hour do not count. */
  longestPauseMs = 0;
  /** Transactions by hour of the day in UTC. */
  readonly byHourOfDay = Array.from({ length: 24 }, () => 0);
  readonly functions = new Set<string>();
  values: Map<string, ValueRange> | null = null;
  #day = NaN;

  add(hour: Hour): void {
    if (this.transactions > 0) {
      this.longestPauseMs = Math.max(this.longestPauseMs, hour.first.at - this.lastAt);
    }
    this.firstAt = Math.min(this.firstAt, hour.first.at);
    this.lastAt = hour.lastAt;
    this.transactions += hour.transactions;
    this.decided += hour.decided;
    this.failed += hour.failed;
    this.withKeys += hour.withKeys;
    this.deletions += hour.deletions;
    this.most.transactions = Math.max(this.most.transactions, hour.transactions);
    this.most.failed = Math.max(this.most.failed, hour.failed);
    this.most.deletions = Math.max(this.most.deletions, hour.deletions);
    const day = Math.floor(hour.hour / 24);
    this.activeHours++;
    this.activeDays += day === this.#day ? 0 : 1;
    this.#day = day;
    this.byHourOfDay[hourOfDay(hour.hour)]! += hour.transactions;
    hour.calls.forEach(({ count }, call) => {
      this.functions.add(call);
      this.calls += count;
    });
    hour.values?.forEach((range) => addValues(this, range));
  }
}

export const hourOfDay = (hour: number): number => ((hour % 24) + 24) % 24;
