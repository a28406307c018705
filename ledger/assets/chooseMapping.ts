import type { UsedMapping } from './answers.ts';
import { type ChaincodeEffects, claimsOf, holdingsIn } from './applyMapping.ts';
import type { AssetEntry, Mapping } from './mapping.ts';
import { SHIPPED_MAPPINGS } from './shippedMappings.ts';

export type ChosenMapping = Mapping & UsedMapping;

export const usedMapping = ({ name, kind, isConfigured }: ChosenMapping): UsedMapping => ({ name, kind, isConfigured });

/** The name of the most specific shipped mapping whose shape a transaction has. */
export const shapeOf = (effects: ChaincodeEffects): string | undefined =>
  SHIPPED_MAPPINGS.find((mapping) => fits(mapping, effects))?.name;

/** A masked field still shows the shape, so that the answer can name the mask as the reason for what it lacks. */
function fits(mapping: Mapping, effects: ChaincodeEffects): boolean {
  const { transfers, holdings } = mapping;
  if (transfers?.some(({ event }) => event === effects.call?.event?.name) === false) {
    return false;
  }
  const claims = claimsOf(mapping, effects);
  if (typeof claims === 'string' && claims !== 'masked') {
    return false;
  }
  const isParty = (account: string) =>
    transfers === undefined || claims === 'masked' || claims.some(({ from, to }) => from === account || to === account);
  const isHolding = ({ key, value: after, before }: ChaincodeEffects['writes'][number]) => {
    const value = after ?? before ?? null;
    const held = holdingsIn(mapping, effects.chaincode, key, value);
    return typeof held === 'string'
      ? held === 'masked' && (value?.form === 'json' || holdings?.objectType !== undefined)
      : held.some(({ account }) => isParty(account));
  };
  return holdings === undefined || effects.writes.some(isHolding);
}

/**
 * Returns the configured mapping of a chaincode, or else the most specific shipped one that fits.
 * @param shapes the results of `shapeOf` for its transactions
 */
export function chooseMapping(
  entries: readonly AssetEntry[],
  { channel, chaincode }: { readonly channel: string; readonly chaincode: string },
  shapes: readonly (string | undefined)[],
): ChosenMapping | null {
  const own = entries.filter((one) => one.chaincode === chaincode);
  const entry = own.find((one) => one.channel === channel) ?? own.find((one) => one.channel === undefined);
  if (entry !== undefined && entry.use === undefined) {
    const { kind = 'balances', transfers, holdings, nobody } = entry;
    return { name: 'custom', kind, transfers, holdings, nobody, isConfigured: true };
  }
  const shipped = SHIPPED_MAPPINGS.find(({ name }) =>
    entry === undefined ? shapes.includes(name) : name === entry.use,
  );
  return shipped === undefined ? null : { ...shipped, isConfigured: entry !== undefined };
}
