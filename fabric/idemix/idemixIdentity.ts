import { hash } from 'node:crypto';
import { msp } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { AnonymousCredential, MspIdentity, SignatureOrigin } from '#fabric/msp/mspIdentity.ts';
import { isAtLeast, type MspVersion } from '#fabric/msp/mspVersion.ts';
import { type CombinedLimits, firstDenial, otherMsp } from '#fabric/msp/principal.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { type DisclosedAttributes, readIdemixIdentity } from '#fabric/protos/idemixIdentity.ts';
import { isOwnLimit, ProtoError } from '#fabric/protos/protoError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import type { RevocationAuthority } from './epochs.ts';
import { NEWER_IDENTITY_FIELDS, ROLE, UNIT } from './messages.ts';
import { bytesOf, isOnCurve, NUMBER_BYTES, numberOf } from './parameters.ts';
import { proofQueue } from './proofThreads.ts';
import { ROLE_ATTRIBUTE } from './roles.ts';
import { decode, encode } from './schemaMessage.ts';

const Kind = msp.MSPPrincipal.Classification;
const Role = msp.MSPRole.MSPRoleType;
const Anonymity = msp.MSPIdentityAnonymity.MSPIdentityAnonymityType;

/** Fabric's limits for anonymous identities, since 3.1.6. */
const COMBINED_LIMITS: CombinedLimits = { levels: 32, parts: Infinity };

/** The parts of an MSP that its members' identities need. */
export interface IdemixIssuer extends RevocationAuthority {
  readonly mspId: string;
  readonly version: MspVersion;
  readonly rules: RuleSet;
  readonly issuerKey: Uint8Array;
}

/** A pseudonym, with the proof that the issuer certified the disclosed role and unit. */
export class IdemixIdentity implements MspIdentity {
  readonly mspId: string;
  readonly idBytes: Uint8Array;
  /** The pseudonym in hex. Like Go, policies count pseudonyms, and one member can have many. */
  readonly id: string;
  readonly credential: AnonymousCredential;
  readonly #issuer: IdemixIssuer;
  readonly #message: msp.SerializedIdemixIdentity;
  readonly #disclosed: DisclosedAttributes;
  readonly #nym: Buffer;
  /** Undefined until the proof was verified. */
  #invalidReason: string | null | undefined;
  #checking: Promise<void> | null = null;

  /** @throws MspError `malformed`; ProtoError beyond FTL's own limits */
  constructor(issuer: IdemixIssuer, idBytes: Uint8Array) {
    this.#issuer = issuer;
    this.mspId = issuer.mspId;
    this.idBytes = idBytes;
    try {
      ({ message: this.#message, disclosed: this.#disclosed } = readIdemixIdentity(idBytes));
      if (hasChecksOf(issuer.rules, '3.1.6')) {
        checkForm(this.#message, idBytes);
      }
      this.#nym = pseudonymOf(this.#message);
    } catch (cause) {
      throw cause instanceof ProtoError && !isOwnLimit(cause)
        ? new MspError('malformed', this.mspId, cause.message, { cause })
        : cause;
    }
    this.id = this.#nym.toString('hex');
    this.credential = { digest: hash('sha256', idBytes, 'hex'), check: (origin = 'internal') => this.#check(origin) };
  }

  get organizationalUnits(): readonly string[] {
    return [this.#disclosed.unit];
  }

  get label(): string {
    return `${this.mspId}/anonymous ${this.#disclosed.role}`;
  }

  /** Credentials do not expire. Only a new epoch in the MSP ends them. */
  validate(): void {
    const reason = this.#invalidReason === undefined ? 'the credential has not been verified' : this.#invalidReason;
    if (reason !== null) {
      throw new MspError('untrusted', this.mspId, reason);
    }
  }

  verify(message: Uint8Array, signature: Uint8Array, origin: SignatureOrigin = 'internal'): Promise<boolean> {
    const verified = (async () => {
      const { issuerKey, rules } = this.#issuer;
      const job = { issuerKey, rules, nym: this.#nym, message, signature };
      if ((await proofQueue.verify(job, origin)) !== null) {
        return false;
      }
      await this.#check(origin);
      return true;
    })();
    // Avoid an unhandled rejection: callers start many verifications, await them in turn, and stop at the first refusal.
    verified.catch(() => {});
    return verified;
  }

  satisfies(principal: msp.MSPPrincipal): string | null {
    const reasonOf = (part: msp.MSPPrincipal) => {
      this.validate();
      return this.#denialReason(part);
    };
    return firstDenial(
      this.#issuer,
      principal,
      reasonOf,
      hasChecksOf(this.#issuer.rules, '3.1.6') ? COMBINED_LIMITS : null,
    );
  }

  /** Verifies the proof. A block never reuses the check of a client's request, which may be refused or wait behind other requests. */
  async #check(origin: SignatureOrigin): Promise<void> {
    if (this.#invalidReason !== undefined) {
      return;
    }
    if (origin === 'request') {
      return this.#checking ?? this.#verifyProof(origin);
    }
    this.#checking ??= this.#verifyProof(origin).finally(() => {
      this.#checking = null;
    });
    return this.#checking;
  }

  async #verifyProof(origin: SignatureOrigin): Promise<void> {
    const { unit, role } = this.#disclosed;
    const { issuerKey, rules, revocationKey, epoch } = this.#issuer;
    const claim = { nym: this.#nym, proof: this.#message.getProof_asU8(), unit, role: ROLE_ATTRIBUTE[role] };
    this.#invalidReason = await proofQueue.verify({ issuerKey, rules, revocationKey, epoch, ...claim }, origin);
  }

  #denialReason(principal: msp.MSPPrincipal): string | null {
    const bytes = principal.getPrincipal_asU8();
    const kind: number = principal.getPrincipalClassification();
    switch (kind) {
      case Kind.ROLE: {
        const wanted = decodeMessage(msp.MSPRole, bytes, 'common.MSPRole');
        return otherMsp(this, wanted.getMspIdentifier()) ?? this.#roleDenialReason(wanted.getRole());
      }
      case Kind.ORGANIZATION_UNIT: {
        // Unlike for a certificate, the certifiers identifier of the unit is ignored.
        const wanted = decodeMessage(msp.OrganizationUnit, bytes, 'common.OrganizationUnit');
        const unit = wanted.getOrganizationalUnitIdentifier();
        const reason = unit === this.#disclosed.unit ? null : `the credential does not have the OU "${unit}"`;
        return otherMsp(this, wanted.getMspIdentifier()) ?? reason;
      }
      case Kind.IDENTITY:
        return sameBytes(bytes, this.#serialized()) ? null : 'a different identity';
      case Kind.ANONYMITY: {
        if (!isAtLeast(this.#issuer.version, '1.3')) {
          return 'anonymity principals need channel capability V1_3';
        }
        const wanted = decodeMessage(msp.MSPIdentityAnonymity, bytes, 'common.MSPIdentityAnonymity');
        return wanted.getAnonymityType() === Anonymity.ANONYMOUS ? null : 'the identity is anonymous';
      }
      default:
        return `unknown principal type ${kind}`;
    }
  }

  #roleDenialReason(role: number): string | null {
    switch (role) {
      case Role.MEMBER:
        return null;
      case Role.ADMIN:
        return this.#disclosed.role === 'admin' ? null : 'user is not an admin';
      case Role.CLIENT:
        return isAtLeast(this.#issuer.version, '1.3') ? null : 'the client role needs channel capability V1_3';
      default:
        return 'an anonymous identity can only be a member, an admin or a client';
    }
  }

  /** The identity as Go re-encodes it, which is what a principal must equal. */
  #serialized(): Uint8Array {
    const idBytes = new WireWriter()
      .bytes(1, this.#nym.subarray(0, NUMBER_BYTES))
      .bytes(2, this.#nym.subarray(NUMBER_BYTES))
      .bytes(3, encode(UNIT, decode(UNIT, this.#message.getOu_asU8(), 'common.OrganizationUnit')))
      .bytes(4, encode(ROLE, decode(ROLE, this.#message.getRole_asU8(), 'common.MSPRole')))
      .bytes(5, this.#message.getProof_asU8());
    return new WireWriter().string(1, this.mspId).bytes(2, idBytes.finish()).finish();
  }
}

const WHAT = 'msp.SerializedIdemixIdentity';

/** The checks of an identity that came with Fabric 3.1.6. @throws ProtoError */
function checkForm(message: msp.SerializedIdemixIdentity, idBytes: Uint8Array): void {
  decode(NEWER_IDENTITY_FIELDS, idBytes, WHAT);
  const [x, y] = [message.getNymX_asU8(), message.getNymY_asU8()];
  if (x.length !== NUMBER_BYTES || y.length !== NUMBER_BYTES || !isOnCurve(numberOf(x), numberOf(y))) {
    throw new ProtoError(
      'malformed',
      WHAT,
      `the pseudonym is not a point of the curve with coordinates of ${NUMBER_BYTES} bytes`,
    );
  }
  const { role } = decode(ROLE, message.getRole_asU8(), 'common.MSPRole');
  if (role < Role.MEMBER || role > Role.PEER) {
    throw new ProtoError('malformed', WHAT, `an anonymous identity cannot have role ${role}`);
  }
}

const INFINITY = Buffer.concat([bytesOf(0n), bytesOf(1n)]);

/**
 * Returns both coordinates of the pseudonym. Up to 3.1.5, Go joins the two fields and splits them in the middle, tries again with a leading
 * 4 if one byte is missing, and reads a point off the curve as the point at infinity.
 * @throws ProtoError
 */
function pseudonymOf(message: msp.SerializedIdemixIdentity): Buffer {
  const [x, y] = [message.getNymX_asU8(), message.getNymY_asU8()];
  const missing = 2 * NUMBER_BYTES - x.length - y.length;
  if (x.length === 0 || y.length === 0 || (missing !== 0 && missing !== 1)) {
    throw new ProtoError('malformed', WHAT, 'the pseudonym is invalid');
  }
  const nym = Buffer.concat([Buffer.alloc(missing, 4), x, y]);
  return isOnCurve(numberOf(nym.subarray(0, NUMBER_BYTES)), numberOf(nym.subarray(NUMBER_BYTES))) ? nym : INFINITY;
}
