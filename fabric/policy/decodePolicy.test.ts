import { common, peer } from '@hyperledger/fabric-protos';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tryOr } from '#base/tryOr.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { nestedLists } from '#test/kit/policies/craftedPolicies.ts';
import { decodeApplicationPolicy, decodeSignaturePolicy } from './decodePolicy.ts';

/** Fields 1 to 4 in any order and number, with any wire type, and now and then a stray byte. */
const { message } = fc.letrec<{ message: Uint8Array; field: Uint8Array }>((tie) => ({
  message: fc.array(tie('field'), { maxLength: 4 }).map((fields) => Buffer.concat(fields)),
  field: fc.oneof(
    { maxDepth: 6 },
    {
      weight: 12,
      arbitrary: fc.tuple(fc.integer({ min: 1, max: 4 }), fc.nat(3)).map(([n, value]) => Uint8Array.of(n << 3, value)),
    },
    { weight: 1, arbitrary: fc.uint8Array({ minLength: 1, maxLength: 1 }) },
    {
      weight: 24,
      arbitrary: fc
        .tuple(fc.constantFrom(1, 2, 2, 2, 3), tie('message'))
        .map(([n, inner]) => new WireWriter().element(n, inner).finish()),
    },
  ),
}));

const read = (decode: () => { toObject(): object }) => tryOr(() => decode().toObject(), null);

it('reads any bytes as the general decoder does, also with repeated fields', () => {
  const seen = { decoded: 0, refused: 0 };
  fc.assert(
    fc.property(message, (bytes) => {
      const envelope = read(() => decodeSignaturePolicy(bytes));
      expect(envelope).toEqual(read(() => decodeMessage(common.SignaturePolicyEnvelope, bytes, '')));
      expect(read(() => decodeApplicationPolicy(bytes))).toEqual(
        read(() => decodeMessage(peer.ApplicationPolicy, bytes, '')),
      );
      seen[envelope === null ? 'refused' : 'decoded']++;
    }),
    { numRuns: 1_000 },
  );
  expect(Math.min(seen.decoded, seen.refused)).toBeGreaterThan(50);
});

it('reads 10,000 levels of messages as Go does, and no more', () => {
  expect(decodeSignaturePolicy(nestedLists(4_999)).hasRule()).toBe(true);
  expect(() => decodeSignaturePolicy(nestedLists(5_000))).toThrow(expect.objectContaining({ code: 'malformed' }));
});
