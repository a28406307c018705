import { expect, test } from 'vitest';
import { harmWith, stub, times } from '#test/kit/trace/exampleHarm.ts';
import { failedCall, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { commonReason } from './commonReasons.ts';

const RETURNED = 'chaincode response 500, no exchange rate';
const invalid = (outcome: string, key: object | null = null) => ({ effect: 'invalid', outcome, key });
const STORM = { kind: 'conflict_storm', severity: 'warning', area: 'peers' };

test.for<[string, string, object, ...object[]]>([
  ['the chaincode’s error is a reason', RETURNED, {}, { kind: 'repeated_error', area: 'chaincode' }],
  ['a brief harm gets no reason', RETURNED, { isBrief: true }],
  ['slow calls get no reason', RETURNED, { effect: 'slow' }],
  ['an unknown error is not a reason', 'odd', {}],
  ['a timeout is not a reason', 'context deadline exceeded', {}],
  ['a revocation is left to its own check', 'certification chain: The certificate has been revoked', {}],
  ['conflicts need a common key', '', invalid('MVCC_READ_CONFLICT')],
  ['conflicts on one key are a storm', '', invalid('MVCC_READ_CONFLICT', { namespace: 'basic', key: 'k' }), STORM],
  ['phantom reads need no key', '', invalid('PHANTOM_READ_CONFLICT'), STORM],
  ['a failed policy with unknown endorsers is left to the clues', '', invalid('ENDORSEMENT_POLICY_FAILURE')],
])('%s', ([, message, fields, ...expected]) => {
  const transactions = times(5, (at) => failedCall(at, message));
  const harms = [harmWith([], {}, { effect: 'rejected', outcome: 'rejected', transactions, ...fields })];
  expect(commonReason(stub({ timeline: stubTimeline(), harms }))).toMatchObject(expected);
});
