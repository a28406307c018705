import type { HabitSubject } from './answers.ts';
import type { Fields } from './recordFields.ts';

/** The outcome of a status or transition that is not among a few short words. */
export const NOT_A_WORD = '*';
/** Counts the cases whose own outcome has found no room. No other outcome has this text, because it is longer than a word. */
export const OVERFLOW = 'an outcome for which there was no room';
/** The only outcome of the type `total`. */
export const EXAMINED = 'examined';
export const MAX_WORDS = 12;

/** A subject, while its cases are counted. */
export class Tally {
  readonly subject: HabitSubject;
  /** The counter of each outcome. It belongs to the sink. */
  counters: Map<string, number> | undefined;
  #name: string | undefined;

  /** Equal subjects must have their properties in the same order. */
  constructor(subject: HabitSubject) {
    this.subject = subject;
  }

  get name(): string {
    return (this.#name ??= JSON.stringify(this.subject));
  }
}

/** What a case was decided from, for the sentence about an exception. */
export interface Evidence {
  readonly key: string | null;
  readonly before?: Fields | null | undefined;
  readonly after?: Fields | null | undefined;
  readonly related?: Fields;
  readonly relatedKey?: string;
  /** The IDs of the written and the related record, if their whole histories are known. */
  readonly tracedId?: number | undefined;
  readonly tracedRelatedId?: number | undefined;
  /** The repeated value, or the change of a sum. */
  readonly value?: string;
  /** Where a repeated value occurred first. */
  readonly first?: FirstUse;
}

export interface FirstUse {
  readonly place: number;
  /** The ID of the record, or 0 for an event. */
  readonly record: number;
}

export interface CaseSink {
  add(tally: Tally, outcome: string, evidence: Evidence): void;
}
