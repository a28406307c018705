import type { ChaincodeEffects } from './applyMapping.ts';
import type { Interpretation } from './interpret.ts';
import type { Mapping } from './mapping.ts';
import type { ShippedName } from './shippedNames.ts';
import {
  hasEqualBalances,
  hasRest,
  hasTotal,
  heldIn,
  type HeldWrite,
  isVersion,
  mayChangeHolding,
  passesAmount,
  replacesBalance,
  setsAside,
  takesAndGives,
} from './writeSigns.ts';

// The rules by which one transaction speaks against a mapping. They are frozen (docs/reference/asset-mappings.md): if they misjudge a
// chaincode, its user corrects the mapping, and no rule is added.

/** What one transaction can say against a guessed mapping. `testMapping` weighs these over the whole ledger. */
export const OBJECTIONS = [
  /** The mapping reads nothing in it. */
  'unexplained_writes',
  /** It takes from one account and gives to another, but the amounts differ. */
  'unbalanced',
  /** It mints or burns, and one of its balances looks like a copy or the total of the others. */
  'mirrored',
  /** It leaves an item with more than one owner, or writes one of several keys for the same item. */
  'several_owners',
  /** It passes an amount between the items of different owners, which are therefore accounts. */
  'pays_between_items',
] as const;
export type Objection = (typeof OBJECTIONS)[number];

/** Transfers that a chaincode claims are reconciled instead, so that a dishonest token is not mistaken for a wrong guess. */
export const restsOnBalances = ({ kind, transfers }: Mapping): boolean => kind !== 'items' && transfers === undefined;

/** A transaction as a mapping reads it. */
interface Reading extends ChaincodeEffects, Interpretation {
  readonly mapping: Mapping;
  /** The writes that are items, or balances of accounts. Empty for coins, and if the chaincode claims its transfers. */
  readonly held: readonly HeldWrite[];
}

type Records = Readonly<Record<string, object>>;

export interface ObjectionRule {
  readonly name: string;
  /** The records by their keys, before and after a transaction without an event. objections.test.ts runs it. */
  readonly example: { readonly mapping: ShippedName; readonly before: Records; readonly after: Records };
  readonly applies: (reading: Reading) => boolean;
  /** `unmapped` refutes nothing, but is an omission: holdings may have changed in a way that the mapping does not see. */
  readonly gives: readonly (Objection | 'unmapped')[];
}

const readsNothing = ({ holds, movements }: Reading): boolean => !holds && movements.length === 0;

const mintsOrBurns = ({ mapping, changes }: Reading): boolean => restsOnBalances(mapping) && hasRest(changes);

/** Accounts that are opened together often start with equal amounts, so at least one must have existed. */
const mintsOrBurnsTwice = (reading: Reading): boolean =>
  mintsOrBurns(reading) && reading.changes.length > 1 && reading.held.some(({ before }) => before);

/** The first rule that applies decides. */
export const OBJECTION_RULES = [
  {
    // Ann gets 9 points, but no event says so. Without holdings, nothing else would show that her balance has changed.
    name: 'write-without-transfer',
    example: { mapping: 'transfer-events', before: {}, after: { ann: { points: 9 } } },
    applies: (reading) =>
      readsNothing(reading) &&
      reading.mapping.holdings === undefined &&
      reading.writes.some((one) => mayChangeHolding(reading.mapping, one)),
    gives: ['unexplained_writes', 'unmapped'],
  },
  {
    // A sensor's reading has nothing to do with balances.
    name: 'other-record',
    example: { mapping: 'balance-field', before: {}, after: { sensor: { degrees: 4 } } },
    applies: readsNothing,
    gives: ['unexplained_writes'],
  },
  {
    // The second version of a car has a key of its own, so the car would count twice.
    name: 'version-as-item',
    example: { mapping: 'owner-field', before: {}, after: { VIN1_v2: { vin: 'VIN1', owner: 'bob' } } },
    applies: ({ mapping, held }) => mapping.kind === 'items' && held.some(isVersion),
    gives: ['several_owners'],
  },
  {
    // Ann pays Bob 4. Their wallets have owners, but are not goods.
    name: 'wallet-as-item',
    example: {
      mapping: 'owner-field',
      before: { wallet1: { owner: 'ann', amount: 9 }, wallet2: { owner: 'bob', amount: 0 } },
      after: { wallet1: { owner: 'ann', amount: 5 }, wallet2: { owner: 'bob', amount: 4 } },
    },
    applies: ({ mapping, held }) => mapping.kind === 'items' && passesAmount(held),
    gives: ['pays_between_items'],
  },
  {
    // Ann still has the 3 that look burnt.
    name: 'amount-set-aside',
    example: {
      mapping: 'balance-field',
      before: { ann: { balance: 9, locked: 0 } },
      after: { ann: { balance: 6, locked: 3 } },
    },
    applies: (reading) => mintsOrBurns(reading) && reading.held.some((one) => setsAside(reading.mapping, one)),
    gives: ['unmapped'],
  },
  {
    // An upgrade has renamed the field, so Ann's 9 only look burnt.
    name: 'balance-renamed',
    example: { mapping: 'balance-field', before: { ann: { balance: 9 } }, after: { ann: { available: 9 } } },
    applies: (reading) =>
      mintsOrBurns(reading) && reading.writes.some((one) => replacesBalance(reading.mapping, reading.chaincode, one)),
    gives: ['unmapped'],
  },
  {
    // Ann pays 4, but Bob gets 3.
    name: 'unequal-payment',
    example: {
      mapping: 'balance-field',
      before: { ann: { balance: 9 } },
      after: { ann: { balance: 5 }, bob: { balance: 3 } },
    },
    applies: (reading) => mintsOrBurns(reading) && takesAndGives(reading.changes),
    gives: ['unbalanced'],
  },
  {
    // Ann deposits 5, and the bank's total rises too, so 10 would be minted.
    name: 'total-as-account',
    example: {
      mapping: 'balance-field',
      before: { ann: { balance: 9 }, bank: { balance: 100 } },
      after: { ann: { balance: 14 }, bank: { balance: 105 } },
    },
    applies: (reading) => mintsOrBurnsTwice(reading) && hasTotal(reading.changes),
    gives: ['mirrored'],
  },
  {
    // Ann deposits 5, and her receipt repeats the new balance.
    name: 'receipt-as-account',
    example: {
      mapping: 'balance-field',
      before: { ann: { balance: 9 } },
      after: { ann: { balance: 14 }, receipt1: { balance: 14 } },
    },
    applies: (reading) => mintsOrBurnsTwice(reading) && hasEqualBalances(reading.held),
    gives: ['mirrored'],
  },
] as const satisfies readonly ObjectionRule[];

/** The rule by which a transaction with writes speaks against a mapping. Whatever is unknown about it is not an objection. */
export function objectingRule(
  mapping: Mapping,
  effects: ChaincodeEffects,
  meaning: Interpretation,
): ObjectionRule | undefined {
  if (meaning.omissions.some((kind) => kind !== 'unattributed')) {
    return undefined;
  }
  // An ordinary payment adds up, and its values need not be read again.
  const isExamined = mapping.kind === 'items' || (mapping.kind === 'balances' && hasRest(meaning.changes));
  const held = mapping.transfers === undefined && isExamined ? heldIn(mapping, effects) : [];
  const reading = { ...effects, ...meaning, mapping, held };
  return OBJECTION_RULES.find(({ applies }) => applies(reading));
}
