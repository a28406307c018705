import { holdingsIn } from '#ledger/assets/applyMapping.ts';
import type { AssetReader, LedgerPosition, ReplacedVersion } from '#ledger/assets/assetReader.ts';
import type { Mapping } from '#ledger/assets/mapping.ts';
import { positionText } from '../format.ts';

/** Whether a transaction's transfers follow from the difference to the values that it replaced, and not from what it claims. */
export const followsFromHoldings = ({ transfers, holdings }: Mapping, isCalledByClient: boolean): boolean =>
  holdings !== undefined && (transfers === undefined || !isCalledByClient);

/**
 * Returns the transactions that wrote the values from which a statement's transfers and balances follow. They belong to other people, so
 * only those that the verifier needs are named.
 */
export function earlierVersions(
  assets: Pick<AssetReader, 'wholeMapping' | 'replacedVersions'>,
  { chaincode, account }: { readonly chaincode: string; readonly account: string },
  transactions: readonly LedgerPosition[],
): LedgerPosition[] {
  const mapping = assets.wholeMapping;
  const isNeeded = ({ key, value, earlier, isCalledByClient }: ReplacedVersion): boolean =>
    [value, earlier.value].some((one) => {
      const held = holdingsIn(mapping, chaincode, key, one);
      return followsFromHoldings(mapping, isCalledByClient)
        ? held.length > 0 || one === null
        : typeof held !== 'string' && held.some((holding) => holding.account === account);
    });
  const needed = assets.replacedVersions(transactions).filter(isNeeded);
  const positions = needed.map(({ earlier: { block, txIndex } }) => ({ block, txIndex }));
  return [...new Map(positions.map((one) => [positionText(one), one])).values()];
}
