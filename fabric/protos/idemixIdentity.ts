import { msp } from '@hyperledger/fabric-protos';
import { decodeMessage } from './decodeMessage.ts';
import { ProtoError } from './protoError.ts';

/** What an Idemix identity discloses. Its pseudonym is left out, because it tells nothing about the holder. */
export interface DisclosedAttributes {
  readonly role: 'member' | 'admin' | 'client' | 'peer';
  readonly unit: string;
}

/** By `MSPRoleType`. Before Fabric 3.1.6, the proof treats any other value as a member. */
const ROLES = ['member', 'admin', 'client', 'peer'] as const;

/** Does not check the proof. @throws ProtoError */
export function readIdemixIdentity(idBytes: Uint8Array): {
  readonly message: msp.SerializedIdemixIdentity;
  readonly disclosed: DisclosedAttributes;
} {
  const message = decodeMessage(msp.SerializedIdemixIdentity, idBytes, 'msp.SerializedIdemixIdentity');
  const role = decodeMessage(msp.MSPRole, message.getRole_asU8(), 'common.MSPRole').getRole();
  const unit = decodeMessage(msp.OrganizationUnit, message.getOu_asU8(), 'common.OrganizationUnit');
  return { message, disclosed: { role: ROLES[role as 0] ?? 'member', unit: unit.getOrganizationalUnitIdentifier() } };
}

/** Null for bytes that do not have the form of an `msp.SerializedIdemixIdentity`. */
export function disclosedAttributes(idBytes: Uint8Array): DisclosedAttributes | null {
  try {
    const { message, disclosed } = readIdemixIdentity(idBytes);
    return message.getNymX_asU8().length === 0 || message.getProof_asU8().length === 0 ? null : disclosed;
  } catch (error) {
    if (error instanceof ProtoError) {
      return null;
    }
    throw error;
  }
}
