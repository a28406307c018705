import type { MappingFit, RejectedMapping } from './answers.ts';
import type { Mapping } from './mapping.ts';
import { type Objection, restsOnBalances } from './objections.ts';
import type { ShippedName } from './shippedNames.ts';

/** What the whole ledger says about a guessed mapping. */
export interface Trial {
  /** The valid transactions that wrote keys of the chaincode. */
  readonly transactions: number;
  /** The further transactions with a transfer, which wrote no public key. */
  readonly announced?: number | undefined;
  readonly objections: Readonly<Partial<Record<Objection, number>>>;
  /** Counts the transactions in which something passed between accounts and added up, up to a limit. */
  countPayments(limit: number): number;
  /** Counts the transactions with a mint or a burn, up to a limit. */
  countIssues(limit: number): number;
}

export interface TrialResult {
  readonly fit: MappingFit;
  /** Present if the ledger contradicts the mapping. */
  readonly refutation?: Pick<RejectedMapping, 'reason' | 'rule'>;
}

/** One deposit can equal another balance by chance. */
const MIN_MIRRORED = 2;
/** At least one in this many mints and burns must look counted twice. */
const ISSUES_PER_MIRRORED = 2;

interface RefutationRule extends Pick<RejectedMapping, 'reason'> {
  readonly name: RejectedMapping['rule'];
  /** The counts of a ledger. objections.test.ts runs it. */
  readonly example: Pick<Trial, 'transactions' | 'objections'> & {
    readonly mapping: ShippedName;
    readonly payments: number;
    readonly issues: number;
  };
  readonly applies: (trial: Trial, mapping: Mapping) => boolean;
}

/** One odd payment among sound ones may be the very fraud that a regulator seeks, so only a majority refutes a guess. */
const outnumbersPayments = (trial: Trial, count = 0): boolean => count > 0 && trial.countPayments(count) < count;

/** The first rule that applies decides. Like the rules in objections.ts, these are frozen. */
export const REFUTATION_RULES: readonly RefutationRule[] = [
  {
    // Among ten sales of cars, one leaves a car with two owners.
    name: 'two-owners',
    example: { mapping: 'owner-field', transactions: 11, objections: { several_owners: 1 }, payments: 10, issues: 1 },
    applies: ({ objections }) => objections.several_owners !== undefined,
    reason: 'owners',
  },
  {
    // Wallets pay each other three times, and none changes its owner.
    name: 'items-pay',
    example: { mapping: 'owner-field', transactions: 5, objections: { pays_between_items: 3 }, payments: 0, issues: 2 },
    applies: (trial) => outnumbersPayments(trial, trial.objections.pays_between_items),
    reason: 'accounts',
  },
  {
    // Three payments do not add up, and only two do.
    name: 'payments-differ',
    example: { mapping: 'balance-field', transactions: 6, objections: { unbalanced: 3 }, payments: 2, issues: 4 },
    applies: (trial) => outnumbersPayments(trial, trial.objections.unbalanced),
    reason: 'amounts',
  },
  {
    // Two of four deposits appear in a second balance too.
    name: 'counted-twice',
    example: { mapping: 'balance-field', transactions: 4, objections: { mirrored: 2 }, payments: 0, issues: 4 },
    applies(trial) {
      const { mirrored = 0 } = trial.objections;
      const most = ISSUES_PER_MIRRORED * mirrored;
      return mirrored >= MIN_MIRRORED && trial.countIssues(most + 1) <= most;
    },
    reason: 'amounts',
  },
  {
    // One of four transactions writes a field `balance`, and nobody ever pays. The name alone proves little.
    name: 'balance-unused',
    example: {
      mapping: 'balance-field',
      transactions: 4,
      objections: { unexplained_writes: 3 },
      payments: 0,
      issues: 1,
    },
    applies(trial, mapping) {
      const { unexplained_writes: unexplained = 0 } = trial.objections;
      return restsOnBalances(mapping) && unexplained > fitOf(trial).explained && trial.countPayments(1) === 0;
    },
    reason: 'writes',
  },
];

const fitOf = ({ transactions, announced = 0, objections }: Trial): MappingFit => ({
  transactions: transactions + announced,
  explained: Math.max(0, transactions - (objections.unexplained_writes ?? 0)) + announced,
  ...(announced > 0 && { announced }),
});

/** Says how much a guessed mapping explains, and whether it may be used. */
export function testMapping(mapping: Mapping, trial: Trial): TrialResult {
  const rule = REFUTATION_RULES.find(({ applies }) => applies(trial, mapping));
  return { fit: fitOf(trial), ...(rule && { refutation: { reason: rule.reason, rule: rule.name } }) };
}
