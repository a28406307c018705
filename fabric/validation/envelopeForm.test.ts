import { describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { isConfigBlock, transactionsNotWellFormed } from './envelopeForm.ts';

/** Envelopes (payload `A`, signature `B`) and whether Fabric's `VerifyTransactionsAreWellFormed` accepts them. */
const cases: readonly (readonly [what: string, hex: string, taken: boolean])[] = [
  ['as marshallers write it', '0a0141 120142', true],
  ['no payload', '120142', false],
  ['an empty payload', '0a00 120142', false],
  ['no signature', '0a0141', false],
  ['signature before payload', '120142 0a0141', false],
  ['a length longer than it need be', '0a8100 41 120142', false],
  ['the payload twice', '0a0141 120142 0a0141', false],
  ['the signature twice', '0a0141 120142 120143', false],
  ['an unknown field behind', '0a0141 120142 1a0143', true],
  ['an unknown field in between', '0a0141 1a0143 120142', false],
  ['an unknown number longer than it need be', '0a0141 120142 188000', true],
  ['an unknown length longer than it need be', '0a0141 120142 1a8000', true],
  ['an unknown tag longer than it need be', '0a0141 120142 9a8000 00', false],
  ['the number of a known field with another wire type behind', '0a0141 120142 0801', true],
  ['and before', '0801 0a0141 120142', false],
  ['an unknown group', '0a0141 120142 230a000801 24', true],
  ['a group with the number of a known field', '0a0141 120142 0b0a00 0c', true],
  ['a group that does not end', '0a0141 120142 23', false],
  ['a field with a tag of two bytes', '0a0141 120142 800100', true],
  ['the same in three bytes', '0a0141 120142 80810000', false],
  ['the last number whose tag has two bytes', '0a0141 120142 f87f00', true],
  ['the first whose tag has three', '0a0141 120142 80800100', true],
  ['eight bytes in the first field whose tag has two', '0a0141 120142 8101 0102030405060708', true],
];

/** 129 bytes of the first payload, then a fake end of the envelope that hides the rest in an unknown field. */
const disguised = `0ac801 ${'41'.repeat(129)} 120142 1ac801 ${'41'.repeat(65)}`;

const blockOf = (list: readonly string[]): BlockView => {
  const none = new Uint8Array(0);
  const data = list.map((hex) => new Uint8Array(Buffer.from(hex.replaceAll(' ', ''), 'hex')));
  return BlockView.fromParts({ number: 1, previousHash: none, dataHash: none, data, metadata: [] });
};

describe('the form of envelopes', () => {
  it.each(cases)('%s (%s): %s', (_what, hex, taken) => {
    expect(transactionsNotWellFormed(blockOf([hex])) === null).toBe(taken);
  });

  it.each([
    [[], 'no transactions'],
    [['0a0141 120142', '120142'], 'transaction 1 has no payload'],
    [['0a0141'], 'transaction 0 has no signature'],
    [['120142 0a0141'], 'transaction 0 is not encoded as a protobuf marshaller would encode it'],
    [['0a0141 128100 42'], 'transaction 0 is not encoded as a protobuf marshaller would encode it'],
    [['0a0141 1a0143 120142'], 'transaction 0 is not encoded as a protobuf marshaller would encode it'],
    [['0a0141 120142 0a0141'], 'transaction 0 has unexpected data after the signature'],
  ])('reports the problem of the first malformed envelope: %j', (list, reason) => {
    expect(transactionsNotWellFormed(blockOf(list))).toBe(reason);
  });

  it('detects a duplicate payload field, whatever the first payload contains', () => {
    expect(transactionsNotWellFormed(blockOf([`${disguised} 0a8101 ${'41'.repeat(129)} 120142`]))).toContain('encoded');
    expect(transactionsNotWellFormed(blockOf([`0a8101 ${'41'.repeat(129)} 120142`]))).toBeNull();
  });

  it('a block without transactions is not a configuration block', () => {
    expect(isConfigBlock(blockOf([]))).toBe(false);
  });
});
