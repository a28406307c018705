import { createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { isOwnSignature, rememberSignature } from './ownSignatures.ts';
import { Signer } from './sign.ts';

const signerOf = (name: string): Signer => {
  const { pem, privateKey } = issue(authority('ca'), { name });
  return new Signer({
    mspId: 'Org1MSP',
    keyPem: privateKey.export({ format: 'pem', type: 'pkcs8' }),
    certificatePem: pem,
  });
};
const message = Buffer.from('what is endorsed');

describe('the cache of signatures created by this process', () => {
  const [own, other] = [signerOf('peer0'), signerOf('peer1')];
  const { publicKey } = own.certificate;

  it('finds a cached signature only if key, message, signature and digest are all equal', () => {
    const signature = own.signSync(message);
    expect(isOwnSignature(publicKey, message, signature)).toBe(false);
    rememberSignature(own, message, signature);
    expect(isOwnSignature(publicKey, message, signature)).toBe(true);
    expect(isOwnSignature(publicKey, message, signature, 'sha3-256')).toBe(false);
    expect(isOwnSignature(other.certificate.publicKey, message, signature)).toBe(false);
    expect(isOwnSignature(publicKey, Buffer.from('something else'), signature)).toBe(false);
    expect(isOwnSignature(publicKey, message, own.signSync(message))).toBe(false);
  });

  it('evicts a signature on a slot collision, and never mixes up the messages of the two signatures', () => {
    const [first, second] = [Buffer.from('one signature'), Buffer.from('two signature')];
    const later = Buffer.from('endorsed later');
    rememberSignature(own, message, first);
    rememberSignature(own, later, second);
    expect(isOwnSignature(publicKey, later, second)).toBe(true);
    expect(isOwnSignature(publicKey, message, first)).toBe(false);
    expect(isOwnSignature(publicKey, later, first)).toBe(false);
    expect(isOwnSignature(publicKey, message, second)).toBe(false);
  });

  it('leaves no OpenSSL error behind after a lookup with another key type', () => {
    const pem = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'pem', type: 'pkcs8' });
    const foreign = generateKeyPairSync('ed25519').publicKey;
    const signature = own.signSync(message);
    rememberSignature(own, message, signature);
    expect(isOwnSignature(foreign, message, signature)).toBe(false);
    expect(createPrivateKey(pem).type).toBe('private');
  });

  it('does not match empty, partial or oversized signatures', () => {
    const [kept, long] = [Buffer.alloc(72), Buffer.alloc(73, 1)];
    rememberSignature(own, message, kept);
    rememberSignature(own, message, long);
    const known = [kept, kept.subarray(1), Buffer.alloc(0), long].map((one) => isOwnSignature(publicKey, message, one));
    expect(known).toEqual([true, false, false, false]);
  });
});
