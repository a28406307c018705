import { generateKeyPairSync, sign } from 'node:crypto';
import { G2 } from '#fabric/idemix/curve.ts';
import { g2Bytes } from '#fabric/idemix/encoding.ts';
import { field, join, varint } from './changes.ts';

/** Signs epochs, as `idemixgen` and Fabric CA do. Its key is independent of the issuer's. */
export class TestRevocationAuthority {
  readonly #pair = generateKeyPairSync('ec', { namedCurve: 'P-384' });
  readonly publicKey = Buffer.from(this.#pair.publicKey.export({ type: 'spki', format: 'pem' }));

  /** A serialised `CredentialRevocationInformation`. @param point the four coordinates of the epoch's key */
  epoch(number: bigint, point = g2Bytes(G2.BASE)): Uint8Array {
    const key = [0, 1, 2, 3].map((at) => field(at + 1, point.subarray(32 * at, 32 * at + 32)));
    const signed = join(number === 0n ? [] : varint(1, number), field(2, join(...key)));
    return join(signed, field(3, sign('sha256', signed, this.#pair.privateKey)));
  }
}
