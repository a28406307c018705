import { msp } from '@hyperledger/fabric-protos';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rolePrincipal, type PolicyRole } from '#fabric/policy/policyDsl.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import type { MspVersion } from './mspVersion.ts';
import { authority, definition, issue, NODE_UNITS, serialized } from '#test/kit/organization/authority.ts';
import { X509Msp } from './x509Msp.ts';

const Kind = msp.MSPPrincipal.Classification;
const root = authority('root');
const listed = issue(root, { name: 'listed', units: ['client'] });
const people = {
  client: issue(root, { name: 'client', units: ['client'] }),
  peer: issue(root, { name: 'peer', units: ['peer', 'sales'] }),
  admin: issue(root, { name: 'admin', units: ['admin'] }),
  orderer: issue(root, { name: 'orderer', units: ['orderer'] }),
  nobody: issue(root, { name: 'nobody', units: ['sales'] }),
  listed,
};
type Person = keyof typeof people;

function principal(kind: number, bytes: Uint8Array): msp.MSPPrincipal {
  const message = new msp.MSPPrincipal();
  message.setPrincipalClassification(kind as 0);
  message.setPrincipal(bytes);
  return message;
}

const roles: readonly PolicyRole[] = ['member', 'admin', 'client', 'peer', 'orderer'];
const role = (name: PolicyRole, mspId = 'OrgMSP') => rolePrincipal(mspId, name);

const unit = (name: string, certifiers: Uint8Array, mspId = 'OrgMSP') => {
  const message = new msp.OrganizationUnit();
  message.setMspIdentifier(mspId);
  message.setOrganizationalUnitIdentifier(name);
  message.setCertifiersIdentifier(certifiers);
  return principal(Kind.ORGANIZATION_UNIT, message.serializeBinary());
};
const combined = (...parts: msp.MSPPrincipal[]) => {
  const message = new msp.CombinedPrincipal();
  message.setPrincipalsList(parts);
  return principal(Kind.COMBINED, message.serializeBinary());
};
const anonymity = (type: number) => {
  const message = new msp.MSPIdentityAnonymity();
  message.setAnonymityType(type as 0);
  return principal(Kind.ANONYMITY, message.serializeBinary());
};

function owner(version: MspVersion, enable = true, rules?: RuleSet): X509Msp {
  const admins = version === '1.4.3' || version === '3.0' || !enable ? [listed.pem] : [];
  return new X509Msp(definition([root], { admins, nodeUnits: enable ? NODE_UNITS : null }), version, rules);
}

const reasonOf = (one: X509Msp, person: Person, asked: msp.MSPPrincipal) =>
  one.deserializeIdentity(serialized(people[person])).satisfies(asked);
const satisfies = (one: X509Msp, person: Person, asked: msp.MSPPrincipal) => reasonOf(one, person, asked) === null;

/** Returns the roles that each test identity has. */
const table = (one: X509Msp) =>
  Object.fromEntries(
    (Object.keys(people) as Person[]).map((person) => [
      person,
      roles.filter((name) => satisfies(one, person, role(name))).join(' '),
    ]),
  );

const wide = (parts: number) => combined(...Array.from({ length: parts }, () => role('peer')));

describe('roles', () => {
  it.each(['1.4.3', '3.0'] as const)(
    'takes roles from NodeOUs in MSP version %s, and the admin role also from the admin list',
    (version) => {
      expect(table(owner(version))).toEqual({
        client: 'member client',
        peer: 'member peer',
        admin: 'member admin',
        orderer: 'member orderer',
        nobody: '',
        listed: 'member admin client',
      });
    },
  );

  it.each(['1.4.3', '3.0', '1.3', '1.0'] as const)(
    'grants only the member role, and the admin role to listed admins, without NodeOUs (%s)',
    (version) => {
      const plain = 'member';
      expect(table(owner(version, false))).toEqual({
        client: plain,
        peer: plain,
        admin: plain,
        orderer: plain,
        nobody: plain,
        listed: 'member admin',
      });
    },
  );

  it.each(['1.1', '1.3'] as const)('takes only the client and peer roles from NodeOUs in MSP version %s', (version) => {
    expect(table(owner(version))).toEqual({
      client: 'member client',
      peer: 'member peer',
      admin: '',
      orderer: '',
      nobody: '',
      listed: 'member client',
    });
  });

  it("denies roles with Go's error messages", () => {
    expect(reasonOf(owner('3.0'), 'peer', role('admin'))).toBe(
      'The identity is not an admin under this MSP [OrgMSP]: The identity does not contain OU [ADMIN], MSP: [OrgMSP]',
    );
    expect(reasonOf(owner('3.0'), 'admin', role('peer'))).toBe(
      'The identity is not a [PEER] under this MSP [OrgMSP]: The identity does not contain OU [PEER], MSP: [OrgMSP]',
    );
  });

  it('denies roles to members of another MSP', () => {
    expect(reasonOf(owner('3.0'), 'peer', role('peer', 'OtherMSP'))).toBe('a member of MSP OrgMSP, not of OtherMSP');
  });

  it('denies a role whose number is unknown', () => {
    const message = new msp.MSPRole();
    message.setMspIdentifier('OrgMSP');
    message.setRole(9 as 0);
    expect(reasonOf(owner('3.0'), 'peer', principal(Kind.ROLE, message.serializeBinary()))).toBe('unknown role 9');
  });
});

describe('principals other than roles', () => {
  const one = owner('3.0');
  const chain = Buffer.from(one.authorities.chainIdentifier(one.authorities.roots), 'hex');

  it('matches an organisational unit only if the certifying chain also matches', () => {
    expect(satisfies(one, 'peer', unit('sales', chain))).toBe(true);
    expect(satisfies(one, 'peer', unit('sales', new Uint8Array(32)))).toBe(false);
    expect(satisfies(one, 'peer', unit('marketing', chain))).toBe(false);
    expect(satisfies(one, 'peer', unit('sales', chain, 'OtherMSP'))).toBe(false);
    // This identity has no NodeOU, so it is not a valid member.
    expect(reasonOf(one, 'nobody', unit('sales', chain))).toContain(
      'identifies it as one of client, peer, admin, orderer',
    );
  });

  it('matches an identity principal only if the identity is the same and is valid', () => {
    const identity = (person: Person, mspId?: string) =>
      principal(Kind.IDENTITY, serialized(people[person], ...(mspId === undefined ? [] : [mspId])));
    expect(satisfies(one, 'peer', identity('peer'))).toBe(true);
    expect(reasonOf(one, 'peer', identity('client'))).toBe('a different identity');
    expect(satisfies(one, 'nobody', identity('nobody'))).toBe(false);
    expect(satisfies(one, 'peer', identity('peer', 'OtherMSP'))).toBe(false);
    expect(satisfies(one, 'peer', principal(Kind.IDENTITY, Uint8Array.of(1, 2, 3)))).toBe(false);
  });

  it('requires MSP version 1.3 for a combined principal, and requires all its parts to match', () => {
    const both = combined(role('peer'), combined(role('member'), unit('sales', chain)));
    expect([satisfies(one, 'peer', both), satisfies(one, 'client', both)]).toEqual([true, false]);
    expect(satisfies(owner('1.3'), 'peer', both)).toBe(true);
    expect(reasonOf(owner('1.1'), 'peer', both)).toContain('V1_3');
    expect(reasonOf(one, 'peer', combined())).toContain('combined principal is empty');
  });

  const reasons = (...all: msp.MSPPrincipal[]) => all.map((each) => reasonOf(one, 'peer', each));
  const nested = (levels: number): msp.MSPPrincipal => (levels === 0 ? role('peer') : combined(nested(levels - 1)));

  it('denies a combined principal with more than 8 levels, or with more than 1,024 parts on all levels', () => {
    expect(reasons(nested(8), wide(1_024), combined(wide(1_000), wide(24)))).toEqual([null, null, null]);
    expect(reasons(nested(9), nested(500))).toEqual(Array(2).fill(expect.stringContaining('more than 8 levels')));
    expect(reasons(wide(1_025), combined(wide(1_000), wide(25)), wide(10_001))).toEqual(
      Array(3).fill(expect.stringContaining('more than 1024 parts')),
    );
  });

  it("follows a combined principal up to FTL's own limits under the older rules", () => {
    const older = owner('3.0', true, '3.1.5');
    expect([satisfies(older, 'peer', nested(9)), satisfies(older, 'peer', wide(1_025))]).toEqual([true, true]);
    expect(() => reasonOf(older, 'peer', nested(500))).toThrow(expect.objectContaining({ code: 'too_large' }));
  });

  it('treats X.509 identities as nominal, never as anonymous', () => {
    expect(reasonOf(one, 'peer', anonymity(1))).toContain('X.509 certificates are not anonymous');
    expect(satisfies(one, 'peer', anonymity(0))).toBe(true);
    expect(reasonOf(one, 'peer', anonymity(7))).toContain('unknown anonymity type');
    expect(reasonOf(owner('1.1'), 'peer', anonymity(0))).toContain('V1_3');
  });

  it('denies principals of unknown kinds and random bytes with a reason', () => {
    fc.assert(
      fc.property(fc.nat(8), fc.uint8Array({ maxLength: 40 }), (kind, bytes) => {
        const reason = reasonOf(one, 'peer', principal(kind, bytes));
        // Empty or unknown fields decode as "not anonymous", which every X.509 identity satisfies.
        expect(kind === Kind.ANONYMITY || (typeof reason === 'string' && reason.length > 0)).toBe(true);
      }),
      { numRuns: 500 },
    );
  });
});
