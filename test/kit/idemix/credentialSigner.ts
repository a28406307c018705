import { randomBytes } from 'node:crypto';
import type { Signer } from '#fabric/crypto/sign.ts';
import { G1, type G1Point } from '#fabric/idemix/curve.ts';
import { CANONICAL, g1Bytes, hashToScalar } from '#fabric/idemix/encoding.ts';
import { readIssuerKey } from '#fabric/idemix/issuerKey.ts';
import { CREDENTIAL, SIGNER_CONFIG } from '#fabric/idemix/messages.ts';
import { bytesOf, numberOf } from '#fabric/idemix/parameters.ts';
import { decode } from '#fabric/idemix/schemaMessage.ts';
import { bytesField, numberField, wireFields } from '#fabric/protos/wireFields.ts';
import { field, join, varint, withValue } from './changes.ts';
import { MATERIAL, type RecordedMember, serialized } from './material.ts';

/** The holder's side of Idemix (eprint 2016/663, section 4.5), for the credentials that `idemixgen` issued. */

const { Fn } = G1;
const key = readIssuerKey(MATERIAL.issuerKey);
const { hSk, hRand } = key;
const [, , hId, hHandle] = key.hAttrs as readonly [G1Point, G1Point, G1Point, G1Point];

const randomScalar = (): bigint => hashToScalar(randomBytes(32));
const coordinates = (point: G1Point) => [g1Bytes(point).subarray(1, 33), g1Bytes(point).subarray(33)] as const;
const pointField = (number: number, point: G1Point) => {
  const [x, y] = coordinates(point);
  return field(number, join(field(1, x), field(2, y)));
};
const sum = (...terms: readonly (readonly [G1Point, bigint])[]): G1Point =>
  terms.reduce((all, [point, scalar]) => all.add(point.multiplyUnsafe(scalar)), G1.ZERO);

/** The fields of a Schnorr proof, once its commitments are known. */
function challenged(points: readonly G1Point[], data: Uint8Array) {
  const nonce = bytesOf(randomScalar());
  const digest = hashToScalar(Buffer.from('sign'), ...points.map(g1Bytes), key.hash, data);
  const challenge = hashToScalar(bytesOf(digest), nonce);
  const answer = (blinding: bigint, secret: bigint) => bytesOf(Fn.add(blinding, Fn.mul(challenge, secret)));
  return { challenge: bytesOf(challenge), nonce, answer };
}

/** A pseudonym with its secrets. */
class Pseudonym {
  readonly secret: bigint;
  readonly blinding = randomScalar();
  readonly point: G1Point;

  constructor(secret: bigint) {
    this.secret = secret;
    this.point = sum([hSk, secret], [hRand, this.blinding]);
  }

  sign(message: Uint8Array): Uint8Array {
    const [rSk, rNym] = [randomScalar(), randomScalar()];
    const { challenge, nonce, answer } = challenged([sum([hSk, rSk], [hRand, rNym]), this.point], message);
    return join(
      field(1, challenge),
      field(2, answer(rSk, this.secret)),
      field(3, answer(rNym, this.blinding)),
      field(4, nonce),
    );
  }

  /** Signs with this pseudonym in place of the one in an identity. */
  in(idBytes: Uint8Array): AnonymousSigner {
    const [x, y] = coordinates(this.point);
    const own = withValue(
      withValue(idBytes, '1', () => x),
      '2',
      () => y,
    );
    const signer = signerOf(serialized(own), async (message) => this.sign(message));
    return Object.assign(signer, { idBytes: own, presenting: (other: Uint8Array) => this.in(other) });
  }
}

export interface AnonymousSigner extends Signer {
  readonly idBytes: Uint8Array;
  /** The same pseudonym with the role, unit and proof of another identity. */
  presenting(idBytes: Uint8Array): AnonymousSigner;
}

/**
 * Proves a credential under a new pseudonym.
 * @param revocation a serialised `CredentialRevocationInformation`; by default, the one that came with the credential
 */
export function credentialSigner(holder: RecordedMember = MATERIAL.member, revocation?: Uint8Array): AnonymousSigner {
  const what = 'signer';
  const config = decode(SIGNER_CONFIG, holder.signerConfig, what);
  const credential = decode(CREDENTIAL, config.credential, what);
  const [a, b] = [CANONICAL.g1(credential.a, what), CANONICAL.g1(credential.b, what)];
  const [e, s] = [numberOf(credential.e), numberOf(credential.s)];
  const [, , id = 0n, handle = 0n] = credential.attrs.map(numberOf);
  const nym = new Pseudonym(numberOf(config.secretKey));

  const [r1, r2] = [randomScalar(), randomScalar()];
  const r3 = Fn.inv(r1);
  const [aPrime, blinded] = [a.multiplyUnsafe(r1), b.multiplyUnsafe(r1)];
  const aBar = blinded.subtract(aPrime.multiplyUnsafe(e));
  const bPrime = blinded.subtract(hRand.multiplyUnsafe(r2));
  const [rSk = 0n, rE = 0n, rR2 = 0n, rR3 = 0n, rS = 0n, rNym = 0n, rId = 0n, rHandle = 0n] = Array.from(
    { length: 8 },
    randomScalar,
  );
  const commitments = [
    sum([aPrime, rE], [hRand, rR2]),
    sum([hRand, rS], [bPrime, rR3], [hSk, rSk], [hId, rId], [hHandle, rHandle]),
    sum([hSk, rSk], [hRand, rNym]),
  ];
  const { challenge, nonce, answer } = challenged(
    [...commitments, aPrime, aBar, bPrime, nym.point],
    Uint8Array.of(1, 1, 0, 0),
  );
  const epoch = wireFields(revocation ?? config.revocationInformation, what);
  const proof = join(
    pointField(1, aPrime),
    pointField(2, aBar),
    pointField(3, bPrime),
    field(4, challenge),
    field(5, answer(rSk, nym.secret)),
    field(6, answer(rE, Fn.neg(e))),
    field(7, answer(rR2, r2)),
    field(8, answer(rR3, Fn.neg(r3))),
    field(9, answer(rS, Fn.sub(s, Fn.mul(r2, r3)))),
    field(10, answer(rId, id)),
    field(10, answer(rHandle, handle)),
    field(11, nonce),
    pointField(12, nym.point),
    field(13, answer(rNym, nym.blinding)),
    field(14, bytesField(epoch, 2)),
    field(15, bytesField(epoch, 3)),
    varint(16, BigInt(numberField(epoch, 1))),
    field(17, ''),
  );
  return nym.in(withValue(holder.idBytes, '5', () => proof));
}

/** Somebody without a credential, who has seen this identity and signs under a pseudonym of their own. */
export function impostorOf(idBytes: Uint8Array): AnonymousSigner {
  return new Pseudonym(randomScalar()).in(idBytes);
}

/** Clients need only these two members of a signer. */
export function signerOf(identity: Uint8Array, sign: (message: Uint8Array) => Promise<Uint8Array>): Signer {
  return { identity, sign } as Signer;
}
