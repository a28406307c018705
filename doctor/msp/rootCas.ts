import { sameBytes } from '#base/bytes.ts';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { X509Msp } from '#fabric/msp/x509Msp.ts';

/** An MSP folder, or an organisation of a channel. */
interface HasMsp {
  readonly msp: X509Msp | null;
}

export const rootCasOf = ({ msp }: HasMsp): readonly Certificate[] => msp?.authorities.roots ?? [];

export const countRootCas = (holders: readonly HasMsp[]): number =>
  new Set(holders.flatMap(rootCasOf).map(({ fingerprint }) => fingerprint)).size;

const sharesRoot = (one: HasMsp, other: HasMsp, part: 'rawSubject' | 'rawPublicKey'): boolean =>
  rootCasOf(one).some((a) => rootCasOf(other).some((b) => sameBytes(a[part], b[part])));

/** Whether both have the same root CA. The key identifies a CA, because it stays when the CA's certificate is renewed. */
export const sharesRootKey = (one: HasMsp, other: HasMsp): boolean => sharesRoot(one, other, 'rawPublicKey');

/** Whether both have a root CA with the same subject. A CA that is generated again keeps its subject, and gets another key. */
export const sharesRootName = (one: HasMsp, other: HasMsp): boolean => sharesRoot(one, other, 'rawSubject');
