import { sign } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { extendedKeyUsageExtension, subjectKeyIdentifierExtension } from '#fabric/crypto/certificateBuilder.ts';
import { DER, DerReader } from '#fabric/crypto/der.ts';
import { derEncode } from '#fabric/protos/derEncode.ts';
import {
  authority,
  type Holder,
  issue,
  makeKey,
  revocationList,
  setup,
  errorOf,
} from '#test/kit/organization/authority.ts';
import { breaksLegacyNameConstraints, CertificatePool, findChains } from './certificateChain.ts';

const day = (text: string): Date => new Date(`${text}Z`);
const general = (tag: number, text: string): Uint8Array => derEncode(tag, Buffer.from(text));
const named = (dns: string) => ({
  oid: '2.5.29.17',
  critical: false,
  value: derEncode(DER.sequence, derEncode(0x82, Buffer.from(dns))),
});
const poolOf = (holders: readonly Holder[]): CertificatePool =>
  new CertificatePool(holders.map(({ certificate }) => certificate));
/** The same certificate in version 1, which has no extensions. */
function ofVersion1(holder: Holder, issuer: Holder): Holder {
  const parts = new DerReader(holder.certificate.raw).sequence();
  const [whole, algorithm] = [new DerReader(parts.next().content), parts.next()];
  const fields: Uint8Array[] = [];
  while (!whole.done) {
    const { tag, raw } = whole.next();
    fields.push(...(tag === 0xa0 || tag === 0xa3 ? [] : [raw]));
  }
  const signed = derEncode(DER.sequence, ...fields);
  const signature = derEncode(DER.bitString, Uint8Array.of(0), sign('sha256', signed, issuer.privateKey));
  return { ...holder, certificate: Certificate.fromDer(derEncode(DER.sequence, signed, algorithm.raw, signature)) };
}
const chainsOf = (leaf: Holder, roots: readonly Holder[], intermediates: readonly Holder[] = []) =>
  findChains(
    leaf.certificate,
    { roots: poolOf(roots), intermediates: poolOf(intermediates) },
    new Date(leaf.certificate.notBefore.getTime() + 1000),
  );

describe('a CA', () => {
  // Fabric verifies one second after the certificate's validity starts (msp/mspimpl.go, `getValidityOptsForCert`).
  it.each([
    ['started with it', { notBefore: day('2024-01-01T00:00:01') }, null],
    ['started later', { notBefore: day('2024-01-01T00:00:02') }, 'untrusted'],
    ['had just not expired', { notBefore: day('2020-01-01T00:00:00'), notAfter: day('2024-01-01T00:00:01') }, null],
    ['had expired', { notBefore: day('2020-01-01T00:00:00'), notAfter: day('2024-01-01T00:00:00') }, 'untrusted'],
  ])(
    "checks a CA's validity at the time when the member certificate became valid: the CA %s",
    (_what, options, code) => {
      const root = authority('root', options);
      const peer = issue(root, { units: ['peer'], notBefore: day('2024-01-01T00:00:00') });
      expect(errorOf(setup([root]), peer)).toBe(code);
    },
  );

  it('rejects member certificates from a CA that has intermediate CAs below it', () => {
    const root = authority('root');
    const upper = issue(root, { name: 'upper', ca: true });
    const lower = issue(upper, { name: 'lower', ca: true });
    const owner = setup([root], { intermediateCerts: [upper.pem, lower.pem] });
    const byEach = [root, upper, lower].map((one) => errorOf(owner, issue(one, { units: ['peer'] })));
    expect(byEach).toEqual(['untrusted', 'untrusted', null]);
  });

  it('rejects a TLS root that is not a CA certificate, and reports the MSP ID', () => {
    const root = authority('root');
    const key = makeKey();
    const member = issue(null, { key, extensions: [subjectKeyIdentifierExtension(key)] });
    expect(() => setup([root], { tlsRootCerts: [member.pem] })).toThrow(
      expect.objectContaining({ code: 'bad_config', mspId: 'OrgMSP' }),
    );
  });

  // Go, crypto/x509/constraints.go: a name that cannot be compared with the constraints violates them.
  it('rejects excluded and malformed names under a CA with name exclusions, even through an intermediate CA', () => {
    const excluded = [general(0x82, 'bad.example'), general(0x86, 'bad.example')].map((one) =>
      derEncode(DER.sequence, one),
    );
    const value = derEncode(DER.sequence, derEncode(0xa1, ...excluded));
    const root = authority('root', { more: [{ oid: '2.5.29.30', critical: true, value }] });
    const middle = issue(root, { name: 'in between', ca: true });
    const owner = setup([root], { intermediateCerts: [middle.pem] });
    const errorForName = (tag: number, name: string): string | null => {
      const more = [{ oid: '2.5.29.17', critical: false, value: derEncode(DER.sequence, general(tag, name)) }];
      return errorOf(owner, issue(middle, { units: ['peer'], more }));
    };
    const good = ['good.example', 'a.good.example'].map((name) => errorForName(0x82, name));
    const bad = ['bad.example', 'a.BAD.example', 'a..good.example'].map((name) => errorForName(0x82, name));
    expect([good, bad]).toEqual([[null, null], Array(3).fill('untrusted')]);
    const links = ['https://good.example/', 'https://good.example:443/x'].map((name) => errorForName(0x86, name));
    const others = ['https://a.bad.example/', 'https://10.0.0.1/', 'https://[::1]/', 'urn:x'].map((name) =>
      errorForName(0x86, name),
    );
    expect([links, others]).toEqual([[null, null], Array(4).fill('untrusted')]);
  });

  it("checks an intermediate TLS CA for revocation and against its issuer's validity period", () => {
    const [root, tls] = [authority('root'), authority('tls')];
    const middle = issue(tls, { ca: true });
    const more = { tlsRootCerts: [tls.pem], tlsIntermediateCerts: [middle.pem] };
    expect(setup([root], more).tlsIntermediates).toHaveLength(1);
    const revocationLists = [revocationList(tls, [middle])];
    expect(() => setup([root], { ...more, revocationLists })).toThrow(expect.objectContaining({ code: 'revoked' }));
    const late = authority('late', { notBefore: day('2024-01-01T00:00:02') });
    const early = issue(late, { ca: true, notBefore: day('2024-01-01T00:00:00') });
    expect(() => setup([root], { tlsRootCerts: [late.pem], tlsIntermediateCerts: [early.pem] })).toThrow(
      expect.objectContaining({ code: 'untrusted' }),
    );
  });
});

describe('certificate chains', () => {
  it('checks at most 100 signatures while building a chain', () => {
    const root = authority('root');
    const leaf = issue(root);
    const others = Array.from({ length: 100 }, () => authority('root'));
    expect(chainsOf(leaf, [...others.slice(1), root]).chains).toHaveLength(1);
    expect(chainsOf(leaf, [...others, root]).chains).toHaveLength(0);
  });

  // Go, crypto/x509/verify.go, `alreadyInChain`.
  it('never builds a chain that repeats a certificate with the same name, key and alternative names', () => {
    const key = makeKey();
    const root = authority('root', { key });
    const leaf = issue(root);
    const again = issue(root, { name: 'root', ca: true, key });
    const elsewhere = issue(root, { name: 'root', ca: true, key, more: [named('elsewhere')] });
    const renewed = issue(root, { name: 'root', ca: true });
    expect(chainsOf(leaf, [root], [again]).chains).toHaveLength(1);
    expect(chainsOf(leaf, [root], [elsewhere]).chains.map(({ length }) => length)).toEqual([2, 3]);
    expect(chainsOf(issue(renewed), [root], [renewed]).chains.map(({ length }) => length)).toEqual([3]);
  });

  it.each<readonly [what: string, reason: string, make: () => ReturnType<typeof chainsOf>]>([
    [
      'nobody has that name',
      'certificate signed by unknown authority',
      () => chainsOf(issue(authority('a')), [authority('b')]),
    ],
    [
      'somebody else has that name',
      'the name of the issuing CA matches, but its key does not, or it is not allowed to sign certificates',
      () => chainsOf(issue(authority('a')), [authority('a')]),
    ],
    [
      'the one above is no authority',
      'the name of the issuing CA matches, but its key does not, or it is not allowed to sign certificates',
      () => {
        const root = authority('a');
        const member = issue(root, { name: 'm' });
        return chainsOf(issue(member, { extensions: [] }), [root], [member]);
      },
    ],
    [
      // Go accepts signatures by such certificates, but builds no chain through them.
      'the one above is of version 1, and no root',
      'the issuer is not a CA',
      () => {
        const root = authority('a');
        const middle = ofVersion1(issue(root, { name: 'm' }), root);
        return chainsOf(issue(middle, { extensions: [] }), [root], [middle]);
      },
    ],
    [
      'it is for clients only',
      'incompatible extended key usage',
      () => {
        const root = authority('a');
        return chainsOf(issue(root, { more: [extendedKeyUsageExtension(['1.3.6.1.5.5.7.3.2'])] }), [root]);
      },
    ],
    [
      'there are too many between',
      'too many intermediate CAs for the path length constraint',
      () => {
        const root = authority('a', { maxPathLength: 0 });
        const middle = issue(root, { name: 'm', ca: true });
        return chainsOf(issue(middle), [root], [middle]);
      },
    ],
  ])('rejects a chain with a reason if %s', (_what, reason, make) => {
    expect(make()).toEqual({ chains: [], reason });
  });
});

/** A chain with only the fields that the legacy name constraint rule reads. */
const chainOf = (
  commonName: string | null,
  subjectAltNames: unknown,
  nameConstraints: unknown,
): readonly Certificate[] =>
  [
    { subject: { commonName }, extensions: { subjectAltNames, nameConstraints: null } },
    { extensions: { nameConstraints: null } },
    { extensions: { nameConstraints } },
  ] as unknown as readonly Certificate[];

// Go 1.14, crypto/x509/verify.go, `validHostname`.
it.each([
  ['peer0.org1', true],
  ['peer0.org1.', true],
  ['peer_0:x-y', true],
  ['a', true],
  ['a.', true],
  ['*.org1', true],
  ['peer0.*', false],
  ['*x.org1', false],
  ['-peer0', false],
  ['peer 0', false],
  ['peer0..org1', false],
  ['.', false],
  ['', false],
  [null, false],
])('name constraints reject a host-like common name without alternative names: %s, %s', (name, isHost) => {
  expect(breaksLegacyNameConstraints(chainOf(name, null, {}))).toBe(isHost);
  expect(breaksLegacyNameConstraints(chainOf(name, [], {}))).toBe(false);
  expect(breaksLegacyNameConstraints(chainOf(name, null, null))).toBe(false);
});
