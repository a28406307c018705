import { hex, sameBytes } from '#base/bytes.ts';
import { hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { G1, type G1Point, G2, isPairingEqual } from './curve.ts';
import { g1Bytes, g2Bytes, hashToScalar, isChallenge, reasonOf } from './encoding.ts';
import { type IssuerKey, readIssuerKey } from './issuerKey.ts';
import { CREDENTIAL, NO_REVOCATION, REVOCATION_INFORMATION, type SIGNER_CONFIG } from './messages.ts';
import { timesInG2 } from './multiplication.ts';
import { bytesOf, CURVE_ID, GROUP_ORDER, NUMBER_BYTES } from './parameters.ts';
import { ROLE_ATTRIBUTE } from './roles.ts';
import { decode, type Message } from './schemaMessage.ts';

const ATTRIBUTES = ['OU', 'Role', 'EnrollmentID', 'RevocationHandle'];

type SignerConfig = Message<typeof SIGNER_CONFIG>;

/** Why Go would not set up an MSP with this issuer key and signer; null if it would. */
export function setupProblem(issuerKey: Uint8Array, signer: SignerConfig | null, rules: RuleSet): string | null {
  let key: IssuerKey | undefined;
  const problem = reasonOf(() => {
    key = readIssuerKey(issuerKey, rules);
    return keyProblem(key) ?? (signer === null ? null : signerProblem(key, signer));
  });
  // An unreadable key may be a valid one of another curve or of the BBS+ scheme, because a configuration need not name either.
  return key === undefined
    ? `${problem}. FTL verifies Idemix only on the curve ${CURVE_ID}, and not with BBS+ (Aries)`
    : problem;
}

/** The key proves that its issuer knows the one secret behind `w` and `barG2`. */
function keyProblem({ message, hSk, hRand, hAttrs, w, encoding, rules }: IssuerKey): string | null {
  const what = 'issuer public key';
  const { attributeNames: names } = message;
  const isNamed = names.length === ATTRIBUTES.length && ATTRIBUTES.every((name, at) => names[at] === name);
  if (!isNamed || hAttrs.length < ATTRIBUTES.length) {
    return `the issuer public key must have the attributes ${ATTRIBUTES.join(', ')}`;
  }
  if (hasChecksOf(rules, '3.1.6')) {
    const bases = [hSk, hRand, ...hAttrs].map((base) => hex(g1Bytes(base)));
    if (hAttrs.length > ATTRIBUTES.length || new Set(bases).size < bases.length) {
      return 'the issuer public key must have one base for each attribute, and no base twice';
    }
  }
  const [barG1, barG2] = [encoding.g1(message.barG1, what), encoding.g1(message.barG2, what)];
  const s = encoding.scalar(message.proofS, what);
  const minusC = (GROUP_ORDER - encoding.scalar(message.proofC, what)) % GROUP_ORDER;
  const challenge = hashToScalar(
    g2Bytes(encoding.commitmentInG2(G2.BASE, s, w, minusC)),
    g1Bytes(encoding.commitment((by) => by.times(barG1, s).add(by.times(barG2, minusC)))),
    g2Bytes(G2.BASE),
    g1Bytes(barG1),
    g2Bytes(w),
    g1Bytes(barG2),
  );
  return !barG1.is0() && isChallenge(message.proofC, challenge)
    ? null
    : 'the proof in the issuer public key is invalid';
}

/** `configtxgen` copies a member's credential into the configuration if the MSP's folder has one. Go's nodes then check it. */
function signerProblem(key: IssuerKey, signer: SignerConfig): string | null {
  const what = "the signer's credential";
  const { encoding, rules } = key;
  const credential = decode(CREDENTIAL, signer.credential, what, rules);
  const { attrs } = credential;
  const stated = [
    hashToScalar(Buffer.from(signer.unit)),
    BigInt((signer.role & ROLE_ATTRIBUTE.admin) === 0 ? ROLE_ATTRIBUTE.member : ROLE_ATTRIBUTE.admin),
    hashToScalar(Buffer.from(signer.enrollmentId)),
  ];
  if (
    attrs.length < ATTRIBUTES.length ||
    attrs.length > key.hAttrs.length ||
    stated.some((value, at) => !sameBytes(bytesOf(value), attrs[at] as Uint8Array))
  ) {
    return `${what} does not have the signer's attributes`;
  }
  if (decode(REVOCATION_INFORMATION, signer.revocationInformation, what).algorithm !== NO_REVOCATION) {
    return `${what} has an unknown revocation algorithm`;
  }
  const bases = [key.hSk, key.hRand, ...key.hAttrs];
  const signed = [signer.secretKey, credential.s, ...attrs].reduce(
    (sum, scalar, at) => sum.add((bases[at] as G1Point).multiplyUnsafe(encoding.scalar(scalar, what) % GROUP_ORDER)),
    G1.BASE,
  );
  const isValid =
    signer.secretKey.length === NUMBER_BYTES &&
    signed.equals(encoding.g1(credential.b, what)) &&
    isPairingEqual(
      encoding.g1(credential.a, what),
      timesInG2(G2.BASE, encoding.scalar(credential.e, what)).add(key.w),
      signed,
    );
  return isValid ? null : `${what} is invalid`;
}
