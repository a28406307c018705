import { getOrMake } from '#base/getOrMake.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { formatTime } from '#base/timestamps.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import type { Transaction } from '#ledger/tables/transactionFields.ts';
import type { SumSource } from './sumSource.ts';

export const isCalendarField = (name: string): boolean => name === 'day' || name === 'month';

/** Puts transactions into the days or months of their blocks, so that a group is the same as the period of that name. */
export class BlockCalendar {
  readonly #source: SumSource;
  readonly #isByDay: boolean;
  /** For each channel, the starts and ends of the groups, in milliseconds. */
  readonly #edges = new Map<string, Set<number>>();

  constructor(source: SumSource, groupBy: readonly string[]) {
    this.#source = source;
    this.#isByDay = groupBy.includes('day');
  }

  async dated({ trace, contents }: Transaction): Promise<Transaction> {
    const time = trace.block && (await this.#source.ledger(trace.channel)).timeOf(trace.block.number);
    if (time !== null) {
      const day = new Date(Math.floor(time / 1000 / DAY_MS) * DAY_MS);
      const monthStart = (later: number) => Date.UTC(day.getUTCFullYear(), day.getUTCMonth() + later);
      getOrMake(this.#edges, trace.channel, () => new Set<number>())
        .add(this.#isByDay ? day.getTime() : monthStart(0))
        .add(this.#isByDay ? day.getTime() + DAY_MS : monthStart(1));
    }
    return { trace: { ...trace, startedAt: time === null ? null : formatTime(time) }, contents };
  }

  /** Says whether transactions may belong to a neighbouring group. */
  async omissions(chaincode: string | null): Promise<Omission[]> {
    for (const [channel, edges] of this.#edges) {
      const ledger = await this.#source.ledger(channel);
      const isInDoubt = (edge: number) =>
        ledger.period({ to: formatTime(edge * 1000) }, chaincode).omissions.some(({ kind }) => kind === 'undated');
      if (edges.values().some(isInDoubt)) {
        return [{ kind: 'undated' }];
      }
    }
    return [];
  }
}
