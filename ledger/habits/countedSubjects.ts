import { getOrMake } from '#base/getOrMake.ts';
import type { HabitSubject, RecordGroup } from './answers.ts';
import { type Counter, NOTES } from './counters.ts';
import { EVENT_PARTS, groupName } from './recordKeys.ts';
import { MAX_WORDS, NOT_A_WORD, OVERFLOW } from './tally.ts';

export interface Outcome {
  readonly outcome: string;
  /** The ID of its counter. */
  readonly id: number;
}

export interface CountedSubject {
  readonly subject: HabitSubject;
  /** An outcome occurs several times if the subject joins several functions. */
  readonly outcomes: Outcome[];
}

const isSame = (a: object | undefined, b: object | undefined): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The subjects that have cases among these counts. */
export function countedSubjects(counters: readonly Counter[], counts: Float64Array): CountedSubject[] {
  const subjects = new Map<string, CountedSubject>();
  counters.forEach(([name, outcome], id) => {
    if (name !== NOTES && counts[id]! > 0) {
      const parse = () => ({ subject: JSON.parse(name) as HabitSubject, outcomes: [] });
      getOrMake(subjects, name, parse).outcomes.push({ outcome, id });
    }
  });
  return [...subjects.values()];
}

export const hasOverflow = ({ outcomes }: CountedSubject): boolean =>
  outcomes.some(({ outcome }) => outcome === OVERFLOW);

/** Joins the subjects of a type that differ only in their call. */
export function forAllCalls(subjects: readonly CountedSubject[], type: HabitSubject['type']): CountedSubject[] {
  const joined = new Map<string, CountedSubject>();
  for (const { subject: own, outcomes } of subjects) {
    if (own.type === type) {
      const { call: _, ...subject } = own;
      getOrMake(joined, JSON.stringify(subject), () => ({ subject, outcomes: [] })).outcomes.push(...outcomes);
    }
  }
  return [...joined.values()];
}

/** The counters of all calls, writes or events from which the cases of a subject are taken. */
export const totalsFor = (subjects: readonly CountedSubject[], { call, records }: HabitSubject): Outcome[] =>
  subjects.flatMap(({ subject, outcomes }) =>
    subject.type === 'total' && isSame(subject.records, records) && (!call || isSame(subject.call, call))
      ? outcomes
      : [],
  );

/** Whether keys of the same kind with another number of attributes exist. The tables show them together. */
export const sharesKind = (subjects: readonly CountedSubject[], { records: own }: HabitSubject): boolean =>
  own !== undefined &&
  subjects.some(
    ({ subject: { records } }) =>
      records?.chaincode === own.chaincode &&
      records.kind === own.kind &&
      records.parts !== own.parts &&
      records.parts !== EVENT_PARTS &&
      own.parts !== EVENT_PARTS,
  );

const fieldName = ({ records, related, operands }: HabitSubject): string =>
  JSON.stringify([groupName(related ?? (records as RecordGroup)), operands![0]!.field]);

/**
 * Returns a test for the steps that a function takes again and again on the records of a group, like payments on an account. The first
 * of them is not missing before it happens.
 */
export function routineTest(
  subjects: readonly CountedSubject[],
  counts: Float64Array,
): (subject: HabitSubject) => boolean {
  const surplus = new Map<string, number>();
  for (const { subject, outcomes } of subjects) {
    for (const { outcome, id } of subject.type === 'repeat' ? outcomes : []) {
      const name = JSON.stringify([groupName(subject.records!), subject.call!.function]);
      surplus.set(name, (surplus.get(name) ?? 0) + (outcome === 'again' ? 2 : -1) * counts[id]!);
    }
  }
  return ({ step, related, records }) =>
    step !== undefined && (surplus.get(JSON.stringify([groupName(related ?? records!), step])) ?? 0) > 0;
}

/** Returns a test for the subjects whose field changes between a few words. */
export function statusTest(subjects: readonly CountedSubject[]): (subject: HabitSubject) => boolean {
  const [words, changing] = [new Map<string, Set<string>>(), new Set<string>()];
  for (const { subject, outcomes } of subjects) {
    if (subject.type === 'status' || subject.type === 'transition') {
      const own = getOrMake(words, fieldName(subject), () => new Set<string>());
      for (const { outcome } of outcomes) {
        const isList = subject.type === 'transition' && outcome.startsWith('[');
        (isList ? (JSON.parse(outcome) as string[]) : [outcome]).forEach((word) => own.add(word));
      }
      if (subject.type === 'transition') {
        changing.add(fieldName(subject));
      }
    }
  }
  return (subject) => {
    const own = words.get(fieldName(subject))!;
    return changing.has(fieldName(subject)) && own.size <= MAX_WORDS && !own.has(NOT_A_WORD) && !own.has(OVERFLOW);
  };
}
