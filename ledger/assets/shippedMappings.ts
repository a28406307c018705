import { readClientId } from '#trace/clientIds/clientId.ts';
import { keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { Mapping } from './mapping.ts';
import { SHIPPED_NAMES, type ShippedName } from './shippedNames.ts';

const PARTIES = { from: 'event.from', to: 'event.to' };
const PAYMENT = { event: 'Transfer', ...PARTIES, amount: 'event.value' };
const BATCH = { ...PARTIES, asset: 'event.ids', amount: 'event.values' };

/** The usual names of a currency, so that the general mappings do not add different assets. */
const currencyIn = (root: string) => [
  ...['currency', 'currencyCode', 'ccy', 'symbol', 'denom', 'token', 'tokenId', 'tokenName', 'asset', 'assetId'].map(
    (name) => `${root}.${name}`,
  ),
  'chaincode',
];

const OWNER = ['owner', 'ownerOrg', 'ownerId', 'ownerName', 'owner.id'].map((name) => `value.${name}`);

const RULES: Readonly<Record<ShippedName, Omit<Mapping, 'name'>>> = {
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
    fitsKey: (key) => keyParts(key)?.attributes.length === 1,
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
    fitsKey: (key) => /^[\da-f]{64}\.\d+$/.test(key),
  },
  'balance-key': {
    kind: 'balances',
    holdings: { objectType: 'balance', account: ['key.2', 'key.1'], amount: 'value' },
    fitsKey(key) {
      // The key may name the client's organisation, but any other further attribute may be a currency.
      const [first = '', second, third] = keyParts(key)?.attributes ?? [];
      return (
        second === undefined ||
        (third === undefined && first.endsWith('MSP') && readClientId(unescapedKey(second)) !== null)
      );
    },
  },
  'balance-field': {
    kind: 'balances',
    holdings: { account: 'key', asset: currencyIn('value'), amount: 'value.balance' },
  },
  'transfer-events': {
    kind: 'balances',
    transfers: [{ ...PAYMENT, asset: currencyIn('event'), amount: ['event.value', 'event.amount'] }],
  },
  'current-owner-field': { kind: 'items', holdings: { account: 'value.currentOwner', orElse: OWNER, asset: 'item' } },
  'owner-field': {
    kind: 'items',
    holdings: {
      account: ['value.currentOwner', ...OWNER],
      asset: 'item',
    },
  },
};

export const SHIPPED_MAPPINGS: readonly Mapping[] = SHIPPED_NAMES.map((name) => Object.assign({ name }, RULES[name]));
