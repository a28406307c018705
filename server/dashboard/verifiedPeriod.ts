import { type NumberRange, NumberRanges } from '#base/numberRanges.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { ChannelVerification, FaultSpan, Span } from '#trace/checkpoints/verificationMarks.ts';
import type { BlockGaps } from '#trace/keys/keyReader.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { verificationOf } from '#trace/verification/shownVerification.ts';
import { blocksOf, isIntactElsewhere, unverified } from '#trace/verification/verifiedBlocks.ts';
import type { DashboardPeriod } from './schemas.ts';

/** More ranges than this are asked about as one, which can only turn a Yes into Cannot tell. */
const MAX_RANGES = 20;
/** A block that has waited for its checks no longer than this is still arriving. */
export const ARRIVING_MS = 10 * SECOND_MS;

/**
 * Relates what verification has found in a channel to a period. It asks the store only about the blocks that are not in order, so a year costs
 * what a day costs.
 */
export class VerifiedPeriod {
  readonly found: ChannelVerification;
  /** What logs report. */
  readonly height: number;
  readonly gaps: BlockGaps;
  /** The blocks that the store has, without those that are still arriving. */
  readonly stored: NumberRanges;
  /** Whether the verifier has more to do than the blocks that are still arriving. */
  readonly isChecking: boolean;
  readonly #store: UserStore;
  readonly #period: DashboardPeriod;
  #faultsInside: Promise<FaultSpan[]> | undefined;

  constructor(
    store: UserStore,
    period: DashboardPeriod,
    found: ChannelVerification,
    height: number,
    gaps: BlockGaps,
    now: number,
  ) {
    this.found = found;
    this.height = height;
    this.gaps = gaps;
    this.#store = store;
    this.#period = period;
    const { backlog, runs } = found;
    const last = Math.max(...runs.map((run) => run.last));
    const isArriving =
      backlog !== null && now - backlog.since <= ARRIVING_MS && gaps.lastBlock - last <= backlog.blocks;
    this.stored = new NumberRanges([[0, isArriving ? Math.min(last, gaps.lastBlock) : gaps.lastBlock]]);
    this.isChecking = backlog !== null && !isArriving;
  }

  get channel(): string {
    return this.found.channel;
  }

  overlaps({ from, to }: Pick<Span, 'from' | 'to'>): boolean {
    return from < Date.parse(this.#period.to) && to >= Date.parse(this.#period.from);
  }

  /** The first of these ranges that holds a transaction of the period. */
  async firstUsed(
    blocks: NumberRanges,
    more: Pick<TraceQuery, 'chaincode' | 'from' | 'to'> = {},
  ): Promise<NumberRange | undefined> {
    const { ranges } = blocks;
    for (const range of ranges.length > MAX_RANGES ? [[ranges[0]![0], ranges.at(-1)![1]] as const] : ranges) {
      if ((await this.#store.countTraces({ ...this.#period, channel: this.channel, blocks: range, ...more }, 1)) > 0) {
        return range;
      }
    }
    return undefined;
  }

  /** Whether the transactions of their neighbours show that these blocks come before or after the period. */
  async sideOf([first, last]: NumberRange): Promise<'before' | 'after' | null> {
    const has = async (query: TraceQuery) =>
      (await this.#store.countTraces({ channel: this.channel, ...query }, 1)) > 0;
    if (await has({ block: last + 1, to: this.#period.from })) {
      return 'before';
    }
    return first > 0 && (await has({ block: first - 1, from: this.#period.to })) ? 'after' : null;
  }

  /** The faults that may belong to the period. */
  faultsInside(): Promise<FaultSpan[]> {
    const { faults } = this.found;
    return (this.#faultsInside ??= Array.fromAsync(faults, (span) => this.#mayHold(span)).then((inside) =>
      faults.filter((_, at) => inside[at]),
    ));
  }

  /** The times in a block that the orderers have not signed may be forged too. */
  async #mayHold(span: FaultSpan): Promise<boolean> {
    if (this.overlaps(span) || ['code', 'copies', 'configuration'].includes(span.fault.kind)) {
      return this.overlaps(span);
    }
    return isIntactElsewhere(this.found, span)
      ? (await this.firstUsed(blocksOf([span]))) !== undefined
      : (await this.sideOf([span.first, span.last])) === null;
  }

  /** The blocks of which a copy has a fault. */
  get faulty(): NumberRanges {
    return blocksOf(this.found.faults);
  }
}

export async function verifiedPeriods(
  store: UserStore,
  period: DashboardPeriod,
  now: number,
): Promise<VerifiedPeriod[]> {
  // The marks are read last. They are stored together with new blocks, so they then account for all of these.
  const known = (await store.channels()).filter(({ channel }) => channel === (period.channel ?? channel));
  const gaps = await Promise.all(known.map(({ channel }) => store.blockGaps(channel)));
  const all = await verificationOf(store);
  return known.flatMap(({ channel, height }, at) => {
    const found = all.find((one) => one.channel === channel);
    return height > 0 || found !== undefined
      ? new VerifiedPeriod(store, period, found ?? unverified(channel), height, gaps[at]!, now)
      : [];
  });
}
