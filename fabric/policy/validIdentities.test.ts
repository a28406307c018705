import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MspError } from '#fabric/msp/mspError.ts';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { SignedData } from './policy.ts';
import { validIdentities } from './validIdentities.ts';

/** The signer's number, which of two encodings its identity has, and whether the signature is valid. */
interface Signature {
  readonly who: number;
  readonly form: number;
  readonly holds: boolean;
}
const NOBODY = 255;
const signedData = ({ who, form, holds }: Signature): SignedData => ({
  identity: Uint8Array.of(who, form),
  data: new Uint8Array(0),
  signature: Uint8Array.of(holds ? 1 : 0),
});

/** Every second identity has the same ID in another MSP. Each call returns a new object. */
const msps: IdentityDeserializer = {
  deserializeIdentity([who = NOBODY]) {
    if (who === NOBODY) {
      throw new MspError('unknown_msp', null, 'nobody knows it');
    }
    const identity: Partial<MspIdentity> = {
      mspId: `MSP${who % 2}`,
      id: `id${who >> 1}`,
      label: `p${who}`,
      verify: async (_data, [holds]) => holds === 1,
    };
    return identity as MspIdentity;
  },
};

// Fabric, common/policies/policy.go, `SignatureSetToValidIdentities`.
describe('validIdentities', () => {
  it('lists each identity once, ordered by first valid signature, and explains each rejected signature', async () => {
    const one = fc.record({
      who: fc.oneof({ weight: 12, arbitrary: fc.nat(23) }, fc.constant(NOBODY)),
      form: fc.nat(1),
      holds: fc.boolean(),
    });
    await fc.assert(
      fc.asyncProperty(fc.array(one, { maxLength: 60, size: 'max' }), async (signatures) => {
        const seen = new Set<number>();
        const rejected = signatures.flatMap(({ who, holds }, index) => {
          if (who === NOBODY) {
            return [{ index, reason: 'nobody knows it' }];
          }
          if (seen.has(who)) {
            return [{ index, reason: `p${who} signed more than once` }];
          }
          if (holds) {
            seen.add(who);
          }
          return holds ? [] : [{ index, reason: `the signature of p${who} is not valid` }];
        });
        const found = await validIdentities(signatures.map(signedData), msps);
        expect(found.identities.map(({ label }) => label)).toEqual([...seen].map((who) => `p${who}`));
        expect(found.rejected).toEqual(rejected);
      }),
      { numRuns: 200 },
    );
  });

  it('rethrows errors that are not caused by the identity', async () => {
    const broken: IdentityDeserializer = {
      deserializeIdentity() {
        throw new TypeError('a defect');
      },
    };
    await expect(validIdentities([signedData({ who: 1, form: 0, holds: true })], broken)).rejects.toThrow(TypeError);
  });
});
