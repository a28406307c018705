import { z } from 'zod';

/** Kinds of participants. `client` includes applications and the `peer` command. */
export const PARTICIPANT_KINDS = ['client', 'peer', 'orderer', 'chaincode'] as const;
export type ParticipantKind = (typeof PARTICIPANT_KINDS)[number];

/** A client with an anonymous credential (Idemix), described by its disclosed attributes. Many clients may share them. */
export const AnonymousMember = z.object({
  msp: z.string(),
  /** `member`, `admin`, `client` or `peer`. */
  role: z.string(),
  /** Organisational unit; may be empty. */
  unit: z.string(),
});
export type AnonymousMember = z.infer<typeof AnonymousMember>;

/**
 * A participant as described by one record. FTL's own nodes write the whole identity. A line in a Go node's log often contains only an
 * address, a gossip PKI-ID or a TLS common name. `Network.resolve` completes it from other records.
 */
export const PartialIdentity = z.looseObject({
  /** MSP ID + '/' + common name of the enrolment certificate, e.g. `Org1MSP/peer0.org1.example.com`. Never an address. */
  id: z.string().optional(),
  kind: z.enum(PARTICIPANT_KINDS).optional(),
  msp: z.string().optional(),
  /** Common name of a certificate (enrolment or TLS), or a node's own name (`peer.id`), without the MSP. */
  name: z.string().optional(),
  /** `host:port`. May change when a container is recreated. */
  address: z.string().optional(),
  /** SHA-256 of the enrolment certificate (DER), lower-case hex. */
  fingerprint: z.string().optional(),
  /** Gossip PKI-ID: SHA-256(MSP ID, certificate in the serialised identity), lower-case hex. */
  pki_id: z.string().optional(),
  /** Channel and consenter ID, e.g. `mychannel/3`. Orderers often name each other only by this ID. */
  seat: z.string().optional(),
  /** For an endorser whose certificate is not a peer's: its node OU, which is `admin`, `client` or `orderer`. */
  role: z.string().optional(),
  /** The attributes that an Idemix identity discloses. Such an identity has no `id` or `name`. */
  idemix_role: z.string().optional(),
  idemix_unit: z.string().optional(),
});
export type PartialIdentity = z.infer<typeof PartialIdentity>;

/** A participant of a trace. */
export const Identity = z.object({
  id: z.string(),
  kind: z.enum(PARTICIPANT_KINDS),
  msp: z.string().nullable(),
  address: z.string().optional(),
  fingerprint: z.string().optional(),
});
export type Identity = z.infer<typeof Identity>;

/** The canonical participant ID. */
export function identityId(msp: string, commonName: string): string {
  return `${msp}/${commonName}`;
}

/** A placeholder for a node whose only known name may be shared with other nodes. The fingerprint distinguishes several of them. */
export const unknownName = (kind: ParticipantKind, fingerprint?: string): string =>
  `unknown ${kind} ${fingerprint?.slice(0, 8) ?? ''}`.trimEnd();

export const isUnknownNode = (id: string): boolean => /(?:^|\/)unknown (?:peer|orderer)(?: [\da-f]{8})?$/.test(id);

/** Undefined unless the participant has an anonymous credential. */
export function anonymousMember(identity: PartialIdentity | undefined): AnonymousMember | undefined {
  return identity?.msp === undefined || identity.idemix_role === undefined
    ? undefined
    : { msp: identity.msp, role: identity.idemix_role, unit: identity.idemix_unit ?? '' };
}
