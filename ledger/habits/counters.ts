import { getOrMake } from '#base/getOrMake.ts';
import type { OmissionKind } from '../tables/omission.ts';
import type { HabitSubject } from './answers.ts';
import { type CaseSink, MAX_WORDS, NOT_A_WORD, OVERFLOW, type Tally } from './tally.ts';

/** Each subject can get one more counter for its overflow, and all IDs must fit into 16 bits. */
const MAX_COUNTERS = 30_000;
const MAX_OF_FUNCTION = 6000;
/** With more outcomes, a field has too many words to be a status. */
const MAX_OUTCOMES: Partial<Record<HabitSubject['type'], number>> = {
  status: MAX_WORDS,
  transition: MAX_WORDS * (MAX_WORDS - 1),
};
const MAX_STEP_LISTS = 200;

/** The subject of the counters that say how many transactions were examined, and what they lacked. */
export const NOTES = '';
export type Note = 'examined' | 'overflow' | OmissionKind;

/** A subject's name with one of its outcomes. Its ID is its position among all counters. */
export type Counter = readonly [subject: string, outcome: string];

const ownerOf = ({ call, records }: HabitSubject): string =>
  call ? `${call.chaincode} ${call.function}` : records!.chaincode;

/** Gives each pair of subject and outcome an ID, and passes on the ID of each case. */
export class Counters implements CaseSink {
  readonly #subjects = new Map<string, Map<string, number>>();
  readonly #used = new Map<string, number>();
  readonly #notes = new Set<Note>();
  readonly #onCase: (id: number) => void;
  readonly #onNew: (id: number, counter: Counter) => void;
  #size = 0;

  constructor(known: readonly Counter[], onCase: (id: number) => void, onNew: (id: number, counter: Counter) => void) {
    this.#onCase = onCase;
    this.#onNew = onNew;
    for (const [name, outcome] of known) {
      this.#register(name, name === NOTES ? NOTES : ownerOf(JSON.parse(name) as HabitSubject), outcome);
    }
  }

  add(tally: Tally, outcome: string): void {
    const id = tally.counters?.get(outcome) ?? this.#find(tally, outcome);
    if (id !== undefined) {
      this.#onCase(id);
    }
  }

  /** A note counts once for a transaction. */
  note(note: Note): void {
    this.#notes.add(note);
  }

  endTransaction(): void {
    for (const note of this.#notes) {
      this.#onCase(this.#subjects.get(NOTES)?.get(note) ?? this.#create(NOTES, NOTES, note));
    }
    this.#notes.clear();
  }

  #find(tally: Tally, wanted: string): number | undefined {
    const { name, subject } = tally;
    const counters = (tally.counters ??= this.#subjects.get(name));
    const size = counters?.size ?? 0;
    const outcome = counters?.has(wanted) || size < (MAX_OUTCOMES[subject.type] ?? Infinity) ? wanted : NOT_A_WORD;
    const known = counters?.get(outcome);
    if (known !== undefined) {
      return known;
    }
    const owner = ownerOf(subject);
    const isFull = this.#size >= MAX_COUNTERS || (this.#used.get(owner) ?? 0) >= MAX_OF_FUNCTION;
    if (!isFull && (subject.type !== 'missing' || size < MAX_STEP_LISTS)) {
      return this.#create(name, owner, outcome);
    }
    if (isFull) {
      this.note('overflow');
      this.note('too_complex');
    }
    return counters && (counters.get(OVERFLOW) ?? this.#create(name, owner, OVERFLOW));
  }

  #create(name: string, owner: string, outcome: string): number {
    const id = this.#register(name, owner, structuredClone(outcome));
    this.#onNew(id, [name, outcome]);
    return id;
  }

  #register(name: string, owner: string, outcome: string): number {
    getOrMake(this.#subjects, name, () => new Map<string, number>()).set(outcome, this.#size);
    this.#used.set(owner, (this.#used.get(owner) ?? 0) + 1);
    return this.#size++;
  }
}
