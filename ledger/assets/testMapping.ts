import type { MappingFit, RejectedMapping } from './answers.ts';
import type { Mapping } from './mapping.ts';
import { type Objection, restsOnBalances } from './objections.ts';

/** What the whole ledger says about a guessed mapping. */
export interface Trial {
  /** The valid transactions that wrote keys of the chaincode. */
  readonly transactions: number;
  readonly objections: Readonly<Partial<Record<Objection, number>>>;
  /** Counts the transactions in which something passed between accounts and added up, up to a limit. */
  countPayments(limit: number): number;
  /** Counts the transactions with a mint or a burn, up to a limit. */
  countIssues(limit: number): number;
}

export interface TrialResult {
  readonly fit: MappingFit;
  /** Present if the ledger contradicts the mapping. */
  readonly reason?: RejectedMapping['reason'];
}

/** Says how much a guessed mapping explains, and whether it may be used. */
export function testMapping(mapping: Mapping, trial: Trial): TrialResult {
  const { transactions, objections } = trial;
  const { unexplained_writes: unexplained = 0, mirrored = 0 } = objections;
  const fit = { transactions, explained: Math.max(0, transactions - unexplained) };
  // One odd payment among sound ones may be the very fraud that a regulator seeks, so only a majority refutes a guess.
  const outnumbersPayments = (count = 0) => count > 0 && trial.countPayments(count) < count;
  if (objections.several_owners !== undefined) {
    return { fit, reason: 'owners' };
  }
  if (outnumbersPayments(objections.pays_between_items)) {
    return { fit, reason: 'accounts' };
  }
  if (
    outnumbersPayments(objections.unbalanced) ||
    (mirrored > 1 && trial.countIssues(2 * mirrored + 1) <= 2 * mirrored)
  ) {
    return { fit, reason: 'amounts' };
  }
  // A field named `balance` proves little. Either payments confirm it, or it is what the chaincode mostly writes.
  const isMarginal = restsOnBalances(mapping) && unexplained > fit.explained && trial.countPayments(1) === 0;
  return isMarginal ? { fit, reason: 'writes' } : { fit };
}
