import { msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { MspCollector } from '#fabric/channel/organizations.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import { keyUsageExtension, subjectKeyIdentifierExtension } from '#fabric/crypto/certificateBuilder.ts';
import { DER } from '#fabric/crypto/der.ts';
import { derEncode } from '#fabric/protos/derEncode.ts';
import { rememberSignature } from '#fabric/crypto/ownSignatures.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { MspError } from './mspError.ts';
import { mspConfigOf, readMspConfig } from './mspDefinition.ts';
import {
  type Algorithm,
  authority,
  definition,
  type Holder,
  issue,
  makeKey,
  NODE_UNITS,
  revocationList,
  setup,
  errorOf,
} from '#test/kit/organization/authority.ts';

const root = authority('root');
const peer = issue(root, { name: 'peer0', units: ['peer'] });

/** The code of the error that setting up this MSP throws. */
function codeOf(...args: Parameters<typeof setup>): string {
  try {
    setup(...args);
    return 'none';
  } catch (error) {
    return error instanceof MspError ? error.code : String(error);
  }
}

/** Replaces bytes in a certificate. This breaks its signature, but a root is trusted as configured. */
function altered(holder: Holder, from: string, to: string): Holder {
  const der = Certificate.fromPem(holder.pem).raw;
  const hex = Buffer.from(der).toString('hex').replace(from, to);
  return { ...holder, pem: Buffer.from(encodePem('CERTIFICATE', Buffer.from(hex, 'hex'))) };
}

describe('setting up an MSP', () => {
  const key = makeKey();
  it('refuses missing or invalid CAs', () => {
    expect(codeOf([])).toBe('bad_config');
    expect(codeOf([peer])).toBe('untrusted');
    expect(codeOf([{ ...root, pem: Buffer.from('no certificate') }])).toBe('bad_config');
    expect(codeOf([root], { intermediateCerts: [issue(authority('stranger'), { ca: true }).pem] })).toBe('untrusted');
    expect(codeOf([root], { intermediateCerts: [peer.pem] })).toBe('bad_config');
    const isCa = {
      oid: '2.5.29.19',
      critical: true,
      value: derEncode(DER.sequence, derEncode(DER.boolean, Uint8Array.of(255))),
    };
    expect(codeOf([authority('no key identifier', { extensions: [isCa] })])).toBe('bad_config');
    expect(
      codeOf([
        authority('may not sign', {
          key,
          extensions: [isCa, subjectKeyIdentifierExtension(key), keyUsageExtension(1)],
        }),
      ]),
    ).toBe('untrusted');
  });

  it('refuses invalid TLS CAs', () => {
    const tls = authority('tls');
    const middle = issue(tls, { ca: true });
    expect(setup([root], { tlsRootCerts: [tls.pem], tlsIntermediateCerts: [middle.pem] }).tlsRoots).toHaveLength(1);
    expect(codeOf([root], { tlsRootCerts: [peer.pem] })).toBe('bad_config');
    expect(codeOf([root], { tlsRootCerts: [tls.pem], tlsIntermediateCerts: [issue(root, { ca: true }).pem] })).toBe(
      'untrusted',
    );
  });

  it('refuses CAs with an unknown key algorithm, except TLS CAs', () => {
    // Changes the OIDs to an unknown key algorithm and to an unknown curve.
    const unknownKey = altered(root, '2a8648ce3d0201', '2a8648ce3d0202');
    const unknownCurve = altered(root, '2a8648ce3d030107', '2a8648ce3d030108');
    expect(codeOf([unknownKey])).toBe('bad_config');
    expect(codeOf([root], { intermediateCerts: [unknownKey.pem] })).toBe('bad_config');
    expect(setup([root], { tlsRootCerts: [unknownKey.pem] }).tlsRoots[0]?.keyKind).toBeNull();
    expect(codeOf([root], { tlsRootCerts: [unknownCurve.pem] })).toBe('bad_config');
    expect(errorOf(setup([root]), unknownKey)).toBe('unsupported_key');
  });

  it('accepts an unknown hash family, but then rejects every ECDSA signature', async () => {
    const owner = setup([root], { signatureHashFamily: 'MD5' });
    const message = Buffer.from('m');
    const signedBy = (holder: Holder): Promise<boolean> => {
      const signer = new Signer({
        mspId: 'OrgMSP',
        certificatePem: holder.pem,
        keyPem: holder.privateKey.export({ type: 'pkcs8', format: 'pem' }),
      });
      return owner.deserializeIdentity(signer.identity).verify(message, signer.signSync(message));
    };
    expect(await signedBy(peer)).toBe(false);
    expect(await signedBy(issue(root, { units: ['peer'], algorithm: 'Ed25519' }))).toBe(true);
  });

  it('accepts only the identifier hash functions that Fabric supports', async () => {
    expect(codeOf([root], { identifierHash: 'SHA1' })).toBe('bad_config');
    const owner = setup([root], { signatureHashFamily: 'SHA3', identifierHash: 'SHA384' });
    const signer = new Signer({
      mspId: 'OrgMSP',
      certificatePem: peer.pem,
      keyPem: peer.privateKey.export({ type: 'sec1', format: 'pem' }),
      digest: 'sha3-256',
    });
    const identity = owner.deserializeIdentity(signer.identity);
    expect(identity.id).toHaveLength(96);
    const message = Buffer.from('m');
    expect(await identity.verify(message, await signer.sign(message))).toBe(true);
    expect(await setup([root]).deserializeIdentity(signer.identity).verify(message, signer.signSync(message))).toBe(
      false,
    );
  });

  it('accepts signatures that this process made without verifying them again', async () => {
    const keyPem = peer.privateKey.export({ type: 'sec1', format: 'pem' });
    const signer = new Signer({ mspId: 'OrgMSP', certificatePem: peer.pem, keyPem });
    const identity = setup([root]).deserializeIdentity(signer.identity);
    const [message, signature] = [Buffer.from('m'), Uint8Array.of(1, 2, 3)];
    expect(await identity.verify(message, signature)).toBe(false);
    rememberSignature(signer, message, signature);
    expect(await identity.verify(message, signature)).toBe(true);
    expect(await identity.verify(Buffer.from('other'), signature)).toBe(false);
  });

  it('refuses idemix with a clear error, and two definitions of one MSP', () => {
    const idemix = new msp.MSPConfig();
    idemix.setType(1);
    expect(() => readMspConfig(idemix)).toThrow(
      expect.objectContaining({ code: 'unsupported_type', message: expect.stringContaining('Idemix') as string }),
    );
    const one = mspConfigOf(definition([root]));
    const msps = new MspCollector('3.0');
    msps.add(one, '/A');
    msps.add(one, '/B');
    expect(msps.manager().msps).toHaveLength(1);
    expect(() => msps.add(mspConfigOf(definition([authority('other')])), '/C')).toThrow('two different definitions');
    const broken = new msp.MSPConfig();
    broken.setConfig(Uint8Array.of(0x0a, 0xff));
    expect(() => readMspConfig(broken)).toThrow(expect.objectContaining({ code: 'bad_config' }));
  });

  it('requires listed administrators if there is no admin NodeOU, and requires them to be members', () => {
    const admin = issue(root, { units: ['client'] });
    expect(codeOf([root], { nodeUnits: null })).toBe('bad_config');
    expect(codeOf([root], { nodeUnits: { ...NODE_UNITS, admin: null } })).toBe('bad_config');
    expect(codeOf([root], { admins: [peer.pem] })).toBe('bad_config');
    // The chain is built only to read the organisational units. A certificate without a chain has none.
    const strange = issue(authority('stranger', { algorithm: 'RSA' }), { units: ['admin'] });
    expect(codeOf([root], { admins: [strange.pem] })).toBe('bad_config');
    expect(codeOf([root], { nodeUnits: null, admins: [issue(authority('x')).pem] })).toBe('untrusted');
    expect(
      codeOf([root], {
        nodeUnits: null,
        admins: [admin.pem],
        revocationLists: [revocationList(root, [admin])],
      }),
    ).toBe('bad_config');
    expect(setup([root], { nodeUnits: null, admins: [admin.pem] }).admins).toHaveLength(1);
    expect(setup([root], { admins: [admin.pem, issue(root, { units: ['admin'] }).pem] }).admins).toHaveLength(2);
    // Before 1.4.3, the admin list may be empty, and listed administrators must be clients.
    expect(setup([root], { nodeUnits: null }, '1.3').admins).toHaveLength(0);
    expect(codeOf([root], { admins: [issue(root, { units: ['admin'] }).pem] }, '1.3')).toBe('bad_config');
    expect(codeOf([root], { nodeUnits: { ...NODE_UNITS, peer: null } }, '1.1')).toBe('bad_config');
  });
});

describe('revocation', () => {
  const other = issue(root, { units: ['peer'] });

  it('revokes certificates by serial number and CA key as soon as the revocation list is configured', () => {
    const owner = setup([root], { revocationLists: [revocationList(root, [peer])] });
    expect([errorOf(owner, peer), errorOf(owner, other)]).toEqual(['revoked', null]);
  });

  it('accepts revocation lists in PEM format', () => {
    const text = Buffer.from(revocationList(root, [peer]))
      .toString('base64')
      .replaceAll(/(.{64})/g, '$1\n');
    const pem = Buffer.from(`-----BEGIN X509 CRL-----\n${text}\n-----END X509 CRL-----\n`);
    expect(errorOf(setup([root], { revocationLists: [pem] }), peer)).toBe('revoked');
  });

  it("ignores revocation lists signed with another key in the CA's name", () => {
    const forged = revocationList({ certificate: root.certificate, privateKey: makeKey() }, [peer]);
    expect(errorOf(setup([root], { revocationLists: [forged] }), peer)).toBeNull();
  });

  it('ignores the revocation lists of another CA', () => {
    const stranger = authority('root');
    expect(errorOf(setup([root], { revocationLists: [revocationList(stranger, [peer])] }), peer)).toBeNull();
  });

  it('makes the MSP unusable if an intermediate CA is revoked', () => {
    const middle = issue(root, { ca: true });
    expect(() =>
      setup([root], { intermediateCerts: [middle.pem], revocationLists: [revocationList(root, [middle])] }),
    ).toThrow(expect.objectContaining({ code: 'revoked' }));
  });

  it('invalidates all members if a revocation list lacks the authority key identifier, as in Fabric', () => {
    expect(errorOf(setup([root], { revocationLists: [revocationList(root, [peer], [])] }), other)).toBe('bad_crl');
  });

  it.each([
    ['garbage', Buffer.from('garbage')],
    ['a certificate', root.certificate.raw],
    ['a list with octets after it', Buffer.concat([revocationList(root, []), Uint8Array.of(0)])],
  ])('refuses %s as a revocation list', (_, bytes) => {
    expect(() => setup([root], { revocationLists: [bytes] })).toThrow(expect.objectContaining({ code: 'bad_crl' }));
  });
});

describe('organisational units', () => {
  const algorithm: Algorithm = 'P-256';
  const withUnits = (...units: string[]) => issue(root, { units, algorithm });

  it("requires a member's organisational units to give it exactly one role", () => {
    const owner = setup([root]);
    expect(['client', 'peer', 'admin', 'orderer'].map((name) => errorOf(owner, withUnits(name)))).toEqual([
      null,
      null,
      null,
      null,
    ]);
    expect(errorOf(owner, withUnits('sales', 'peer'))).toBeNull();
    expect([errorOf(owner, withUnits()), errorOf(owner, withUnits('sales'))]).toEqual(['wrong_unit', 'wrong_unit']);
    expect(errorOf(owner, withUnits('peer', 'client'))).toBe('wrong_unit');
    // Before 1.4.3, the only roles are client and peer.
    expect([
      errorOf(setup([root], {}, '1.3'), withUnits('peer')),
      errorOf(setup([root], {}, '1.3'), withUnits('admin')),
    ]).toEqual([null, 'wrong_unit']);
    expect(errorOf(setup([root], {}, '1.0'), withUnits('sales'))).toBeNull();
  });

  it('can restrict an organisational unit to one CA', () => {
    const second = authority('second');
    const nodeUnits = { ...NODE_UNITS, peer: { name: 'peer', certificate: root.pem } };
    const owner = setup([root, second], { nodeUnits });
    expect([errorOf(owner, peer), errorOf(owner, issue(second, { units: ['peer'] }))]).toEqual([null, 'wrong_unit']);
    expect(errorOf(owner, issue(second, { units: ['client'] }))).toBeNull();
    const stranger = { ...NODE_UNITS, peer: { name: 'peer', certificate: authority('stranger').pem } };
    expect(() => setup([root], { nodeUnits: stranger })).toThrow(expect.objectContaining({ code: 'bad_config' }));
  });

  it('can require an organisational unit of every member', () => {
    const middle = issue(root, { name: 'middle', ca: true });
    const more = { intermediateCerts: [middle.pem], units: [{ name: 'sales', certificate: middle.pem }] };
    const owner = setup([root], more);
    const sales = issue(middle, { units: ['sales', 'client'] });
    expect([errorOf(owner, sales), errorOf(owner, issue(middle, { units: ['client'] }))]).toEqual([null, 'wrong_unit']);
    expect(errorOf(owner, issue(middle))).toBe('wrong_unit');
  });
});
