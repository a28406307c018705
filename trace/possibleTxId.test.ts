import { expect, it } from 'vitest';
import { POSSIBLE_TX_ID } from './possibleTxId.ts';

const idsIn = (text: string) =>
  text.replaceAll('#', 'ab'.repeat(32)).match(new RegExp(POSSIBLE_TX_ID, 'gi'))?.length ?? 0;

it.each([
  'Remote endpoint claims to be a different peer, expected # but got #',
  'Peer peer0:7051 changed its PKI-ID from # to #',
  'InternalEndpoint: , PKI-ID: #, Metadata:',
  'Failed determining organization of #',
  'Purging # from membership',
  'open keystore/#_sk',
  'PreviousHash=#',
  'image@sha256:#',
])('finds no transaction ID in %s', (text) => {
  expect(idsIn(text)).toBe(0);
});

it.each(['txID=#', 'invalid txid. got [#]', 'transaction # failed for PKI-ID: #'])(
  'finds exactly one transaction ID in %s',
  (text) => {
    expect(idsIn(text)).toBe(1);
  },
);
