import { compareText } from '#base/compareText.ts';
import { OMISSION_KINDS } from '../tables/omission.ts';
import type { Period } from '../time/period.ts';
import { type BrokenHabit, HABIT_TYPES, type HabitEntry, type Habits, type StatusTransition } from './answers.ts';
import {
  type CountedSubject,
  countedSubjects,
  forAllCalls,
  hasOverflow,
  type Outcome,
  routineTest,
  sharesKind,
  statusTest,
  totalsFor,
} from './countedSubjects.ts';
import { type Note, NOTES } from './counters.ts';
import { exceptionText } from './exceptionText.ts';
import type { HabitCounts, Totals } from './habitCounts.ts';
import { ruleOf } from './habitRule.ts';
import { comparisonText, countText, summaryText } from './habitText.ts';
import { type Breach, breachOf, type PeriodCounts, stepsIn, totalOf, withSteps } from './readings.ts';
import type { Evidence, Tally } from './tally.ts';
import { originsOf } from './valueOrigins.ts';

const MAX_HABITS = 100;
const MAX_EXCEPTIONS = 5;
const MAX_EXAMPLES = 2;

export type ChannelHabits = Omit<Habits, 'hasContents'>;

type Blocks = Pick<Period, 'firstBlock' | 'lastBlock'>;

export interface HabitQuestion {
  readonly channel: string;
  readonly period: Blocks;
  readonly previous: Blocks | null;
  readonly entryId: (txId: string) => string;
}

/** Finds the broken habits of a period. It reads the totals at the edges of the periods, and then only the listed transactions. */
export const findHabits = (stored: HabitCounts, question: HabitQuestion): ChannelHabits =>
  new HabitFinder(stored, question).find();

const typeRank = ({ subject }: Breach): number => (HABIT_TYPES as readonly string[]).indexOf(subject.type);

const byRank = (a: Breach, b: Breach): number =>
  b.score - a.score || typeRank(a) - typeRank(b) || compareText(JSON.stringify(a.subject), JSON.stringify(b.subject));

class HabitFinder {
  readonly #stored: HabitCounts;
  readonly #question: HabitQuestion;
  readonly #counts: PeriodCounts;
  readonly #end: Totals;
  /** Habits often share their transactions. */
  readonly #totals = new Map<number, Totals>();
  readonly #cases = new Map<number, (readonly [Tally, string, Evidence])[]>();

  constructor(stored: HabitCounts, question: HabitQuestion) {
    const { period, previous } = question;
    this.#stored = stored;
    this.#question = question;
    this.#end = this.#totalsBefore(stored.startOf(period.lastBlock + 1));
    this.#counts = {
      period: this.#countsIn(period),
      ledger: this.#end.counts,
      previous: previous && this.#countsIn(previous),
    };
  }

  find(): ChannelHabits {
    const counts = this.#counts;
    const all = countedSubjects(this.#stored.counters, counts.ledger);
    const [isStatus, isRoutine] = [statusTest(all), routineTest(all, counts.ledger)];
    // After an overflow, the cases of some functions are not counted at all.
    const joined =
      this.#noted('overflow', counts.ledger) > 0 ? [] : [...forAllCalls(all, 'effect'), ...forAllCalls(all, 'sum')];
    const breaches = [...all, ...joined]
      .filter(
        (one) =>
          one.outcomes.length > 1 && !hasOverflow(one) && (one.subject.type !== 'status' || isStatus(one.subject)),
      )
      .flatMap(withSteps)
      .filter(({ subject }) => !isRoutine(subject))
      .flatMap((one) => breachOf(one, counts) ?? [])
      .toSorted(byRank);
    const transitions = forAllCalls(all, 'transition').filter(({ subject }) => isStatus(subject));
    const totals = all.filter(({ subject }) => subject.type === 'total');
    return {
      transactions: this.#noted('examined'),
      items: this.#entries(breaches.slice(0, MAX_HABITS).map((breach) => this.#describe(breach, totals))),
      transitions: this.#transitions(transitions),
      omissions: [
        ...OMISSION_KINDS.map((kind) => ({ kind, count: this.#noted(kind) })).filter(({ count }) => count > 0),
        ...(breaches.length > MAX_HABITS ? [{ kind: 'limit', count: MAX_HABITS } as const] : []),
      ],
    };
  }

  #noted(note: Note, counts = this.#counts.period): number {
    return counts[this.#stored.counters.findIndex(([name, outcome]) => name === NOTES && outcome === note)] ?? 0;
  }

  #totalsBefore(place: number): Totals {
    if (this.#totals.size > 4 * MAX_EXCEPTIONS) {
      this.#totals.clear();
    }
    return this.#totals.get(place) ?? this.#totals.set(place, this.#stored.totalsBefore(place)).get(place)!;
  }

  #countsIn({ firstBlock, lastBlock }: Blocks): Float64Array {
    const [start, end] = [firstBlock, lastBlock + 1].map(
      (block) => this.#totalsBefore(this.#stored.startOf(block)).counts,
    );
    return end!.map((count, id) => count - start![id]!);
  }

  /** The places of the latest transactions with one of these outcomes, among the last `cases` cases until the end of the period. */
  #latest(outcomes: readonly Outcome[], cases: number, limit: number): number[] {
    const earlier = totalOf(outcomes, this.#end.counts) - cases;
    const places: number[] = [];
    for (let totals = this.#end; totalOf(outcomes, totals.counts) > earlier; ) {
      const { latest } = totals;
      const place = outcomes.reduce((last, { id }) => Math.max(last, latest[id]!), 0);
      if (places.push(place) >= Math.min(cases, limit)) {
        break;
      }
      totals = this.#totalsBefore(place);
    }
    return places;
  }

  /** The first case of a transaction that has one of these outcomes. */
  #caseAt(place: number, outcomes: readonly Outcome[]): readonly [Tally, string, Evidence] | undefined {
    let cases = this.#cases.get(place);
    if (cases === undefined) {
      const found: [Tally, string, Evidence][] = [];
      this.#stored.replay(place, { add: (...one) => void found.push(one) });
      cases = this.#cases.set(place, found).get(place)!;
    }
    const { counters } = this.#stored;
    return cases.find(([tally, own]) =>
      outcomes.some(({ id, outcome }) => outcome === own && counters[id]![0] === tally.name),
    );
  }

  #describe({ conforming, exceptional, ...breach }: Breach, totals: readonly CountedSubject[]): BrokenHabit {
    const stored = this.#stored;
    const exceptions = this.#latest(exceptional, breach.period.exceptions, MAX_EXCEPTIONS).flatMap((place) => {
      const [transaction, [, outcome, evidence] = []] = [stored.transaction(place), this.#caseAt(place, exceptional)];
      if (outcome === undefined || evidence === undefined) {
        return [];
      }
      const { key, first } = evidence;
      const firstUse = first && { key: stored.keyOf(first.record), block: stored.transaction(first.place).block };
      const origins = originsOf(stored, place, breach.subject, evidence);
      const text = exceptionText({ subject: breach.subject, transaction, outcome, evidence, firstUse, origins });
      return Object.assign(transaction, { id: this.#question.entryId(transaction.txId), key, text });
    });
    // A transaction with several writes can have cases of both sorts.
    const examples = this.#latest(conforming, breach.ledger.conforming, MAX_EXAMPLES)
      .map((place) => stored.transaction(place))
      .filter(({ txId }) => !exceptions.some((one) => one.txId === txId));
    const unusual = exceptional.map(({ outcome }) => outcome);
    const examined = totalsFor(totals, breach.subject);
    const { ledger, subject } = breach;
    // A search would also find the calls without a known signer, and a question the other records of its table.
    const isSelectable =
      subject.type === 'caller'
        ? totalOf(examined, this.#counts.ledger) === ledger.conforming + ledger.exceptions
        : !sharesKind(totals, subject);
    return {
      ...breach,
      text: countText(breach, totalOf(examined, this.#counts[breach.basis]!)),
      comparison: comparisonText(breach),
      exceptions,
      examples,
      ...(isSelectable && ruleOf(this.#question.channel, breach, unusual)),
    };
  }

  #entries(habits: readonly BrokenHabit[]): HabitEntry[] {
    const entries: HabitEntry[] = [];
    for (const habit of habits.filter(({ exceptions }) => exceptions.length > 0)) {
      const { subject, exceptions, period } = habit;
      const { id } = exceptions[0]!;
      const listsAll = (entry: HabitEntry) =>
        (exceptions.length < MAX_EXCEPTIONS || period.exceptions === exceptions.length) &&
        exceptions.every((own) => entry.exceptions.some((one) => one.id === own.id));
      const higher = entries.find((entry) => entry.id === id) ?? entries.find(listsAll);
      if (higher === undefined) {
        const { chaincode } = (subject.call ?? subject.records)!;
        entries.push({
          id,
          channel: this.#question.channel,
          chaincode,
          summary: summaryText(habit),
          ...habit,
          also: [],
        });
      } else {
        higher.also.push(habit);
      }
    }
    return entries;
  }

  #transitions(fields: readonly CountedSubject[]): StatusTransition[] {
    const counts = this.#counts;
    let described = 0;
    return fields.flatMap(({ subject: { records, operands }, outcomes }) =>
      Array.from(
        Map.groupBy(outcomes, ({ outcome }) => outcome),
        ([words, own]): StatusTransition => {
          const [from, to] = stepsIn(words) as [string, string];
          const [count, ledger] = [totalOf(own, counts.period), totalOf(own, counts.ledger)];
          const isRare = count > 0 && ledger ** 2 <= totalOf(outcomes, counts.ledger) && described++ < MAX_HABITS;
          const latest = (isRare ? this.#latest(own, count, MAX_EXCEPTIONS) : []).map((place) =>
            Object.assign(this.#stored.transaction(place), { key: this.#caseAt(place, own)?.[2].key ?? null }),
          );
          const previous = counts.previous && totalOf(own, counts.previous);
          const { channel } = this.#question;
          return { channel, records: records!, field: operands![0]!.field, from, to, count, ledger, previous, latest };
        },
      ),
    );
  }
}
