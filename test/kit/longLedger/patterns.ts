import { generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fields, get } from './wire.ts';

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n/g;

function once<K, V>(make: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => known.get(key) ?? known.set(key, make(key)).get(key)!;
}

const keysOf = once((_subject: string) => generateKeyPairSync('ec', { namedCurve: 'P-256' }));
const spki = (key: KeyObject): Buffer => key.export({ type: 'spki', format: 'der' });

/** Fabric refuses signatures with a high S. */
const hasLowS = (signature: Buffer): boolean => signature.readUInt8(5 + signature.readUInt8(3)) <= 32;

/** Signs with the new key of a certificate's subject. */
function signAs(subject: string, bytes: Buffer, fits = hasLowS): Buffer {
  for (;;) {
    const signature = sign('sha256', bytes, keysOf(subject).privateKey);
    if (fits(signature)) {
      return signature;
    }
  }
}

const subjectOf = once((pem: string) => new X509Certificate(pem).subject);

/** Signs with the new key of a serialised identity. */
export const signWith = (identity: Buffer, bytes: Buffer): Buffer =>
  signAs(subjectOf(get(identity, [2]).toString()), bytes);

/** Keeps the length, so that the messages around the certificate stay as they are. */
const reissue = once((pem: string) => {
  const { raw, subject, issuer, publicKey } = new X509Certificate(pem);
  const der = Buffer.from(raw);
  spki(keysOf(subject).publicKey).copy(der, der.indexOf(spki(publicKey)));
  const yearOfNotBefore = der.indexOf('301e170d', 0, 'hex') + 4;
  der.write('00', yearOfNotBefore);
  const signedEnd = 8 + der.readUInt16BE(6);
  const signature = der.subarray(signedEnd + 15);
  signAs(issuer, der.subarray(4, signedEnd), ({ length }) => length === signature.length).copy(signature);
  return new X509Certificate(der).toString();
});

/**
 * Returns a block from the recording of incidents. Its certificates are reissued to be valid from the year 2000, with keys generated for
 * this process.
 */
export const patternBlock = once((number: number) => {
  const file = new URL(`../../vectors/fabric-incidents/blocks/trade_${number}.block`, import.meta.url);
  const block = Buffer.from(readFileSync(file, 'latin1').replaceAll(CERTIFICATE, reissue), 'latin1');
  const list = (field: number) => fields(get(block, [field])).map(({ value }) => value);
  return { envelopes: list(2), metadata: list(3) };
});
