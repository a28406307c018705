import { expect, test } from 'vitest';
import { english } from '#trace/texts/render.ts';
import type { AssetKind, Transfer } from './answers.ts';
import { signerOf } from './signer.ts';
import { discrepancyText, transferText } from './transferText.ts';

const client = (name: string) => ({ id: `ID of ${name}`, name, identity: `A/${name}` });
const PAYMENT = {
  txId: 'a',
  block: 1,
  txIndex: 0,
  time: '',
  signer: signerOf('A/bob'),
  from: client('bob'),
  to: client('eve'),
  asset: 'cash',
  amount: '1000',
};

test.each<[string, Partial<Transfer>, AssetKind?]>([
  ['bob (A) paid 9,007,199,254,740,993 to eve (A)', { amount: '9007199254740993' }],
  ['bob (B) moved 1,000 from bob (A) to eve (A)', { signer: signerOf('B/bob') }],
  ['bob (A) moved 1,000 from "A/bob" to eve (A)', { from: { id: 'A/bob', name: null, identity: null } }],
  ['An anonymous client minted 1,000 of EUR for eve (A)', { signer: null, from: null, asset: 'EUR' }],
  ['bob (A) minted 1,000', { from: null, to: client('bob') }],
  ['bob (A) burnt 1,000', { to: null }],
  ['bob (A) burnt 1,000 held by eve (A)', { from: client('eve'), to: null }],
  ['bob (A) transferred item 103 to eve (A)', { asset: '103', amount: '1' }, 'items'],
])('says "%s"', (sentence, changes, kind = 'balances') => {
  const source = { chaincode: 'cash', mapping: { name: 'custom', kind, isConfigured: true } };
  expect(english(transferText({ ...PAYMENT, ...changes }, source))).toBe(sentence);
});

test('gives both changes of a discrepancy with their signs', () => {
  expect(english(discrepancyText({ ...PAYMENT, account: client('eve'), claimed: '1000', written: '-5' }))).toBe(
    'The transfers change the balance of eve (A) in cash by +1,000, but the chaincode wrote a change of -5.',
  );
});
