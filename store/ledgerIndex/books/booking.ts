import { type ChaincodeEffects, matchingRules } from '#ledger/assets/applyMapping.ts';
import type { ChosenMapping } from '#ledger/assets/chooseMapping.ts';
import { interpret, type Interpretation } from '#ledger/assets/interpret.ts';
import { objectingRule } from '#ledger/assets/objections.ts';
import type { IndexedWrite } from './indexedWrites.ts';

/** All that a book (book.ts) takes from the values of one transaction. */
export interface Booking extends Omit<Interpretation, 'holds'> {
  /** The rules of a configured mapping that apply to it. */
  readonly rules: readonly string[];
  /** Its further rows in the table `doubt`. */
  readonly notes: readonly string[];
}

export const SKIPPED: Booking = {
  movements: [],
  changes: [],
  differences: null,
  omissions: ['too_complex'],
  rules: [],
  notes: [],
};

export function bookingOf(
  mapping: ChosenMapping,
  effects: ChaincodeEffects & { readonly writes: readonly IndexedWrite[] },
): Booking {
  const { chaincode, call } = effects;
  const writes: readonly IndexedWrite[] = effects.writes;
  const meaning = interpret(mapping, effects);
  // A balance is the sum of the last known values of its keys, so it is right again once they are written after a gap.
  const followsGap = mapping.holdings !== undefined && writes.some(({ before, known }) => before !== known.value);
  const sinceKnown = () => writes.map(({ key, value, known }) => ({ key, value, before: known.value }));
  return {
    ...meaning,
    changes: followsGap ? interpret(mapping, { chaincode, call, writes: sinceKnown() }).changes : meaning.changes,
    rules: mapping.isConfigured ? matchingRules(mapping, effects) : [],
    notes: notesOn(mapping, effects, meaning),
  };
}

/** What a transaction says about its mapping. `announced` marks a transfer for which it wrote no public key. */
function notesOn(mapping: ChosenMapping, effects: ChaincodeEffects, meaning: Interpretation): readonly string[] {
  if (effects.writes.length === 0) {
    return meaning.movements.length > 0 && !mapping.isConfigured ? ['announced'] : [];
  }
  const rule = objectingRule(mapping, effects, meaning);
  if (rule?.gives.includes('unmapped')) {
    return [...rule.gives, rule.name];
  }
  // Whoever confirms a mapping settles whether it is the right one, but not what it cannot see.
  return (rule?.gives ?? []).filter((kind) => !mapping.isConfigured || kind === 'unexplained_writes');
}
