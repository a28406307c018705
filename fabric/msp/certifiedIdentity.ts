import type { KeyObject } from 'node:crypto';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import type { SignatureDigest } from '../crypto/hash.ts';
import type { MspError } from './mspError.ts';
import type { MspIdentity } from './mspIdentity.ts';
import type { MspVersion } from './mspVersion.ts';
import type { CertifiedUnit, OrganizationalUnits } from './organizationalUnits.ts';

/** An identity with an X.509 certificate, as its MSP and principals use it. */
export interface CertifiedIdentity extends MspIdentity {
  readonly msp: CertificateMsp;
  readonly certificate: Certificate;
  /** Common name of the certificate; null if the subject has none. */
  readonly commonName: string | null;
  /** DER, with the signature in low-S form. */
  readonly der: Uint8Array;
  readonly publicKey: KeyObject;
  /** The holder's ID in gossip, lower-case hex. */
  readonly pkiId: string;
  readonly expiresAt: Date;
  /** Organisational units with the certificate's chain; empty if there is no chain. */
  readonly units: readonly CertifiedUnit[];
}

/** The parts of an MSP that its members' identities need. */
export interface CertificateMsp {
  readonly mspId: string;
  readonly version: MspVersion;
  readonly rules: RuleSet;
  /** Null if the MSP names an unknown hash family. ECDSA signatures of its members are then invalid. */
  readonly signatureDigest: SignatureDigest | null;
  readonly identifierDigest: string;
  readonly units: OrganizationalUnits;
  certifiedUnits(certificate: Certificate): readonly CertifiedUnit[];
  isConfiguredAdmin(identity: CertifiedIdentity): boolean;
  /** Why an identity is not a valid member; null if it is one. */
  invalidReason(identity: CertifiedIdentity): MspError | null;
  /** @throws MspError */
  deserializeIdentity(bytes: Uint8Array): CertifiedIdentity;
}
