import { median } from '#base/quantile.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import type { FromBlock } from '#trace/topology/summaries.ts';
import type { BatchOutcome, AdviceResult } from './advice.ts';
import { mean, MVCC, type OrderedTransaction } from './orderedTransaction.ts';
import { type Arrival, type BatchSettings, replayBatches } from './replayBatches.ts';
import { groupedBy } from '../signals/time.ts';

const MIN_BLOCKS = 5;
const MIN_TRANSACTIONS = 20;
const TIMEOUTS_US = [1_000_000, 500_000, 250_000, 100_000];
/** The shortest batch timeout to advise. A shorter timeout gains little, and each block still has its cost. */
const MIN_TIMEOUT_US = 250_000;
/** The timeout to advise if the commit time is unknown. */
const CAUTIOUS_TIMEOUT_US = 500_000;
/** The advised timeout is at least this many commit times, so that peers spend at most a quarter of their time on commits. */
const COMMITS_PER_TIMEOUT = 4;
/** The minimum latency that a change must save, as a share and as a duration. */
const MIN_SAVED_SHARE = 0.2;
const MIN_SAVED_US = 100_000;
/** Larger blocks are advised if this share of the blocks is full, and peers spend half of the time between them on commits. */
const MIN_FULL_SHARE = 0.8;
const BUSY = 0.5;
/** How far a replay with the current settings may be from what was recorded. */
const TOLERANCE = 0.2;
const TOLERATED_COUNT = 2;
const MAX_SHARE_WITHOUT_KEYS = 0.05;

interface Timed extends OrderedTransaction, Arrival {}

/**
 * Replays the recorded arrivals with other batch settings. It predicts only what a replay with the current settings reproduces.
 * @param all every transaction of the channel in a time range
 */
export function batchAdvice(
  all: readonly OrderedTransaction[],
  configs: readonly FromBlock<ChannelConfig>[],
): AdviceResult<'batch'> {
  const current = currentSettings(configs, all.at(-1)?.block ?? Infinity);
  if (typeof current === 'string') {
    return current;
  }
  const { settings, since } = current;
  const timed = all.filter(({ block }) => block > since).flatMap(withTimes);
  const blocks = groupedBy(timed, ({ block }) => block);
  if (blocks.length < MIN_BLOCKS || timed.length < MIN_TRANSACTIONS) {
    return 'too_few';
  }
  const summaries = timed.map(({ summary }) => summary);
  const commits = summaries.flatMap(({ stages }) => stages.commit ?? []);
  const deliveries = summaries.flatMap(({ stages }) => stages.deliver ?? []);
  const commitUs = median(commits, 'higher');
  const commitDelayUs = (commitUs ?? 0) + (median(deliveries, 'higher') ?? 0);
  const arrivals = timed.toSorted((a, b) => a.arrivedAt - b.arrivedAt);
  const base = replayBatches(arrivals, settings, commitDelayUs);
  if (!isClose(base.blocks, blocks.length)) {
    return 'model';
  }

  const conflicts = summaries.filter(({ code }) => code === MVCC).length;
  const withoutKeys = timed.filter(({ summary, keys }) => keys === null && isJudged(summary.code)).length;
  const knowsConflicts = isClose(base.conflicts, conflicts) && withoutKeys < MAX_SHARE_WITHOUT_KEYS * timed.length;
  const hasCodes = summaries.every(({ code }) => code !== null);
  const latencyUs = commitUs === null ? null : mean(summaries.flatMap(({ durationUs }) => durationUs ?? []));
  const outcomeOf = (other: BatchSettings): BatchOutcome => {
    const replay = replayBatches(arrivals, other, commitDelayUs);
    return {
      ...other,
      blocks: replay.blocks,
      waitUs: Math.round(replay.waitUs),
      latencyUs:
        latencyUs === null ? null : Math.round(Math.max(replay.waitUs, latencyUs - base.waitUs + replay.waitUs)),
      conflicts: knowsConflicts && hasCodes ? replay.conflicts : null,
    };
  };
  const recorded = { ...outcomeOf(settings), blocks: blocks.length, conflicts: hasCodes ? conflicts : null };

  const fills = blocks.map((block) => block.at(-1)!.index + 1);
  const medianFill = median(fills, 'higher')!;
  const cutByCount = fills.filter((fill) => fill >= settings.maxMessageCount).length;
  const starts = blocks.map((block) => block.reduce((first, { arrivedAt }) => Math.min(first, arrivedAt), Infinity));
  const intervals = starts.slice(1).map((start, n) => start - starts[n]!);
  // A block with an early successor was cut by its size in bytes, so it does not count as cut by the timeout.
  const cutByTimeout = fills.filter(
    (fill, n) => fill < settings.maxMessageCount && (intervals[n] ?? Infinity) >= (1 - TOLERANCE) * settings.timeoutUs,
  ).length;
  const isFull = cutByCount >= MIN_FULL_SHARE * blocks.length;
  const alternatives = otherSettings(settings, medianFill, isFull).map(outcomeOf);
  const isBusy = isFull && commitUs !== null && commitUs >= BUSY * median(intervals, 'higher')!;
  const recommended = isBusy ? largerBlocks(recorded, alternatives) : shorterTimeout(recorded, alternatives, commitUs);
  if (recommended === undefined) {
    return [];
  }
  return [
    {
      kind: 'batch',
      channel: summaries[0]!.channel,
      change: isBusy ? 'larger_blocks' : 'shorter_timeout',
      transactions: timed.length,
      cutByTimeout,
      cutByCount,
      medianFill,
      commitUs: commitUs === null ? null : Math.round(commitUs),
      recorded,
      recommended,
      alternatives,
    },
  ];
}

/** The settings of a block, and the block from which they have been the same. */
function currentSettings(
  configs: readonly FromBlock<ChannelConfig>[],
  lastBlock: number,
): { readonly settings: BatchSettings; readonly since: number } | 'no_blocks' | 'consensus' {
  const earlier = configs.filter(({ block }) => block < lastBlock);
  const config = earlier.at(-1)?.value;
  const [timeoutUs, maxMessageCount] = [config?.batch_timeout_us, config?.max_message_count];
  if (/bft|arma/i.test(config?.consensus ?? '')) {
    return 'consensus';
  }
  if (timeoutUs === undefined || maxMessageCount === undefined) {
    return 'no_blocks';
  }
  const other = earlier.findLastIndex(
    ({ value }) => value.batch_timeout_us !== timeoutUs || value.max_message_count !== maxMessageCount,
  );
  return { settings: { timeoutUs, maxMessageCount }, since: earlier[other + 1]!.block };
}

/** Whether the transaction reached the peers' MVCC check. */
const isJudged = (code: string | null): boolean => code === 'VALID' || code === MVCC;

/** The arrival time is from the orderer's record. It falls back to the end of the endorsement, then to the client's timestamp. */
function withTimes(one: OrderedTransaction): Timed | [] {
  const { startedAt, durationUs, stages, code } = one.summary;
  if (startedAt === null) {
    return [];
  }
  const start = approximateTime(startedAt);
  const { endorse, order, deliver, commit } = stages;
  const untilArrival =
    durationUs === null || order === null || commit === null
      ? (endorse ?? 0)
      : Math.max(0, durationUs - order - (deliver ?? 0) - commit);
  const readAt = start + Math.min(untilArrival, (endorse ?? 0) / 2);
  return { ...one, keys: isJudged(code) ? one.keys : null, readAt, arrivedAt: start + untilArrival };
}

const isClose = (replayed: number, recorded: number): boolean =>
  Math.abs(replayed - recorded) <= Math.max(TOLERATED_COUNT, TOLERANCE * recorded);

function otherSettings(settings: BatchSettings, medianFill: number, isFull: boolean): BatchSettings[] {
  const { timeoutUs, maxMessageCount } = settings;
  const timeouts = TIMEOUTS_US.filter((one) => one < timeoutUs);
  const smaller = Math.max(1, Math.floor(medianFill / 2));
  const larger = isFull ? [2 * maxMessageCount, 5 * maxMessageCount] : [];
  const counts = smaller < maxMessageCount ? [smaller, ...larger] : larger;
  return [
    ...timeouts.map((one) => ({ timeoutUs: one, maxMessageCount })),
    ...counts.map((one) => ({ timeoutUs, maxMessageCount: one })),
  ];
}

/** A smaller size is never advised, because it limits the throughput when the load grows, and a shorter timeout does not. */
function shorterTimeout(recorded: BatchOutcome, alternatives: readonly BatchOutcome[], commitUs: number | null) {
  const floor = commitUs === null ? CAUTIOUS_TIMEOUT_US : Math.max(MIN_TIMEOUT_US, COMMITS_PER_TIMEOUT * commitUs);
  const needed = Math.max(MIN_SAVED_US, MIN_SAVED_SHARE * (recorded.latencyUs ?? recorded.waitUs));
  return alternatives.findLast(
    ({ timeoutUs, waitUs }) =>
      timeoutUs < recorded.timeoutUs && timeoutUs >= floor && recorded.waitUs - waitUs >= needed,
  );
}

function largerBlocks(recorded: BatchOutcome, alternatives: readonly BatchOutcome[]) {
  const maxBlocks = (1 - MIN_SAVED_SHARE) * recorded.blocks;
  return alternatives.find((one) => one.maxMessageCount > recorded.maxMessageCount && one.blocks <= maxBlocks);
}
