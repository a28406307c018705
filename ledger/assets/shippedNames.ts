/** The mappings that FTL ships, the most specific first. If several fit a chaincode, FTL uses the first. */
export const SHIPPED_NAMES = [
  'erc-1155',
  'erc-721',
  'erc-20',
  'erc-20-simple-keys',
  'utxo',
  'fabcoin',
  'balance-key',
  'balance-field',
  'transfer-events',
  'current-owner-field',
  'owner-field',
] as const;
export type ShippedName = (typeof SHIPPED_NAMES)[number];
