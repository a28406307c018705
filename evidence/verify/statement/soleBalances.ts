import { type ChangedKey, holdingsIn } from '#ledger/assets/applyMapping.ts';
import type { HoldingRule, Mapping } from '#ledger/assets/mapping.ts';
import { type Decimal, sum } from '#ledger/tables/decimal.ts';
import { keyParts } from '#trace/keys/keyParts.ts';

/** An account's whole balance of an asset, as one key shows it around a transaction. */
export interface SoleBalance {
  readonly asset: string;
  readonly key: string;
  /** Undefined if the earlier value is unknown. */
  readonly before: Decimal | undefined;
  readonly after: Decimal;
}

/** Returns the balances that a transaction's writes prove. A balance that can be spread over several keys, as coins are, is not among them. */
export function soleBalances(
  mapping: Mapping,
  { namespace, account }: { readonly namespace: string; readonly account: string },
  writes: readonly ChangedKey[],
): SoleBalance[] {
  return writes.flatMap(({ key, value, before }) => {
    const [earlier, now] = [before ?? null, value].map((one) => holdingsIn(mapping, namespace, key, one));
    if (
      !mapping.holdings ||
      !isSoleKey(mapping.holdings, key) ||
      typeof earlier !== 'object' ||
      typeof now !== 'object'
    ) {
      return [];
    }
    const own = (held: typeof now) => held.filter((one) => one.account === account);
    const total = (held: typeof now, asset: string) =>
      sum(own(held).flatMap((one) => (one.asset === asset ? one.amount : [])));
    return Array.from(new Set(own([...earlier, ...now]).map(({ asset }) => asset)), (asset) => ({
      asset,
      key,
      before: before === undefined ? undefined : total(earlier, asset),
      after: total(now, asset),
    }));
  });
}

/** Whether the account and the asset make up the whole key, so that no other key can have both. */
function isSoleKey({ account, orElse, asset, objectType, numbered }: HoldingRule, key: string): boolean {
  if (orElse !== undefined) {
    return false;
  }
  const attributes = keyParts(key)?.attributes.map((_, at) => `key.${at + 1}`);
  const exists = (field: string) => !field.startsWith('key.') || attributes?.includes(field) === true;
  const used = new Set([account, asset ?? []].map((fields) => [fields].flat().find(exists)));
  return (
    used.has('key') ||
    (attributes === undefined
      ? used.has('item')
      : objectType !== undefined && !numbered && attributes.every((one) => used.has(one)))
  );
}
