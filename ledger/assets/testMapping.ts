import { isNegative, sum } from '../tables/decimal.ts';
import type { MappingFit, RejectedMapping } from './answers.ts';
import type { Holding } from './applyMapping.ts';
import type { ChosenMapping } from './chooseMapping.ts';
import type { Interpretation } from './interpret.ts';

/**
 * What one transaction says against a guessed mapping. `unexplained_writes`: the mapping reads nothing in it. `unbalanced`: it takes from
 * one account and gives to another, but the amounts differ. `several_owners`: it leaves an item with more than one owner.
 */
export const OBJECTIONS = ['unexplained_writes', 'unbalanced', 'several_owners'] as const;
export type Objection = (typeof OBJECTIONS)[number];

/** A rest below this share of a payment is a rounding error of floating-point numbers. */
const ROUNDING = 1e-6;

/** The objections that a transaction with writes shows by itself. Whatever is unknown about it is not an objection. */
export function objectionsOf(mapping: ChosenMapping, meaning: Interpretation): Objection[] {
  const { movements, changes, omissions, holds } = meaning;
  if (omissions.some((kind) => kind !== 'unattributed')) {
    return [];
  }
  if (!holds && movements.length === 0) {
    return ['unexplained_writes'];
  }
  return restsOnBalances(mapping) && isUnbalanced(changes) ? ['unbalanced'] : [];
}

/** Transfers that a chaincode claims are reconciled instead, so that a dishonest token is not mistaken for a wrong guess. */
const restsOnBalances = ({ kind, transfers }: ChosenMapping): boolean => kind !== 'items' && transfers === undefined;

function isUnbalanced(changes: readonly Holding[]): boolean {
  const taken = changes.filter(({ amount }) => isNegative(amount)).length;
  return (
    taken > 0 &&
    taken < changes.length &&
    [...Map.groupBy(changes, ({ asset }) => asset).values()].some((own) => {
      const amounts = own.map(({ amount }) => amount);
      return Math.abs(Number(sum(amounts))) > ROUNDING * Math.abs(Number(amounts[0]));
    })
  );
}

/** What the whole ledger says about a guessed mapping. */
export interface Trial {
  /** The valid transactions that wrote keys of the chaincode. */
  readonly transactions: number;
  readonly objections: Readonly<Partial<Record<Objection, number>>>;
  /** Counts the transactions in which amounts passed between accounts and added up, up to a limit. */
  countPayments(limit: number): number;
}

/** Says how much a guessed mapping explains, and why it must not be used if the ledger contradicts it. */
export function testMapping(
  mapping: ChosenMapping,
  trial: Trial,
): { readonly fit: MappingFit; readonly reason?: RejectedMapping['reason'] } {
  const { transactions, objections } = trial;
  const { unexplained_writes: unexplained = 0, unbalanced = 0, several_owners: shared = 0 } = objections;
  const fit = { transactions, explained: Math.max(0, transactions - unexplained) };
  if (shared > 0) {
    return { fit, reason: 'owners' };
  }
  // One unbalanced payment among sound ones may be the very fraud that a regulator seeks.
  if (unbalanced > 0 && trial.countPayments(unbalanced) < unbalanced) {
    return { fit, reason: 'amounts' };
  }
  // A field named `balance` proves little. Either payments confirm it, or it is what the chaincode mostly writes.
  const isMarginal = restsOnBalances(mapping) && unexplained > fit.explained && trial.countPayments(1) === 0;
  return isMarginal ? { fit, reason: 'writes' } : { fit };
}
