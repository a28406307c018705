import type { TrueTransaction } from '../../reference/generator/trueLedger.ts';
import { type Case, subjectName } from './cases.ts';

// "What is listed" of docs/reference/habits.md.

export interface Count {
  readonly conforming: number;
  readonly exceptions: number;
}

export interface TrueHabit {
  readonly name: string;
  readonly type: string;
  readonly basis: keyof Spans;
  readonly period: Count;
  readonly ledger: Count;
  readonly previous: Count | null;
  readonly score: number;
  /** The writes or events of its group in the time of the basis. Zero if its cases are something else. */
  readonly total: number;
  /** The IDs of the period's exceptional transactions, the latest first. */
  readonly exceptions: readonly string[];
  /** The IDs of the conforming transactions until the end of the period. */
  readonly conforming: ReadonlySet<string>;
}

type Includes = (transaction: TrueTransaction) => boolean;

/** The three ranges of a question. `previous` is null if the period has no start. */
export interface Spans {
  readonly period: Includes;
  readonly ledger: Includes;
  readonly previous: Includes | null;
}

/** One way to divide the outcomes of a subject. */
interface Reading {
  readonly conforms: (outcome: string) => boolean;
  readonly breaks: (outcome: string) => boolean;
  /** A further condition, on the outcomes and the number of exceptions. */
  readonly needs?: (outcomes: readonly string[], exceptions: number) => boolean;
}

const among = (usual: readonly string[], others?: readonly string[]): Reading => ({
  conforms: (outcome) => usual.includes(outcome),
  breaks: (outcome) => others?.includes(outcome) ?? !usual.includes(outcome),
});

const timesIn = (outcomes: readonly string[], ...wanted: string[]) =>
  outcomes.filter((one) => wanted.includes(one)).length;

function mostFrequent(outcomes: readonly string[]): Reading[] {
  const ranked = [...new Set(outcomes)].toSorted((a, b) => timesIn(outcomes, b) - timesIn(outcomes, a));
  return [1, 2, 3].map((size) =>
    Object.assign(among(ranked.slice(0, size)), {
      needs: (all: readonly string[], k: number) =>
        size === 1 || ranked.slice(0, size).every((one) => timesIn(all, one) >= 10 * k),
    }),
  );
}

const ordered = (sign: string): Reading => ({
  ...among(['=', sign, sign + sign]),
  needs: (outcomes, k) => timesIn(outcomes, '=', sign) >= 3 * k,
});

function pairReadings(compares: string | undefined, outcomes: readonly string[]): Reading[] {
  const sign = timesIn(outcomes, '>', '>>') > timesIn(outcomes, '<', '<<') ? '>' : '<';
  if (compares === 'date') {
    return [among(['=', sign])];
  }
  return [among(['=']), compares === 'text' ? among(['!=']) : ordered(sign)];
}

function readingsOf({ type, call, compares, step }: Case, outcomes: readonly string[]): Reading[] {
  const hasStep = (outcome: string) => (JSON.parse(outcome) as string[]).includes(step!);
  switch (type) {
    case 'caller':
    case 'status':
      return mostFrequent(outcomes);
    case 'signer':
      return [among(['yes'])];
    case 'effect':
      return [among(['created']), call ? among(['changed'], ['deleted', 'recreated']) : among(['created', 'changed'])];
    case 'sum':
      return [call ? among(['kept']) : among(['kept'], ['changed'])];
    case 'missing':
      return [{ conforms: hasStep, breaks: (outcome) => !hasStep(outcome) }];
    case 'pair':
      return pairReadings(compares, outcomes);
    default:
      return [among(['first'])];
  }
}

const outcomesIn = (cases: readonly Case[], includes: Includes) =>
  cases.filter(({ transaction }) => includes(transaction)).map(({ outcome }) => outcome);

const countOf = (outcomes: readonly string[], { conforms, breaks }: Reading): Count => ({
  conforming: outcomes.filter(conforms).length,
  exceptions: outcomes.filter(breaks).length,
});

function holds(outcomes: readonly string[], reading: Reading): boolean {
  const { conforming: c, exceptions: k } = countOf(outcomes, reading);
  return c >= 3 && 3 * k <= c + k && k * k <= c + k && (reading.needs?.(outcomes, k) ?? true);
}

/** @param cases all cases of one subject */
function brokenHabit(name: string, cases: readonly Case[], totals: readonly Case[], spans: Spans): TrueHabit[] {
  const { type, call, group } = cases[0]!;
  const writes = ['sum', 'unique'].includes(type)
    ? []
    : totals.filter((one) => one.call === call && one.group === group);
  for (const basis of ['period', 'ledger', 'previous'] as const) {
    const outcomes = outcomesIn(cases, spans[basis] ?? (() => false));
    const reading = readingsOf(cases[0]!, outcomes).find((one) => holds(outcomes, one));
    if (reading === undefined) {
      continue;
    }
    const countIn = (includes: Includes) => countOf(outcomesIn(cases, includes), reading);
    const [period, { conforming: c, exceptions: k }] = [countIn(spans.period), countOf(outcomes, reading)];
    const hasGrown = c >= 20 && period.exceptions * (c + k) >= 4 * (k + 1) * (period.conforming + period.exceptions);
    if (period.exceptions === 0 || (basis === 'previous' && !hasGrown)) {
      continue;
    }
    const idsOf = (includes: Includes, test: Reading['breaks']) =>
      new Set(cases.filter((one) => includes(one.transaction) && test(one.outcome)).map((one) => one.transaction.id));
    return [
      {
        name,
        type,
        total: outcomesIn(writes, spans[basis]!).length,
        basis,
        period,
        ledger: countIn(spans.ledger),
        previous: spans.previous && countIn(spans.previous),
        score: Math.log2(c / (basis === 'previous' ? k + 1 : k)),
        exceptions: [...idsOf(spans.period, reading.breaks)].toReversed(),
        conforming: idsOf(spans.ledger, reading.conforms),
      },
    ];
  }
  return [];
}

const wordsIn = ({ type, outcome }: Case): string[] =>
  type === 'transition' && outcome !== '*' ? (JSON.parse(outcome) as string[]) : [outcome];

/** Drops the cases after the period, and the words of fields that are not statuses. */
function relevant(all: readonly Case[], spans: Spans): Case[] {
  const cases = all.filter(({ transaction }) => spans.ledger(transaction));
  const statuses = new Set(
    [...Map.groupBy(cases, ({ wordsOf }) => wordsOf)].flatMap(([field, own]) => {
      const words = new Set(own.flatMap(wordsIn));
      return own.some(({ type }) => type === 'transition') && !words.has('*') && words.size <= 12 ? [field] : [];
    }),
  );
  return cases.filter(({ wordsOf }) => wordsOf === undefined || statuses.has(wordsOf));
}

/** `missing` has a habit for each other function that ever came earlier. */
function withSteps(cases: readonly Case[], repeats: readonly Case[]): Case[][] {
  const { type, transaction, group, stepsOf = group } = cases[0]!;
  if (type !== 'missing') {
    return type === 'transition' || type === 'total' ? [] : [[...cases]];
  }
  const steps = new Set(cases.flatMap(({ outcome }) => JSON.parse(outcome) as string[]));
  steps.delete(transaction.function);
  const isRoutine = (step: string) => {
    const own = repeats.filter((one) => one.group === stepsOf && one.transaction.function === step);
    return own.filter(({ outcome }) => outcome === 'again').length > own.length / 3;
  };
  return [...steps].filter((step) => !isRoutine(step)).map((step) => cases.map((one) => ({ ...one, step })));
}

/** All broken habits of a period, the highest score first. */
export function brokenHabits(all: readonly Case[], spans: Spans): TrueHabit[] {
  const cases = relevant(all, spans);
  const repeats = cases.filter(({ type }) => type === 'repeat');
  const totals = cases.filter(({ type }) => type === 'total');
  return [...Map.groupBy(cases, subjectName).values()]
    .flatMap((own) => withSteps(own, repeats))
    .flatMap((own) => brokenHabit(subjectName(own[0]!), own, totals, spans))
    .toSorted((a, b) => b.score - a.score);
}

export const transitionLine = (group: string, field: string, words: string, ...counts: (number | null)[]): string =>
  `${group} ${field} ${words} ${JSON.stringify(counts)}`;

/** Each transition of a status, with its counts in the period, the ledger and the previous period. */
export function transitionLines(cases: readonly Case[], spans: Spans): string[] {
  const transitions = relevant(cases, spans).filter(({ type }) => type === 'transition');
  return [...Map.groupBy(transitions, ({ wordsOf, outcome }) => `${wordsOf} ${outcome}`).values()].map((own) => {
    const counts = [spans.period, spans.ledger, spans.previous].map((one) => one && outcomesIn(own, one).length);
    return transitionLine(own[0]!.group!, own[0]!.operands![0]!, own[0]!.outcome, ...counts);
  });
}
