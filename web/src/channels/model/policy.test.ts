import { expect, test } from 'vitest';
import { policyWords } from './policy.ts';
import { signatureWords } from './signaturePolicy.ts';

test('describes policies that refer to other policies, and spells out the size of a majority', () => {
  expect(policyWords('MAJORITY Endorsement', 3)).toEqual({ key: 'majority', needed: 2, count: 3 });
  expect(policyWords('MAJORITY Endorsement', 4)).toMatchObject({ needed: 3 });
  expect(policyWords('ANY Endorsement', 3)).toEqual({ key: 'any' });
  expect(policyWords('/Channel/Application/Endorsement', 3)).toEqual({ key: 'channelPolicy' });
  expect(policyWords("OR('Org1MSP.peer')", 3)).toBeNull();
});

test.each([
  ["OR('Org1MSP.peer')", 'a peer of Org1MSP'],
  ["OR('Org1MSP.peer','Org2MSP.peer')", 'a peer of Org1MSP or a peer of Org2MSP'],
  ["AND('a.b.admin', OR('c.client', 'd.member'))", 'an administrator of a.b and (a client of c or a member of d)'],
  ["OutOf(2,'a.peer','b.peer','c.orderer')", 'at least 2 of: a peer of a, a peer of b, an orderer of c'],
  ['OutOf(0)', null],
  ["OR('a.peer'", null],
  ["OR('a.peer') x", null],
  ["OR('a.OU=x')", null],
  ['unchanged', null],
])('%s', (expression, words) => {
  expect(signatureWords(expression)).toBe(words);
});
