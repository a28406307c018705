import { msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { rolePrincipal } from '#fabric/policy/policyDsl.ts';
import {
  authority,
  issue,
  NODE_UNITS,
  revocationList,
  serialized,
  setup,
  errorOf,
} from '#test/kit/organization/authority.ts';
import type { MspVersion } from './mspVersion.ts';

const root = authority('root');
const client = issue(root, { units: ['client'] });
const peer = issue(root, { units: ['peer'] });
const plain = issue(root, { units: ['sales'] });
const none = { enable: true, client: null, peer: null, admin: null, orderer: null };

/** Why the role is denied, in Go's wording (msp/mspimpl.go). */
const reasonOf = (owner: ReturnType<typeof setup>, role: 'admin' | 'peer' | 'orderer'): string | null =>
  owner.deserializeIdentity(serialized(client)).satisfies(rolePrincipal('OrgMSP', role));

describe('NodeOUs', () => {
  it('requires a NodeOU only if NodeOUs are enabled and at least one is defined', () => {
    const admins = [client.pem];
    expect(errorOf(setup([root]), plain)).toBe('wrong_unit');
    expect(errorOf(setup([root], { admins, nodeUnits: none }), plain)).toBeNull();
    expect(errorOf(setup([root], { admins, nodeUnits: { ...NODE_UNITS, enable: false } }), plain)).toBeNull();
    const clientsOnly = setup([root], { admins, nodeUnits: { ...none, client: NODE_UNITS.client } });
    expect([errorOf(clientsOnly, client), errorOf(clientsOnly, plain)]).toEqual([null, 'wrong_unit']);
  });

  it.each<readonly [version: MspVersion, enable: boolean, reasons: readonly string[]]>([
    [
      '3.0',
      true,
      [
        'The identity is not an admin under this MSP [OrgMSP]: The identity does not contain OU [ADMIN], MSP: [OrgMSP]',
        'The identity is not a [ORDERER] under this MSP [OrgMSP]: The identity does not contain OU [ORDERER], MSP: [OrgMSP]',
      ],
    ],
    ['1.3', true, ['This identity is not an admin', 'the orderer role needs NodeOUs and channel capability V1_4_3']],
    ['3.0', false, ['This identity is not an admin', 'the orderer role needs NodeOUs and channel capability V1_4_3']],
  ])('identifies administrators and orderers by NodeOU from version 1.4.3 on: %s, %s', (version, enable, reasons) => {
    const owner = setup([root], { admins: enable ? [] : [peer.pem], nodeUnits: { ...NODE_UNITS, enable } }, version);
    expect([reasonOf(owner, 'admin'), reasonOf(owner, 'orderer')]).toEqual(reasons);
  });

  it('reports that NodeOUs are disabled, or that no NodeOU is defined for a role', () => {
    const off = setup([root], { nodeUnits: null, admins: [peer.pem] });
    expect(reasonOf(off, 'peer')).toContain('NodeOUs not activated. Cannot tell apart identities.');
    const withoutPeers = setup([root], { nodeUnits: { ...NODE_UNITS, peer: null } });
    expect(reasonOf(withoutPeers, 'peer')).toContain(
      'cannot test for classification, node ou for type [PEER], not defined',
    );
  });

  it('gives no role to a revoked certificate', () => {
    const owner = setup([root], { revocationLists: [revocationList(root, [client])] });
    expect(owner.deserializeIdentity(serialized(client)).satisfies(rolePrincipal('OrgMSP', 'client'))).toContain(
      'revoked',
    );
  });

  it('requires listed administrators to be clients in MSP version 1.3', () => {
    expect(setup([root], { admins: [client.pem] }, '1.3').admins).toHaveLength(1);
    expect(() => setup([root], { admins: [peer.pem] }, '1.3')).toThrow(expect.objectContaining({ code: 'bad_config' }));
  });

  it('lists at most 20 unknown units in the error, each truncated', () => {
    const units = Array.from({ length: 25 }, (_, index) => `${index} ${'x'.repeat(80)}`);
    const owner = setup([root]);
    expect(() => owner.deserializeIdentity(serialized(issue(root, { units }))).validate()).toThrow(
      JSON.stringify(units.slice(0, 20).map((name) => name.slice(0, 64))),
    );
  });
});

const messageOf = (algorithm: 'Ed25519' | 'RSA', version: MspVersion): string => {
  try {
    setup([root], {}, version)
      .deserializeIdentity(serialized(issue(root, { units: ['peer'], algorithm })))
      .validate();
    return 'valid';
  } catch (error) {
    return (error as Error).message;
  }
};

it('an unsupported key is refused with the name of the channel capability that it needs', () => {
  expect(messageOf('Ed25519', '1.4.3')).toContain(
    'keys of type Ed25519 are not supported without channel capability V3_0',
  );
  expect(messageOf('RSA', '1.4.3')).toMatch(/keys of type RSA are not supported$/);
  expect(messageOf('Ed25519', '3.0')).toBe('valid');
});

it('a certificate is valid up to and including its expiry time', () => {
  const notAfter = new Date('2024-02-01T00:00:00Z');
  const identity = setup([root]).deserializeIdentity(serialized(issue(root, { units: ['peer'], notAfter })));
  expect(() => identity.validate(notAfter)).not.toThrow();
  expect(() => identity.validate(new Date(notAfter.getTime() + 1))).toThrow(
    expect.objectContaining({ code: 'expired' }),
  );
});

const combined = (parts: readonly msp.MSPPrincipal[]): msp.MSPPrincipal => {
  const message = new msp.CombinedPrincipal();
  message.setPrincipalsList([...parts]);
  const principal = new msp.MSPPrincipal();
  principal.setPrincipalClassification(msp.MSPPrincipal.Classification.COMBINED);
  principal.setPrincipal(message.serializeBinary());
  return principal;
};

const asked = (principal: msp.MSPPrincipal) => () =>
  setup([root]).deserializeIdentity(serialized(client)).satisfies(principal);

it('combined principals are limited to 1,024 parts and 8 levels', () => {
  const member = rolePrincipal('OrgMSP', 'client');
  const wide = (count: number) => combined(Array.from({ length: count }, () => member));
  const deep = (levels: number): msp.MSPPrincipal => (levels === 0 ? member : combined([deep(levels - 1)]));
  expect([asked(wide(1_024))(), asked(deep(8))()]).toEqual([null, null]);
  expect(asked(combined([member, rolePrincipal('OrgMSP', 'peer')]))()).toContain('is not a [PEER]');
  for (const beyond of [wide(1_025), deep(9), wide(10_001), deep(257)]) {
    expect(asked(beyond)()).toContain('the combined principal has more than');
  }
});
