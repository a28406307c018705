import { add, type Decimal, negate } from '#ledger/tables/decimal.ts';

/** A transfer as the account of a statement sees it. */
export interface Entry {
  readonly txId: string;
  readonly asset: string;
  readonly amount: Decimal;
  readonly isIncoming: boolean;
}

/**
 * Returns for each entry the balance that the entries give after its whole transaction. Undefined for an asset without an opening balance.
 * @param entries in the order of the ledger
 */
export function runningBalances(
  openings: ReadonlyMap<string, Decimal>,
  entries: readonly Entry[],
): (Decimal | undefined)[] {
  const balances = new Map(openings);
  return [...Map.groupBy(entries, ({ txId }) => txId).values()].flatMap((own) => {
    for (const { asset, amount, isIncoming } of own.filter((one) => balances.has(one.asset))) {
      balances.set(asset, add(balances.get(asset)!, isIncoming ? amount : negate(amount)));
    }
    return own.map(({ asset }) => balances.get(asset));
  });
}
