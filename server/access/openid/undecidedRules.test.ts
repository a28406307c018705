import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readOpenid } from '#app/config/readOpenid.ts';
import type { OpenIdProvider, RightsRule } from '#base/settings/openIdProvider.ts';
import { ROLES } from '#base/settings/roles.ts';
import type { Rights } from '../rights.ts';
import { SignInRefused } from '../signInRefused.ts';
import { claimedRights } from './claimedRights.ts';
import type { SentClaims } from './undecidedRules.ts';
import { mergeClaims } from './verifiedClaims.ts';

const providerWith = (...rights: object[]): OpenIdProvider =>
  readOpenid([{ name: 'a', issuer: 'https://id.example', clientId: 'ftl', rights, assumeVerified: true }], {})[0]!;

const READER = { role: 'reader' };
const ADMINS = { claim: 'groups', value: 'admins', role: 'administrator' };
const GUESTS = { claim: 'groups', value: 'guests', role: 'reader', channels: ['open'] };

const partialRights = (claims: Record<string, unknown>, ...rules: object[]) =>
  claimedRights({ claims, isPartial: true }, providerWith(...rules));

describe('rights without the claims of the userinfo endpoint', () => {
  it('skips a rule that could only give more rights', () => {
    expect(partialRights({}, ADMINS, READER).role).toBe('reader');
  });

  it('takes a limit from a claim of the ID token', () => {
    const limited = { ...READER, organizations: { claim: 'fabric.msp' } };
    const operators = { ...limited, claim: 'roles', value: 'operators', role: 'operator' };
    expect(partialRights({ fabric: { msp: 'A' } }, operators, limited)).toMatchObject({
      role: 'reader',
      organizations: ['A'],
    });
  });

  it.each([
    ['groups', {}, [GUESTS, READER]],
    ['groups', {}, [ADMINS]],
    ['msp', { groups: ['admins'] }, [{ ...READER, organizations: { claim: 'msp' } }, ADMINS]],
    ['email', { email: 'a@example.com' }, [{ ...ADMINS, claim: 'email', value: 'a@example.com' }]],
  ])('refuses the sign-in if it depends on the claim %s: %j, %j', (claim, claims, rules) => {
    expect(() => partialRights(claims, ...rules)).toThrow(`does not settle the claim “${claim}”`);
  });

  it('never gives more rights than all claims give', () => {
    const values = fc.subarray(['a', 'b']);
    const claims = fc.record(
      { groups: values, msp: values, email: fc.constantFrom('a', 'b'), email_verified: fc.boolean() },
      { requiredKeys: [] },
    );
    const rule: fc.Arbitrary<RightsRule> = fc.record({
      claim: fc.constantFrom(null, 'groups', 'email'),
      value: fc.constantFrom(null, 'a', 'b'),
      role: fc.constantFrom('reader', 'operator'),
      organizations: fc.constantFrom(null, ['a'], ['a', 'b'], { claim: 'msp' }),
      channels: fc.constant(null),
      networks: fc.constant(null),
      contents: fc.boolean(),
    });
    const base = providerWith(READER);
    let granted = 0;
    const check = fc.property(
      fc.array(rule, { minLength: 1, maxLength: 4 }),
      claims,
      claims,
      (rights, ofIdToken, ofUserinfo) => {
        const partial = rightsOrNull({ claims: ofIdToken, isPartial: true }, { ...base, rights });
        const full = rightsOrNull({ claims: mergeClaims(ofIdToken, ofUserinfo) }, { ...base, rights });
        granted += Number(partial !== null);
        expect(permissionsOf(partial).filter((one) => !permissionsOf(full).includes(one))).toEqual([]);
      },
    );
    fc.assert(check, { numRuns: 5000, seed: 1 });
    expect(granted).toBeGreaterThan(1000);
  });
});

function rightsOrNull(sent: SentClaims, provider: OpenIdProvider): Rights | null {
  try {
    return claimedRights(sent, provider);
  } catch (error) {
    if (error instanceof SignInRefused) {
      return null;
    }
    throw error;
  }
}

const permissionsOf = (rights: Rights | null): string[] =>
  rights === null
    ? []
    : [
        ...ROLES.slice(0, ROLES.indexOf(rights.role) + 1),
        ...(rights.organizations ?? ['a', 'b', 'others']),
        ...(rights.contents === true ? ['contents'] : []),
      ];

describe('groups that Entra ID sends as object IDs', () => {
  const ID = '3f2b8c1e-7a4d-4e59-9b06-5c1d2e8f7a30';
  const rightsOf = (...rules: object[]) =>
    claimedRights({ claims: { tid: 'tenant', groups: [ID] } }, providerWith(...rules));

  it('matches a rule with the object ID', () => {
    expect(rightsOf({ ...ADMINS, value: ID }).role).toBe('administrator');
  });

  it('tells a person whom no rule matches that the rules need object IDs', () => {
    expect(() => rightsOf(ADMINS)).toThrow('has the name “admins”');
  });

  it('skips a rule with a name only if the person gains nothing by that', () => {
    expect(rightsOf(ADMINS, READER).role).toBe('reader');
    expect(() => rightsOf(GUESTS, READER)).toThrow('has the name “guests”');
  });

  it('compares names as usual at another provider', () => {
    expect(claimedRights({ claims: { groups: [ID] } }, providerWith(GUESTS, READER)).channels).toBeNull();
  });
});
