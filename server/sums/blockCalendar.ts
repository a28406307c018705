import { getOrMake } from '#base/getOrMake.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { formatTime } from '#base/timestamps.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import type { ChannelPeriod } from '#ledger/tables/sumAnswers.ts';
import type { Transaction } from '#ledger/tables/transactionFields.ts';
import { datedByClients } from './searchByBlocks.ts';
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
    // A transaction without contents joins no group, and its channel may have no index.
    const time =
      contents === undefined
        ? null
        : trace.block && (await this.#source.ledger(trace.channel)).timeOf(trace.block.number);
    if (time !== null) {
      const day = new Date(Math.floor(time / 1000 / DAY_MS) * DAY_MS);
      const monthStart = (later: number) => Date.UTC(day.getUTCFullYear(), day.getUTCMonth() + later);
      getOrMake(this.#edges, trace.channel, () => new Set<number>())
        .add(this.#isByDay ? day.getTime() : monthStart(0))
        .add(this.#isByDay ? day.getTime() + DAY_MS : monthStart(1));
    }
    return { trace: { ...trace, startedAt: time === null ? null : formatTime(time) }, contents };
  }

  /**
   * Says whose clocks dated the groups of each channel, and whether transactions may belong to a neighbouring group.
   * @param hasEdges whether the search has a time range of its own
   */
  async check(
    searched: readonly ChannelPeriod[],
    chaincode: string | null,
    hasEdges: boolean,
  ): Promise<{ periods: ChannelPeriod[]; omissions: Omission[] }> {
    const periods: ChannelPeriod[] = [];
    let isInDoubt = false;
    for (const period of searched) {
      const ledger = await this.#source.ledger(period.channel);
      const edges = Array.from(this.#edges.get(period.channel) ?? [], (edge) =>
        ledger.period({ to: formatTime(edge * 1000) }, chaincode),
      );
      const isWitnessed = edges.length === 0 ? hasEdges : edges.every(({ dating }) => dating.by === 'nodes');
      periods.push(isWitnessed ? period : datedByClients(period));
      isInDoubt ||= edges.some(({ omissions }) => omissions.some(({ kind }) => kind === 'undated'));
    }
    return { periods, omissions: isInDoubt ? [{ kind: 'undated' }] : [] };
  }
}
