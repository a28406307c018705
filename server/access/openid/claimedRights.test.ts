import { expect, it } from 'vitest';
import { readOpenid } from '#app/config/readOpenid.ts';
import { claimedRights } from './claimedRights.ts';

function auditorWithoutMsp(...rights: object[]) {
  const [provider] = readOpenid([{ name: 'a', issuer: 'https://id.example', clientId: 'ftl', rights }], {});
  return claimedRights({ claims: { groups: ['auditors'] } }, provider!);
}

const everybody = { role: 'reader' };
const auditors = { ...everybody, claim: 'groups', value: 'auditors' };
const limit = { organizations: { claim: 'msp' } };

it.each([
  [auditors, everybody],
  [auditors, { ...everybody, claim: 'groups' }],
  [everybody, everybody],
])(
  'refuses a user who lacks the claim that sets the limit in rule %j, and does not fall through to rule %j',
  (first, later) => {
    expect(() => auditorWithoutMsp({ ...first, ...limit }, later)).toThrow('a value in the claim “msp”');
  },
);

it('applies a later rule that has its own limit when the user lacks the claim for the limit of the first rule', () => {
  const later = { ...everybody, organizations: ['Org1MSP'] };
  expect(auditorWithoutMsp({ ...auditors, ...limit }, later)).toMatchObject(later);
});

it('applies a later rule for a group when the user lacks the organisation claim that a rule for all users needs', () => {
  expect(auditorWithoutMsp({ ...everybody, ...limit }, auditors).organizations).toBeNull();
});
