import type { Mapping } from './mapping.ts';
import { SHIPPED_NAMES, type ShippedName } from './shippedNames.ts';

export interface ShippedMapping extends Mapping {
  /** The form that a key must have for FTL to choose the mapping by itself, if its fields alone are too common. */
  readonly keyShape?: RegExp;
}

const PARTIES = { from: 'event.from', to: 'event.to' };
const PAYMENT = { event: 'Transfer', ...PARTIES, amount: 'event.value' };
const BATCH = { ...PARTIES, asset: 'event.ids', amount: 'event.values' };

/** The usual names of a currency, so that the general mappings do not add different assets. */
const currencyIn = (root: string) => [
  ...['currency', 'symbol', 'denom', 'token', 'tokenId', 'tokenName', 'asset', 'assetId'].map(
    (name) => `${root}.${name}`,
  ),
  'chaincode',
];

const RULES: Readonly<Record<ShippedName, Omit<ShippedMapping, 'name'>>> = {
  'erc-1155': {
    kind: 'balances',
    transfers: [
      { event: 'TransferSingle', ...PARTIES, asset: 'event.id', amount: 'event.value' },
      { event: 'TransferBatch', ...BATCH },
      { event: 'TransferBatchMultiRecipient', ...BATCH },
    ],
    holdings: { objectType: 'account~tokenId~sender', account: 'key.1', asset: 'key.2', amount: 'value' },
  },
  'erc-721': {
    kind: 'items',
    transfers: [{ event: 'Transfer', ...PARTIES, asset: 'event.tokenId' }],
    holdings: { objectType: 'nft', account: 'value.owner', asset: 'key.1' },
  },
  'erc-20': {
    kind: 'balances',
    transfers: [PAYMENT],
    holdings: { objectType: 'balance', account: 'key.1', amount: 'value' },
    // A second attribute may be a currency.
    keyShape: /^(?:\\u0000(?:(?!\\u0000).)*){3}$/s,
  },
  'erc-20-simple-keys': {
    kind: 'balances',
    transfers: [PAYMENT],
    holdings: {
      objectType: '',
      except: ['name', 'symbol', 'decimals', 'totalSupply'],
      account: 'key',
      amount: 'value',
    },
  },
  utxo: { kind: 'coins', holdings: { objectType: 'utxo', account: 'key.1', amount: 'value' } },
  fabcoin: {
    kind: 'coins',
    holdings: { account: 'value.owner', asset: 'value.label', amount: 'value.amount' },
    keyShape: /^[\da-f]{64}\.\d+$/,
  },
  'balance-field': {
    kind: 'balances',
    holdings: { account: 'key', asset: currencyIn('value'), amount: 'value.balance' },
  },
  'transfer-events': {
    kind: 'balances',
    transfers: [{ ...PAYMENT, asset: currencyIn('event'), amount: ['event.value', 'event.amount'] }],
  },
  'owner-field': {
    kind: 'items',
    holdings: {
      account: ['owner', 'ownerOrg', 'ownerId', 'ownerName', 'currentOwner', 'owner.id'].map((name) => `value.${name}`),
      asset: 'key',
    },
  },
};

export const SHIPPED_MAPPINGS: readonly ShippedMapping[] = SHIPPED_NAMES.map((name) =>
  Object.assign({ name }, RULES[name]),
);
