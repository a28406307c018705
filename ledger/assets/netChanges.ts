import { getOrMake } from '#base/getOrMake.ts';
import { add, isNegative, negate, sum } from '../tables/decimal.ts';
import type { Holding, Movement } from './applyMapping.ts';

export const negated = (holding: Holding): Holding => ({ ...holding, amount: negate(holding.amount) });

/** Adds up the changes of each account and asset, and leaves out those that cancel each other. */
export function netChanges(changes: readonly Holding[]): Holding[] {
  const totals = new Map<string, Map<string, Holding>>();
  const inOrder: Holding[] = [];
  for (const { account, asset, amount } of changes) {
    const ofAsset = getOrMake(totals, asset, () => new Map<string, Holding>());
    const earlier = ofAsset.get(account);
    if (earlier === undefined) {
      ofAsset.set(account, inOrder[inOrder.push({ account, asset, amount }) - 1]!);
    } else {
      Object.assign(earlier, { amount: add(earlier.amount, amount) });
    }
  }
  return inOrder.filter(({ amount }) => amount !== '0');
}

/** How transfers change the holdings. */
export const changesBy = (movements: readonly Movement[]): Holding[] =>
  netChanges(
    movements.flatMap(({ from, to, asset, amount }) => [
      ...(from === null ? [] : [{ account: from, asset, amount: negate(amount) }]),
      ...(to === null ? [] : [{ account: to, asset, amount }]),
    ]),
  );

/**
 * Returns the transfers that explain the net changes of one asset. Change that returns to the payer has already cancelled out. Null if
 * there are several payers and several payees, because any pairing would be a guess.
 */
export function movementsBehind(asset: string, changes: readonly Holding[]): Movement[] | null {
  const rest = negate(sum(changes.map(({ amount }) => amount)));
  const parties = [...changes, ...(rest === '0' ? [] : [{ account: null, amount: rest }])];
  const payers = parties.filter(({ amount }) => isNegative(amount));
  const payees = parties.filter(({ amount }) => !isNegative(amount));
  if (payers.length === 1) {
    return payees.map(({ account, amount }) => ({ from: payers[0]!.account, to: account, asset, amount }));
  }
  return payees.length === 1
    ? payers.map(({ account, amount }) => ({ from: account, to: payees[0]!.account, asset, amount: negate(amount) }))
    : null;
}
