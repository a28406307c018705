import { expect, test } from 'vitest';
import { endorsementFailed, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import type { Trace } from '../../shared/api/types.ts';
import { answersOf, differenceLines, policyLines } from './endorsements.ts';

const [first = '', second = ''] = validMissingPeer.endorsers;
const parts: NonNullable<Trace['policy']['parts']> = [
  { depth: 0, required: 2, satisfied: false },
  { depth: 1, principal: 'Org1MSP.peer', satisfied: true, endorser: first },
  { depth: 1, principal: 'Org2MSP.member', satisfied: false },
  { depth: 1, principal: 'Org3MSP.peer', satisfied: false, spare: true },
];
const withParts = (state: Trace['state']): Trace => ({
  ...validMissingPeer,
  state,
  policy: { ...validMissingPeer.policy, parts },
});

test('lists the policy line by line, and does not mark an endorsement as missing while it may still arrive', () => {
  expect(policyLines(withParts('invalid')).map(({ look, words }) => `${look} ${words}`)).toEqual([
    'unmet 2 of these:',
    'met Org1, peer',
    'unmet Org2, member',
    'spare Org3, peer',
  ]);
  expect(policyLines(withParts('in_progress')).map(({ look }) => look)).toEqual(['open', 'met', 'open', 'spare']);
  const lost = { ...withParts('lost'), policy: { ...withParts('lost').policy, satisfied: null } };
  expect(policyLines(lost).map(({ look }) => look)).toEqual(['open', 'met', 'open', 'spare']);
  expect(policyLines(validMissingPeer)).toEqual([]);
  // Without all policies, FTL does not call a principal spare, and does not show it as a failure either.
  const either = [{ depth: 0, required: 1, satisfied: true }, ...parts.slice(1, 3)];
  expect(policyLines(validMissingPeer, either).map(({ look }) => look)).toEqual(['met', 'met', 'absent']);
});

test('lists the response of each endorser', () => {
  const answers = answersOf(validMissingPeer);
  expect(answers.map(({ tone, words, isInBlock }) => [tone, words, isInBlock])).toEqual([
    ['good', '200', true],
    ['good', '200', true],
  ]);
  const failed = answersOf(endorsementFailed).find(({ tone }) => tone === 'bad');
  expect(failed).toMatchObject({ isInBlock: null, words: expect.stringMatching(/^500 chaincode response/) });
});

test('lists the differences between two results, with the value of each endorser', () => {
  const endorsementDifferences = [
    {
      type: 'write value mismatch',
      namespace: 'basic',
      key: 'price',
      endorsers: [{ id: first, value: '1\u0000' }, { id: second }],
      record: 'r',
    },
  ];
  const [line] = differenceLines({ ...validMissingPeer, endorsementDifferences });
  expect(line).toMatchObject({ place: 'basic / price', type: 'write value mismatch' });
  expect(line?.values.map(({ value }) => value)).toEqual(['1\uFFFD', null]);
});

test.each([
  ['missing read', '9', '0', ['read the version from block 9', 'read no version']],
  ['private collection hash mismatch', 'aa', undefined, [null, 'wrote no private data']],
  ['write value mismatch', '9', '0', [null, null]],
  // The values are hidden.
  ['missing read', undefined, undefined, [null, null]],
])('explains the values of a %s (%s, %s)', (type, one, other, meanings) => {
  const endorsers = [
    { id: first, value: one },
    { id: second, value: other },
  ];
  const [line] = differenceLines({ ...validMissingPeer, endorsementDifferences: [{ type, endorsers, record: 'r' }] });
  expect(line?.values.map(({ meaning }) => meaning)).toEqual(meanings);
});
