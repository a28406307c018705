import { msp } from '@hyperledger/fabric-protos';
import { cacheKey } from '#base/cacheKey.ts';
import { memoised } from '#base/memoised.ts';
import { isOwnLimit, ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { hasChecksOf } from '#fabric/validation/ruleSets.ts';
import type { CertifiedIdentity } from './certifiedIdentity.ts';
import { MspError } from './mspError.ts';
import { isAtLeast, type MspVersion } from './mspVersion.ts';
import type { NodeKind } from './organizationalUnits.ts';

const Kind = msp.MSPPrincipal.Classification;
const Role = msp.MSPRole.MSPRoleType;
const Anonymity = msp.MSPIdentityAnonymity.MSPIdentityAnonymityType;

/** Nobody satisfies a combined principal with more levels, or with more parts on all levels together. */
export interface CombinedLimits {
  readonly levels: number;
  readonly parts: number;
}

/** Fabric's limits for certificates, since 3.1.6. */
const CERTIFIED_LIMITS: CombinedLimits = { levels: 8, parts: 1_024 };
/** How far FTL follows a principal where Fabric has no limits, as in releases before 3.1.6. */
const OWN_LIMITS: CombinedLimits = { levels: 256, parts: 10_000 };

/** A key that equal principals share. It is computed once, because a policy may name a large principal a million times. */
export const principalKey = memoised(
  (principal: msp.MSPPrincipal): string =>
    `${principal.getPrincipalClassification()}:${cacheKey(principal.getPrincipal_asU8())}`,
);

/**
 * Why an identity does not satisfy a principal, by the rules of its MSP's version; null if it does.
 * @throws ProtoError beyond FTL's own limits
 */
export function denialReason(identity: CertifiedIdentity, principal: msp.MSPPrincipal): string | null {
  const limits = hasChecksOf(identity.msp.rules, '3.1.6') ? CERTIFIED_LIMITS : null;
  return firstDenial(identity.msp, principal, (part) => partDenialReason(identity, part), limits);
}

interface Owner {
  readonly mspId: string;
  readonly version: MspVersion;
}

/**
 * Checks each part of a combined principal, or any other principal directly. A principal that cannot be decoded is not satisfied.
 * @param limits null if Fabric has none
 * @throws ProtoError beyond FTL's own limits
 */
export function firstDenial(
  owner: Owner,
  principal: msp.MSPPrincipal,
  reasonOf: (part: msp.MSPPrincipal) => string | null,
  limits: CombinedLimits | null = null,
): string | null {
  try {
    for (const part of flatten(owner, principal, limits)) {
      const reason = reasonOf(part);
      if (reason !== null) {
        return reason;
      }
    }
    return null;
  } catch (error) {
    if (error instanceof MspError || (error instanceof ProtoError && !isOwnLimit(error))) {
      return error.message;
    }
    throw error;
  }
}

/** The parts of a combined principal, in order; any other principal itself. */
function flatten(
  owner: Owner,
  principal: msp.MSPPrincipal,
  limits: CombinedLimits | null,
): readonly msp.MSPPrincipal[] {
  const parts: msp.MSPPrincipal[] = [];
  const requireWithin = (limit: keyof CombinedLimits, count: number): void => {
    const most = (limits ?? OWN_LIMITS)[limit];
    if (count > most) {
      const detail = `the combined principal has more than ${most} ${limit}`;
      throw limits === null
        ? new ProtoError('too_large', 'common.CombinedPrincipal', detail)
        : new MspError('malformed', owner.mspId, detail);
    }
  };
  const collect = (one: msp.MSPPrincipal, depth: number): void => {
    if (one.getPrincipalClassification() !== Kind.COMBINED) {
      requireWithin('parts', parts.push(one));
      return;
    }
    if (!isAtLeast(owner.version, '1.3')) {
      throw new MspError('malformed', owner.mspId, 'combined principals need channel capability V1_3');
    }
    requireWithin('levels', depth + 1);
    const list = decodeMessage(
      msp.CombinedPrincipal,
      one.getPrincipal_asU8(),
      'common.CombinedPrincipal',
    ).getPrincipalsList();
    if (list.length === 0) {
      throw new MspError('malformed', owner.mspId, 'the combined principal is empty');
    }
    for (const part of list) {
      collect(part, depth + 1);
    }
  };
  collect(principal, 0);
  return parts;
}

function partDenialReason(identity: CertifiedIdentity, principal: msp.MSPPrincipal): string | null {
  const bytes = principal.getPrincipal_asU8();
  const kind: number = principal.getPrincipalClassification();
  switch (kind) {
    case Kind.ROLE:
      return roleDenialReason(identity, decodeMessage(msp.MSPRole, bytes, 'common.MSPRole'));
    case Kind.ORGANIZATION_UNIT:
      return unitDenialReason(identity, decodeMessage(msp.OrganizationUnit, bytes, 'common.OrganizationUnit'));
    case Kind.IDENTITY:
      return identityDenialReason(identity, bytes);
    case Kind.ANONYMITY:
      return anonymityDenialReason(identity, bytes);
    default:
      return `unknown principal type ${kind}`;
  }
}

function roleDenialReason(identity: CertifiedIdentity, principal: msp.MSPRole): string | null {
  const owner = identity.msp;
  if (principal.getMspIdentifier() !== owner.mspId) {
    return otherMsp(identity, principal.getMspIdentifier());
  }
  const role: number = principal.getRole();
  // From 1.4.3 on, organisational units identify administrators and orderers, if they are enforced.
  const byUnit = isAtLeast(owner.version, '1.4.3') && owner.units.enforced;
  switch (role) {
    case Role.MEMBER:
      identity.validate();
      return null;
    case Role.ADMIN:
      if (owner.isConfiguredAdmin(identity)) {
        return null;
      }
      return byUnit ? nodeDenialReason(identity, 'admin') : 'This identity is not an admin';
    case Role.CLIENT:
      return nodeDenialReason(identity, 'client');
    case Role.PEER:
      return nodeDenialReason(identity, 'peer');
    case Role.ORDERER:
      return byUnit
        ? nodeDenialReason(identity, 'orderer')
        : 'the orderer role needs NodeOUs and channel capability V1_4_3';
    default:
      return `unknown role ${role}`;
  }
}

function nodeDenialReason(identity: CertifiedIdentity, kind: NodeKind): string | null {
  identity.validate();
  const reason = identity.msp.units.lacks(kind, identity.units);
  const what = kind === 'admin' ? 'an admin' : `a [${kind.toUpperCase()}]`;
  return reason === null ? null : `The identity is not ${what} under this MSP [${identity.mspId}]: ${reason}`;
}

function unitDenialReason(identity: CertifiedIdentity, principal: msp.OrganizationUnit): string | null {
  if (principal.getMspIdentifier() !== identity.mspId) {
    return otherMsp(identity, principal.getMspIdentifier());
  }
  identity.validate();
  const wanted = principal.getOrganizationalUnitIdentifier();
  const chain = Buffer.from(principal.getCertifiersIdentifier_asU8()).toString('hex');
  return identity.units.some((unit) => unit.name === wanted && unit.chain === chain)
    ? null
    : `the certificate does not have the OU "${wanted}", or another CA issued it`;
}

function identityDenialReason(identity: CertifiedIdentity, bytes: Uint8Array): string | null {
  const wanted = identity.msp.deserializeIdentity(bytes);
  if (!wanted.certificate.equals(identity.certificate)) {
    return 'a different identity';
  }
  wanted.validate();
  return null;
}

function anonymityDenialReason(identity: CertifiedIdentity, bytes: Uint8Array): string | null {
  if (!isAtLeast(identity.msp.version, '1.3')) {
    return 'anonymity principals need channel capability V1_3';
  }
  const type: number = decodeMessage(msp.MSPIdentityAnonymity, bytes, 'common.MSPIdentityAnonymity').getAnonymityType();
  if (type === Anonymity.NOMINAL) {
    return null;
  }
  return type === Anonymity.ANONYMOUS
    ? 'the principal requires an anonymous identity, but X.509 certificates are not anonymous'
    : `unknown anonymity type ${type}`;
}

/** Null if the identity belongs to the wanted MSP. */
export function otherMsp({ mspId }: { readonly mspId: string }, wanted: string): string | null {
  return mspId === wanted ? null : `a member of MSP ${mspId}, not of ${wanted}`;
}
