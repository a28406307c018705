import type { Omission } from '../tables/omission.ts';
import type { CaseStep } from './answers.ts';

/** A place is a transaction's block and index as one sortable number. */
export type IndexedStep = Omit<CaseStep, 'channel' | 'occurrences' | 'moreOccurrences' | 'isUnchanged' | 'figures'> & {
  readonly place: number;
};

/** Finds the transactions of a channel that have any of some terms (`terms.ts`). The cost depends only on how many have them. */
export interface TermReader {
  count(terms: readonly string[]): number;
  /** The first transactions after a place, valid or not, in the order of the ledger. */
  steps(terms: readonly string[], after: number, limit: number): IndexedStep[];
  /** Why a transaction may have a value without being found. */
  omissions(): Omission[];
}
