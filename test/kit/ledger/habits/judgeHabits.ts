import { isDeepStrictEqual } from 'node:util';
import type { BrokenHabit, HabitEntry, Habits, HabitSubject, RecordGroup } from '#ledger/habits/answers.ts';
import { english } from '#trace/texts/render.ts';
import type { Evidence } from '../reference/model/evidence.ts';
import { type Case, examinedIn, subjectName } from './model/cases.ts';
import { brokenHabits, type Spans, transitionLine, transitionLines, type TrueHabit } from './model/listing.ts';
import { relationName } from './model/past.ts';
import { groupName } from './model/values.ts';

const MAX_HABITS = 100;
const MAX_EXCEPTIONS = 5;
const SCORE_TOLERANCE = 0.01;

const named = ({ chaincode, kind, parts }: RecordGroup) => groupName(chaincode, kind, parts);

const nameOf = ({ call, records, related, operands, ...rest }: HabitSubject): string =>
  subjectName({
    ...rest,
    call: call && `${call.chaincode}.${call.function}`,
    group: records && named(records),
    relation: related && relationName(related.by, related.field, named(related)),
    operands: operands?.map(({ of, field }) => `${of}.${field}`),
  });

export const habitsIn = ({ items }: Habits): BrokenHabit[] => items.flatMap((entry) => [entry, ...entry.also]);

const idsOf = ({ exceptions }: BrokenHabit) => exceptions.map(({ txId }) => txId);
const figuresOf = ({ basis, period, ledger, previous }: BrokenHabit | TrueHabit) => ({
  basis,
  period,
  ledger,
  previous,
});
const shown = (habit: BrokenHabit | TrueHabit) => JSON.stringify(figuresOf(habit));

function* faultsOfHabit(habit: BrokenHabit, truth: TrueHabit | undefined): Generator<string> {
  if (truth === undefined) {
    yield `is listed without reason: ${shown(habit)}`;
    return;
  }
  if (!isDeepStrictEqual(figuresOf(habit), figuresOf(truth))) {
    yield `has ${shown(habit)} instead of ${shown(truth)}`;
    return;
  }
  if (Math.abs(habit.score - truth.score) > SCORE_TOLERANCE) {
    yield `has the score ${habit.score} instead of ${truth.score}`;
  }
  if (!isDeepStrictEqual(idsOf(habit), truth.exceptions.slice(0, MAX_EXCEPTIONS))) {
    yield `lists other transactions than its latest exceptions: ${habit.exceptions.map(({ block, txIndex }) => `${block}:${txIndex}`).join(' ')}`;
  }
  if (habit.examples.some(({ txId }) => !truth.conforming.has(txId))) {
    yield 'has an example that does not conform';
  }
  const { conforming, exceptions } = truth[truth.basis]!;
  const numbers = english(habit.text).replaceAll(',', '').match(/\d+/g)?.map(Number) ?? [];
  if (![conforming, conforming + exceptions].some((count) => numbers.includes(count))) {
    yield `says "${english(habit.text)}" about ${shown(truth)}`;
  }
  const leftOut = Math.max(0, truth.total - conforming - exceptions);
  const said = /leaves out (\d+ of \d+)/.exec(english(habit.text).replaceAll(',', ''))?.[1];
  if (said !== (leftOut === 0 ? undefined : `${leftOut} of ${truth.total}`)) {
    yield `says "${english(habit.text)}", but leaves out ${leftOut} of ${truth.total}`;
  }
}

function* faultsOfEntries(items: readonly HabitEntry[], truths: ReadonlyMap<string, TrueHabit>): Generator<string> {
  const belongsTo = (entry: HabitEntry, habit: BrokenHabit) =>
    idsOf(habit)[0] === idsOf(entry)[0] ||
    (truths.get(nameOf(habit.subject))?.exceptions ?? idsOf(habit)).every((id) => idsOf(entry).includes(id));
  for (const [at, entry] of items.entries()) {
    const name = nameOf(entry.subject);
    if (items.slice(0, at).some((higher) => higher.score < entry.score || higher.id === entry.id)) {
      yield `${name} is out of order, or repeats an ID`;
    }
    if (items.slice(0, at).some((higher) => belongsTo(higher, entry))) {
      yield `${name} has not joined a higher entry`;
    }
    if (entry.also.some((habit) => habit.score > entry.score || !belongsTo(entry, habit))) {
      yield `${name} was joined by a habit that does not belong to it`;
    }
  }
}

/** Returns all differences between FTL's answer and the reference's, as sentences. */
export function judgeHabits(answer: Habits, evidence: Evidence, cases: readonly Case[], spans: Spans): string[] {
  const all = brokenHabits(cases, spans);
  const truths = new Map(all.map((one) => [one.name, one]));
  const listed = new Map(habitsIn(answer).map((habit) => [nameOf(habit.subject), habit]));
  // The manual leaves open which of the habits with the same score are cut off.
  const owed = all.filter(({ score }) => score > (all[MAX_HABITS]?.score ?? -Infinity) + SCORE_TOLERANCE);
  const examined = examinedIn(evidence).filter(spans.period).length;
  const trueTransitions = new Set(transitionLines(cases, spans));
  const transitions = new Set(
    answer.transitions.map(({ records, field, from, to, count, ledger, previous }) =>
      transitionLine(named(records), field, JSON.stringify([from, to]), count, ledger, previous),
    ),
  );
  const [count, trueCount] = [habitsIn(answer).length, Math.min(MAX_HABITS, all.length)];
  return [
    ...(answer.transactions === examined
      ? []
      : [`examined ${answer.transactions} transactions instead of ${examined}`]),
    ...[...listed].flatMap(([name, habit]) =>
      [...faultsOfHabit(habit, truths.get(name))].map((fault) => `${name} ${fault}`),
    ),
    ...owed.filter(({ name }) => !listed.has(name)).map((one) => `${one.name} is not listed: ${shown(one)}`),
    ...(count === trueCount ? [] : [`lists ${count} habits instead of ${trueCount}`]),
    ...faultsOfEntries(answer.items, truths),
    ...Array.from(transitions.difference(trueTransitions), (line) => `has the false transition ${line}`),
    ...Array.from(trueTransitions.difference(transitions), (line) => `lacks the transition ${line}`),
  ];
}
