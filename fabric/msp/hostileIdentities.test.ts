import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { RevocationList } from '#fabric/crypto/revocationList.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import { mspConfigOf, readMspConfig } from './mspDefinition.ts';
import { MspError } from './mspError.ts';
import { authority, definition, issue, revocationList, serialized } from '#test/kit/organization/authority.ts';
import { vendoredChannel } from '#test/kit/channel/recordedChannel.ts';
import { runs } from '#test/kit/setup/testRuns.ts';
import { X509Msp } from './x509Msp.ts';

const root = authority('root');
const peer = issue(root, { name: 'peer0', units: ['peer'] });
const owner = new X509Msp(definition([root]), '3.0');

const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 6 });
function changed(bytes: Uint8Array, edits: readonly (readonly [number, number])[]): Uint8Array {
  const copy = Uint8Array.from(bytes);
  for (const [at, octet] of edits) {
    copy[at % copy.length] = octet;
  }
  return copy;
}

/** The code of the thrown error, or null without one. An error that is not FTL's own fails the test. */
function codeOf(act: () => unknown): string | null {
  try {
    act();
    return null;
  } catch (error) {
    if (error instanceof MspError || error instanceof CryptoError) {
      return error.code;
    }
    throw error;
  }
}

/** A certificate padded to this size with trailing text. */
const ofSize = (size: number) => ({ pem: Buffer.concat([peer.pem, Buffer.alloc(size - peer.pem.length, 0x41)]) });

describe('hostile identities', () => {
  const valid = serialized(peer);

  it('parses an identity or throws MspError when its bytes are changed', () => {
    const met = new Set<string | null>();
    fc.assert(
      fc.property(changes, (edits) => {
        met.add(codeOf(() => owner.deserializeIdentity(changed(valid, edits)).validate()));
      }),
      { numRuns: runs(3000) },
    );
    expect([...met]).toEqual(expect.arrayContaining(['bad_pem', 'bad_certificate', 'unknown_msp']));
  });

  it('rejects an identity once the signed part of its certificate is changed', () => {
    const tbs = peer.certificate.raw.subarray(0, peer.certificate.raw.length - 75);
    fc.assert(
      fc.property(changes, (edits) => {
        const der = Buffer.concat([changed(tbs, edits), peer.certificate.raw.subarray(tbs.length)]);
        const same = Buffer.compare(der, peer.certificate.raw) === 0;
        const code = codeOf(() =>
          owner.deserializeIdentity(serialized({ pem: Buffer.from(encodePem('CERTIFICATE', der)) })).validate(),
        );
        expect(code === null).toBe(same);
      }),
      { numRuns: runs(3000) },
    );
  });

  it('rejects truncated identities and random bytes', () => {
    for (let length = 0; length < valid.length; length += 3) {
      expect(codeOf(() => owner.deserializeIdentity(valid.subarray(0, length)))).not.toBeNull();
    }
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(codeOf(() => owner.deserializeIdentity(bytes))).not.toBeNull();
        const pem = Buffer.from(encodePem('CERTIFICATE', bytes));
        expect(codeOf(() => owner.deserializeIdentity(serialized({ pem })))).toBe('bad_certificate');
      }),
      { numRuns: runs(500) },
    );
  });

  it('handles identities of any size, and does not cache oversized identities', () => {
    const fresh = new X509Msp(definition([root]), '3.0');
    const certificate = { pem: Buffer.from(encodePem('CERTIFICATE', Buffer.alloc(70_000, 0x30))) };
    expect(codeOf(() => fresh.deserializeIdentity(serialized(certificate)))).toBe('bad_certificate');
    const sizes = [1_000_000, 16 * 1024 + 1, 16 * 1024].map((size) => {
      expect(codeOf(() => fresh.deserializeIdentity(serialized(ofSize(size))))).toBeNull();
      return fresh.cacheSize;
    });
    expect(sizes).toEqual([0, 0, 1]);
  });

  it('keeps the identity cache within its limit', () => {
    const fresh = new X509Msp(definition([root]), '3.0');
    for (let index = 0; index < 2_100; index++) {
      codeOf(() => fresh.deserializeIdentity(serialized({ pem: Buffer.from(`no certificate ${index}`) })));
    }
    expect(fresh.cacheSize).toBe(2_000);
    expect(codeOf(() => fresh.deserializeIdentity(valid).validate())).toBeNull();
  });

  it('refuses an identity whose MSP is not in the channel', () => {
    const { msps } = vendoredChannel('v3.1.5');
    expect(codeOf(() => msps.deserializeIdentity(valid))).toBe('unknown_msp');
    expect(codeOf(() => msps.deserializeIdentity(serialized(peer, 'Org1MSP')))).toBe('untrusted');
  });
});

describe('hostile configurations', () => {
  it('builds an MSP or throws MspError when bytes of the configuration are changed', () => {
    const config = mspConfigOf(definition([root], { revocationLists: [revocationList(root, [peer])] }));
    const bytes = config.getConfig_asU8();
    const met = new Set<string | null>();
    fc.assert(
      fc.property(changes, (edits) => {
        const damaged = mspConfigOf(definition([root]));
        damaged.setConfig(changed(bytes, edits));
        met.add(codeOf(() => new X509Msp(readMspConfig(damaged), '3.0')));
      }),
      { numRuns: runs(1000) },
    );
    expect([...met]).toEqual(expect.arrayContaining(['bad_config', 'bad_crl']));
  });

  it('throws only typed errors when parsing hostile certificates and revocation lists', () => {
    const list = revocationList(root, [peer]);
    fc.assert(
      fc.property(changes, fc.nat(), (edits, end) => {
        for (const bytes of [peer.certificate.raw, root.certificate.raw]) {
          codeOf(() => Certificate.fromDer(changed(bytes, edits)));
          codeOf(() => Certificate.fromDer(changed(bytes, edits).subarray(0, end % bytes.length)));
        }
        codeOf(() => RevocationList.parse(changed(list, edits)));
        expect(codeOf(() => RevocationList.parse(list.subarray(0, end % list.length)))).toBe('malformed_crl');
      }),
      { numRuns: runs(2000) },
    );
  });
});
