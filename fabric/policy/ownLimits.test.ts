import { common } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import { MspManager } from '#fabric/msp/mspManager.ts';
import { serializedIdentity } from '#fabric/msp/serializedIdentity.ts';
import { applicationPolicy } from './applicationPolicy.ts';
import { PolicyManager } from './policyManager.ts';
import { SignaturePolicy } from './signaturePolicy.ts';

/** Encodes a length-delimited field of up to 16 KiB. */
function delimited(field: number, content: Uint8Array): Uint8Array {
  const length = [content.length & 0x7f, content.length >> 7];
  return Buffer.concat([Uint8Array.of((field << 3) | 2, length[0]! | 0x80, length[1]!), content]);
}

/** A `common.SignaturePolicyEnvelope` with rules nested to this depth. */
function nested(levels: number): Uint8Array {
  let rule: Uint8Array = Uint8Array.of(8, 0);
  for (let level = 0; level < levels; level++) {
    rule = delimited(2, delimited(2, rule));
  }
  return delimited(2, rule);
}

const deep = nested(1_100);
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
  ['a signature policy', 'too_deep', () => SignaturePolicy.fromBytes(deep, msps)],
  ['the policy of a key', 'too_deep', () => SignaturePolicy.fromBytes(deep, msps)],
  ['the policy of a chaincode', 'too_deep', () => applicationPolicy(delimited(1, deep), { policies, msps })],
  ['a signature policy of the channel', 'too_deep', () => managerOf(common.Policy.PolicyType.SIGNATURE, deep)],
])("does not report %s beyond FTL's own limits as malformed", (_what, code, read) => {
  expect(read).toThrow(expect.objectContaining({ name: 'ProtoError', code }));
});
