import { common } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import { MspManager } from '#fabric/msp/mspManager.ts';
import { serializedIdentity } from '#fabric/msp/serializedIdentity.ts';
import { applicationPolicy, signaturePolicyAsApplicationPolicy } from './applicationPolicy.ts';
import { PolicyManager } from './policyManager.ts';
import { SignaturePolicy } from './signaturePolicy.ts';

/** Repeats an unknown varint field more often than the decoder allows. */
const many = new Uint8Array(8_000_002).fill(0x78);
for (let at = 1; at < many.length; at += 2) {
  many[at] = 0;
}

const msps = new MspManager([]);
const policies = PolicyManager.fromGroup({ policies: new Map(), groups: new Map() }, msps);
function managerOf(type: 0 | 1 | 2 | 3, value: Uint8Array): PolicyManager {
  const policy = new common.Policy();
  policy.setType(type);
  policy.setValue(value);
  const configPolicy = new common.ConfigPolicy();
  configPolicy.setPolicy(policy);
  return PolicyManager.fromGroup({ policies: new Map([['Any', configPolicy]]), groups: new Map() }, msps);
}

// Other nodes may accept such input, so a node that treated it as malformed would reach a different result.
it.each([
  ['an identity', 'too_large', () => serializedIdentity(many)],
  ['an implicit policy', 'too_large', () => managerOf(common.Policy.PolicyType.IMPLICIT_META, many)],
  ['a signature policy', 'too_large', () => SignaturePolicy.fromBytes(many, msps)],
  [
    'the policy of a chaincode',
    'too_large',
    () => applicationPolicy(signaturePolicyAsApplicationPolicy(many), { policies, msps }),
  ],
  ['a signature policy of the channel', 'too_large', () => managerOf(common.Policy.PolicyType.SIGNATURE, many)],
])("does not report %s beyond FTL's own limits as malformed", (_what, code, read) => {
  expect(read).toThrow(expect.objectContaining({ name: 'ProtoError', code }));
});
