import { compareText } from '#base/compareText.ts';
import type { BrokenHabit, HabitCount, HabitSubject } from './answers.ts';
import type { CountedSubject, Outcome } from './countedSubjects.ts';

// Decides which outcomes of a subject are its habit, and whether a period has broken it.

const MIN_CONFORMING = 3;
const MAX_USUAL = 3;
/** One of several usual outcomes must be this many times as frequent as the exceptions. */
const USUAL_FACTOR = 10;
/** Unrelated numbers are often in one order too, but they are no more often close to each other than the other way round. */
const NEAR_FACTOR = 3;
const MIN_PREVIOUS = 20;
const MIN_GROWTH = 4;

type Basis = BrokenHabit['basis'];

/** The counts of all counters in the period, until its end, and in the previous period. */
export interface PeriodCounts {
  readonly period: Float64Array;
  readonly ledger: Float64Array;
  readonly previous: Float64Array | null;
}

interface Reading {
  readonly usual: readonly string[];
  /** By default, all other outcomes. */
  readonly unusual?: readonly string[];
  /** Whether the counts show what else this reading needs. */
  readonly isSupported?: (exceptions: number) => boolean;
}

export interface Breach
  extends Pick<BrokenHabit, 'subject' | 'usual' | 'basis' | 'period' | 'ledger' | 'previous' | 'score'> {
  readonly conforming: readonly Outcome[];
  readonly exceptional: readonly Outcome[];
}

export const totalOf = (outcomes: readonly Outcome[], counts: Float64Array): number =>
  outcomes.reduce((sum, { id }) => sum + counts[id]!, 0);

const holds = ({ conforming: c, exceptions: k }: HabitCount): boolean =>
  c >= MIN_CONFORMING && 3 * k <= c + k && k * k <= c + k;

const AT_MOST = ['<<', '<', '='];
const AT_LEAST = ['>>', '>', '='];

function mostFrequent(outcomes: readonly Outcome[], counts: Float64Array): Reading[] {
  const sorted = outcomes.toSorted((a, b) => counts[b.id]! - counts[a.id]! || compareText(a.outcome, b.outcome));
  return sorted.slice(0, MAX_USUAL).map(({ id }, at) => ({
    usual: sorted.slice(0, at + 1).map(({ outcome }) => outcome),
    isSupported: (exceptions) => at === 0 || counts[id]! >= USUAL_FACTOR * exceptions,
  }));
}

function pairReadings({ subject: { compares }, outcomes }: CountedSubject, counts: Float64Array): Reading[] {
  if (compares === 'text') {
    return [{ usual: ['='] }, { usual: ['!='] }];
  }
  // Equal values fit both orders, so the other values decide. Otherwise the more frequent order could become the exception.
  const countOf = (sign: string) =>
    totalOf(
      outcomes.filter(({ outcome }) => outcome.startsWith(sign)),
      counts,
    );
  const order = countOf('<') >= countOf('>') ? AT_MOST : AT_LEAST;
  if (compares === 'date') {
    return [{ usual: order.slice(1) }];
  }
  const near = outcomes.filter(({ outcome }) => order.indexOf(outcome) > 0);
  return [
    { usual: ['='] },
    { usual: order, isSupported: (exceptions) => totalOf(near, counts) >= NEAR_FACTOR * exceptions },
  ];
}

function readingsOf(counted: CountedSubject, counts: Float64Array): Reading[] {
  const { subject, outcomes } = counted;
  switch (subject.type) {
    case 'caller':
    case 'status':
      return mostFrequent(outcomes, counts);
    case 'signer':
      return [{ usual: ['yes'] }];
    case 'effect':
      return [
        { usual: ['created'] },
        subject.call ? { usual: ['changed'], unusual: ['deleted', 'recreated'] } : { usual: ['created', 'changed'] },
      ];
    case 'sum':
      return [{ usual: ['kept'], ...(!subject.call && { unusual: ['changed'] }) }];
    case 'repeat':
    case 'unique':
      return [{ usual: ['first'] }];
    case 'missing':
      return [{ usual: outcomes.flatMap(({ outcome }) => (stepsIn(outcome).includes(subject.step!) ? outcome : [])) }];
    case 'pair':
      return pairReadings(counted, counts);
    default:
      // Transitions are counted only for the list of rare ones, and totals to say what a habit leaves out.
      return [];
  }
}

export const stepsIn = (outcome: string): string[] => JSON.parse(outcome) as string[];

/** A subject of the type `missing` has a habit for each other function that ever came earlier. */
export function withSteps(counted: CountedSubject): CountedSubject[] {
  const { subject, outcomes } = counted;
  if (subject.type !== 'missing') {
    return [counted];
  }
  return [...new Set(outcomes.flatMap(({ outcome }) => stepsIn(outcome)))]
    .filter((step) => step !== subject.call?.function)
    .map((step) => ({ subject: { ...subject, step } satisfies HabitSubject, outcomes }));
}

/** The first reading that holds in the counts of a basis. */
function habitIn(counted: CountedSubject, counts: Float64Array) {
  for (const { usual, unusual, isSupported } of readingsOf(counted, counts)) {
    const conforming = counted.outcomes.filter(({ outcome }) => usual.includes(outcome));
    const exceptional = counted.outcomes.filter(
      ({ outcome }) => unusual?.includes(outcome) ?? !usual.includes(outcome),
    );
    const countIn = (some: Float64Array) => ({
      conforming: totalOf(conforming, some),
      exceptions: totalOf(exceptional, some),
    });
    const own = countIn(counts);
    if (holds(own) && isSupported?.(own.exceptions) !== false) {
      return { usual: [...usual], conforming, exceptional, countIn, own };
    }
  }
  return null;
}

/** Null unless the period has an exception to a habit of the subject. */
export function breachOf(counted: CountedSubject, counts: PeriodCounts): Breach | null {
  for (const basis of ['period', 'ledger', 'previous'] satisfies Basis[]) {
    const some = counts[basis];
    const habit = some && habitIn(counted, some);
    const period = habit?.countIn(counts.period);
    if (!habit || !period?.exceptions) {
      continue;
    }
    const { usual, conforming, exceptional, countIn, own } = habit;
    const exceptions = own.exceptions + Number(basis === 'previous');
    const hasGrown =
      period.exceptions * (own.conforming + own.exceptions) >=
      MIN_GROWTH * exceptions * (period.conforming + period.exceptions);
    if (basis !== 'previous' || (own.conforming >= MIN_PREVIOUS && hasGrown)) {
      const [ledger, previous] = [countIn(counts.ledger), counts.previous && countIn(counts.previous)];
      const score = Math.log2(own.conforming / exceptions);
      return { subject: counted.subject, usual, basis, period, ledger, previous, score, conforming, exceptional };
    }
  }
  return null;
}
