import { median } from '#base/quantile.ts';
import { inBatches } from '#base/inBatches.ts';
import { STAGE_NAMES, type TraceSummary } from '../trace.ts';
import { chanceOfAtLeast, type Proportion } from './fisherTest.ts';
import {
  type Comparison,
  type Dimension,
  type DimensionDifference,
  type StageDifference,
  type ValueDifference,
} from './schemas.ts';

/** A transaction with its values. A dimension is absent if its value is unknown or hidden. */
export interface Compared {
  readonly trace: Pick<TraceSummary, 'channel' | 'txId' | 'block' | 'durationUs' | 'stages'>;
  readonly values: Partial<Record<Dimension, readonly string[]>>;
}

export interface Groups<T = readonly Compared[]> {
  readonly selected: T;
  readonly rest: T;
}

/** At most this share of comparisons reports any difference between groups that have none. */
export const FALSE_ALARM_RATE = 0.05;
/** Smaller differences are not reported. With thousands of transactions they are significant, but they explain nothing. */
export const MIN_DIFFERENCE = 0.05;
export const MAX_VALUES = 6;
/** A value in fewer blocks is not tested, so that thousands of rare values do not make the test stricter for the other values. */
const MIN_BLOCKS = 3;
const FEW_BLOCKS = 6;

/** The values of a group, counted by transaction and by block. */
interface Tally {
  readonly transactions: number;
  readonly blocks: number;
  readonly values: ReadonlyMap<string, { transactions: number; blocks: number }>;
}

/**
 * Finds the values that are more or less frequent in the selected transactions than in the rest, and the stages in which they take longer.
 * A difference is significant by Fisher's exact test, with Bonferroni's correction for the number of tests.
 */
export async function compareGroups(groups: Groups, dimensions: readonly Dimension[]): Promise<Comparison> {
  const tallies = await mapInTurns(dimensions, (dimension) => ({
    dimension,
    ...tallyBoth(groups, ({ values }) => values[dimension]),
  }));
  const tested = tallies.flatMap((both) => valuesIn(both).filter((value) => isTested(both, value))).length;
  // Values are tested in both directions, and stages in one direction.
  const level = FALSE_ALARM_RATE / (2 * tested + STAGE_NAMES.length + 1);
  const differences = await mapInTurns(tallies, ({ dimension, ...both }) =>
    dimensionDifference(dimension, both, level),
  );
  return {
    dimensions: differences.toSorted((a, b) => largestFirst(a.values[0], b.values[0])),
    stages: await mapInTurns(['total', ...STAGE_NAMES] as const, (stage) => stageDifference(stage, groups, level)),
    blocks: fewBlocksOf(groups.selected),
  };
}

/** Maps the items and yields to the event loop between them, because each item needs a pass over all transactions. */
const mapInTurns = <T, R>(items: readonly T[], map: (item: T) => R): Promise<R[]> =>
  Array.fromAsync(inBatches(items, 1), ([item]) => map(item!));

/** Lists a group's blocks if they are few. They prove nothing about clients or nodes, but each block's page shows what happened. */
function fewBlocksOf(group: readonly Compared[]): Comparison['blocks'] {
  const blocks = [...Map.groupBy(group, blockOf).values()];
  if (blocks.length > FEW_BLOCKS || group.some(({ trace }) => trace.block === null)) {
    return [];
  }
  return blocks
    .map((own) => ({ channel: own[0]!.trace.channel, number: own[0]!.trace.block!.number, transactions: own.length }))
    .toSorted((a, b) => b.transactions - a.transactions || a.number - b.number);
}

const blockOf = ({ trace }: Compared): string => `${trace.channel} ${trace.block?.number ?? `tx ${trace.txId}`}`;

function dimensionDifference(dimension: Dimension, both: Groups<Tally>, level: number): DimensionDifference {
  const known = { selected: both.selected.transactions, rest: both.rest.transactions };
  const values = (known.selected === 0 || known.rest === 0 ? [] : valuesIn(both)).map((value): ValueDifference => {
    const selected = both.selected.values.get(value)?.transactions ?? 0;
    const rest = both.rest.values.get(value)?.transactions ?? 0;
    const difference = selected / known.selected - rest / known.rest;
    const [more, fewer] = difference > 0 ? [both.selected, both.rest] : [both.rest, both.selected];
    const isSignificant =
      Math.abs(difference) >= MIN_DIFFERENCE && isTested(both, value) && chanceOfMore(value, more, fewer) < level;
    return { value, transactions: { selected, rest }, difference, isSignificant };
  });
  return {
    dimension,
    known,
    values: values.toSorted(largestFirst).slice(0, MAX_VALUES),
    moreValues: Math.max(0, values.length - MAX_VALUES),
  };
}

const rank = (one: ValueDifference | undefined) =>
  one === undefined ? -1 : (one.isSignificant ? 2 : 0) + Math.abs(one.difference) + (one.difference > 0 ? 1e-9 : 0);

/** If two values have opposite differences, the value of the selected transactions comes first. */
function largestFirst(a: ValueDifference | undefined, b: ValueDifference | undefined): number {
  return rank(b) - rank(a);
}

/** The median test: whether more of the selected transactions than of the rest take longer than the midpoint of both medians. */
function stageDifference(stage: StageDifference['stage'], groups: Groups, level: number): StageDifference {
  const durationOf = ({ trace }: Compared) => (stage === 'total' ? trace.durationUs : trace.stages[stage]);
  const own = groups.selected.flatMap((one) => durationOf(one) ?? []);
  const others = groups.rest.flatMap((one) => durationOf(one) ?? []);
  const medianUs = { selected: median(own), rest: median(others) };
  const meanUs = { selected: meanOf(own), rest: meanOf(others) };
  if (medianUs.selected === null || medianUs.rest === null || medianUs.selected <= medianUs.rest) {
    return { stage, medianUs, meanUs, isSignificant: false };
  }
  const midpoint = (medianUs.selected + medianUs.rest) / 2;
  const { selected, rest } = tallyBoth(groups, (one) => {
    const us = durationOf(one);
    return us === null ? undefined : [us > midpoint ? 'longer' : 'shorter'];
  });
  return { stage, medianUs, meanUs, isSignificant: chanceOfMore('longer', selected, rest) < level };
}

const meanOf = (values: readonly number[]): number | null =>
  values.length === 0 ? null : Math.round(values.reduce((sum, value) => sum + value) / values.length);

type ValuesOf = (one: Compared) => readonly string[] | undefined;

const tallyBoth = ({ selected, rest }: Groups, valuesOf: ValuesOf): Groups<Tally> => ({
  selected: tally(selected, valuesOf),
  rest: tally(rest, valuesOf),
});

/**
 * The transactions of a block wait for the same orderer and the same commit, so one slow block is one observation, however many it
 * contains. Each transaction gets a part of the block's weight.
 */
function tally(group: readonly Compared[], valuesOf: ValuesOf): Tally {
  const known = group.filter((one) => valuesOf(one) !== undefined);
  const blocks = Map.groupBy(known, blockOf);
  const values = new Map<string, { transactions: number; blocks: number }>();
  for (const block of blocks.values()) {
    for (const value of block.flatMap((one) => [...new Set(valuesOf(one))])) {
      const counted = values.get(value) ?? { transactions: 0, blocks: 0 };
      counted.transactions += 1;
      counted.blocks += 1 / block.length;
      values.set(value, counted);
    }
  }
  return { transactions: known.length, blocks: blocks.size, values };
}

const valuesIn = ({ selected, rest }: Groups<Tally>): string[] =>
  [...new Set([...selected.values.keys(), ...rest.values.keys()])].toSorted();

const blocksWith = (value: string, { values }: Tally): number => values.get(value)?.blocks ?? 0;

/** A tolerance for comparisons, because sums of fractions are not exact. */
const ROUNDING = 1e-6;

/** A value is tested only if enough blocks have it and enough blocks lack it. */
function isTested({ selected, rest }: Groups<Tally>, value: string): boolean {
  const having = blocksWith(value, selected) + blocksWith(value, rest);
  return Math.min(having, selected.blocks + rest.blocks - having) + ROUNDING >= MIN_BLOCKS;
}

/** Fractions of blocks are rounded so that the difference gets smaller. */
function chanceOfMore(value: string, more: Tally, fewer: Tally): number {
  const first: Proportion = { count: Math.floor(blocksWith(value, more) + ROUNDING), of: more.blocks };
  const second: Proportion = { count: Math.abs(Math.ceil(blocksWith(value, fewer) - ROUNDING)), of: fewer.blocks };
  return chanceOfAtLeast(first, second);
}
