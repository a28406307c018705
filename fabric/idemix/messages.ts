import type { Schema } from './schemaMessage.ts';

/** The messages of IBM/idemix. Where a message is never encoded again, fields that Go ignores and that cannot be malformed are left out. */

const ALL = Number.POSITIVE_INFINITY;

export const G1_POINT = { x: [1, 'bytes'], y: [2, 'bytes'] } as const satisfies Schema;
export const G2_POINT = {
  xa: [1, 'bytes'],
  xb: [2, 'bytes'],
  ya: [3, 'bytes'],
  yb: [4, 'bytes'],
} as const satisfies Schema;

export const ISSUER_KEY = {
  attributeNames: [1, 'text', ALL],
  hSk: [2, G1_POINT],
  hRand: [3, G1_POINT],
  hAttrs: [4, G1_POINT, ALL],
  w: [5, G2_POINT],
  barG1: [6, G1_POINT],
  barG2: [7, G1_POINT],
  proofC: [8, 'bytes'],
  proofS: [9, 'bytes'],
  hash: [10, 'bytes'],
} as const satisfies Schema;

/** An extension that Fabric's MSP decodes but does not verify. */
const ATTRIBUTE_NYM = { nym: [1, G1_POINT] } as const satisfies Schema;

/** `idemix.Signature`: the proof in an identity. */
export const CREDENTIAL_PROOF = {
  aPrime: [1, G1_POINT],
  aBar: [2, G1_POINT],
  bPrime: [3, G1_POINT],
  proofC: [4, 'bytes'],
  sSk: [5, 'bytes'],
  sE: [6, 'bytes'],
  sR2: [7, 'bytes'],
  sR3: [8, 'bytes'],
  sSPrime: [9, 'bytes'],
  // The limit is one more entry than a valid proof has.
  sAttrs: [10, 'bytes', 3],
  nonce: [11, 'bytes'],
  nym: [12, G1_POINT],
  sRNym: [13, 'bytes'],
  epochKey: [14, G2_POINT],
  epochSignature: [15, 'bytes'],
  epoch: [16, 'int64'],
  nonRevocation: [17, { algorithm: [1, 'int32'] }],
  eidNym: [18, ATTRIBUTE_NYM],
  rhNym: [19, ATTRIBUTE_NYM],
} as const satisfies Schema;

export const NYM_SIGNATURE = {
  proofC: [1, 'bytes'],
  sSk: [2, 'bytes'],
  sRNym: [3, 'bytes'],
  nonce: [4, 'bytes'],
} as const satisfies Schema;

export const CREDENTIAL = {
  a: [1, G1_POINT],
  b: [2, G1_POINT],
  e: [3, 'bytes'],
  s: [4, 'bytes'],
  attrs: [5, 'bytes', ALL],
} as const satisfies Schema;

/** Without its signature, this is what the revocation authority signs. */
export const REVOCATION_INFORMATION = {
  epoch: [1, 'int64'],
  epochKey: [2, G2_POINT],
  algorithm: [4, 'int32'],
} as const satisfies Schema;

/** The only revocation algorithm that Go has. */
export const NO_REVOCATION = 0;

export const SIGNER_CONFIG = {
  credential: [1, 'bytes'],
  secretKey: [2, 'bytes'],
  unit: [3, 'text'],
  role: [4, 'int32'],
  enrollmentId: [5, 'text'],
  revocationInformation: [6, 'bytes'],
  revocationHandle: [7, 'text'],
} as const satisfies Schema;

export const MSP_CONFIG = {
  name: [1, 'text'],
  issuerKey: [2, 'bytes'],
  signer: [3, SIGNER_CONFIG],
  revocationKey: [4, 'bytes'],
  epoch: [5, 'int64'],
  curveId: [6, 'text'],
} as const satisfies Schema;

/** Fields that Fabric knows from 3.1.6 on. It does not use them, but they must be text. */
export const NEWER_CONFIG_FIELDS = {
  signer: [3, { curveId: [8, 'text'], schema: [9, 'text'] }],
  schema: [7, 'text'],
} as const satisfies Schema;
export const NEWER_IDENTITY_FIELDS = { schema: [6, 'text'] } as const satisfies Schema;

export const ROLE = { mspId: [1, 'text'], role: [2, 'int32'] } as const satisfies Schema;
export const UNIT = { mspId: [1, 'text'], name: [2, 'text'], certifiers: [3, 'bytes'] } as const satisfies Schema;
