import { z } from 'zod';
import { compareText } from '#base/compareText.ts';
import type { Frozen } from '#base/frozen.ts';
import { identityId } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import { CERTIFICATE_ROLES, type SeenCertificate } from '../record/recordedNetwork.ts';
import type { Network } from './network.ts';
import { isRevokedBy, type Revocation } from './revocations.ts';

/** A certificate that blocks contain, or that a node presented to `--probe`. */
export const Certificate = z.object({
  /** SHA-256 of the DER, lower-case hex. */
  fingerprint: z.string(),
  msp: z.string(),
  name: z.string().nullable(),
  identity: z
    .string()
    .nullable()
    .describe('ID of the participant that signs with it; null for CAs and TLS certificates'),
  role: z.enum(CERTIFICATE_ROLES),
  use: z.enum(['identity', 'tls']),
  subject: z.string(),
  issuer: z.string(),
  serial: z.string(),
  organizationalUnits: z.array(z.string()),
  notBefore: z.string(),
  notAfter: z.string(),
  key: z.string().nullable(),
  seenAt: z.string().describe('Time of the first block that is known to contain it'),
  newer: z
    .string()
    .nullable()
    .describe('Fingerprint of a newer certificate for the same subject and use that a later block contains'),
  lastUsedAt: z.string().nullable().describe('Start of the last transaction in which the participant took part'),
  issued: z.int().describe('Number of known certificates that this CA issued'),
  presentedBy: z.string().describe('If no block contains it: the node that presented it to `--probe`').optional(),
  revoked: z
    .object({ channel: z.string(), block: z.int(), at: z.string() })
    .describe('The first collected configuration block whose revocation list contains it. Absent if none is known')
    .optional(),
});
export type Certificate = Frozen<z.infer<typeof Certificate>>;

/** Returns the certificates in records of the point `certificate.seen`, the first to expire first. */
export function certificatesOf(
  records: readonly StoredRecord[],
  lastUsed: ReadonlyMap<string, string>,
  network: Network,
): readonly Certificate[] {
  const byCertificate = new Map<string, SeenAt>();
  const presented = new Map<string | undefined, SeenAt>();
  for (const { record } of records.toSorted((a, b) => compareText(a.record['@timestamp'], b.record['@timestamp']))) {
    const { certificate, sender } = record.ftl;
    if (certificate !== undefined) {
      const seen = { certificate, at: record['@timestamp'], by: sender && network.resolve(sender).id };
      presented.set(seen.by, seen);
      const key = `${certificate.fingerprint} ${certificate.msp} ${certificate.use}`;
      const known = byCertificate.get(key);
      byCertificate.set(key, known === undefined ? seen : better(known, seen));
    }
  }
  const all = [...byCertificate.values()];
  const owners = new Map(all.map(({ certificate }) => [certificate, ownerOf(certificate, network)]));
  const holderOf = (one: SeenCertificate) => [one.msp, one.use, one.role, one.subject, owners.get(one)].join('\0');
  const holders = Map.groupBy(all, ({ certificate }) => holderOf(certificate));
  const issued = new Map<string, number>();
  for (const { certificate } of all) {
    if (certificate.issuer !== certificate.subject) {
      const issuer = authorityOf(certificate, certificate.issuer);
      issued.set(issuer, (issued.get(issuer) ?? 0) + 1);
    }
  }
  const bySerial = Map.groupBy(network.revocations(), ({ serial }) => serial);
  return all
    .map(({ certificate, at, by }): Certificate => {
      const { fingerprint, msp, name, role, use, subject, issuer, serial, units, key } = certificate;
      const identity = use === 'identity' ? owners.get(certificate)! : null;
      const later = (holders.get(holderOf(certificate)) ?? [])
        .filter((other) => !other.by && other.certificate.not_before > certificate.not_before && other.at > at)
        .toSorted((a, b) => compareText(b.certificate.not_before, a.certificate.not_before))[0];
      // Whatever a node presents now replaces what it presented before, even if it is older.
      const newer = (by === undefined ? later : presented.get(by))?.certificate.fingerprint ?? fingerprint;
      const described = {
        fingerprint,
        msp,
        name: name ?? null,
        identity,
        role,
        use,
        subject,
        issuer,
        serial,
        organizationalUnits: units ?? [],
        notBefore: certificate.not_before,
        notAfter: certificate.not_after,
        key: key ?? null,
        seenAt: at,
        newer: newer === fingerprint ? null : newer,
        lastUsedAt: identity === null ? null : (lastUsed.get(identity) ?? null),
        issued: role === 'ca' ? (issued.get(authorityOf(certificate, subject)) ?? 0) : 0,
      };
      return by === undefined ? described : Object.assign(described, { presentedBy: by });
    })
    .map((certificate) => withRevocation(certificate, bySerial.get(certificate.serial) ?? []))
    .toSorted(
      (a, b) =>
        compareText(a.notAfter, b.notAfter) ||
        compareText(a.msp, b.msp) ||
        compareText(a.name ?? '', b.name ?? '') ||
        compareText(a.fingerprint, b.fingerprint),
    );
}

/**
 * The certificates that no newer certificate has replaced. If nodes share a name, blocks do not show which replaces which. Expired
 * certificates then count as replaced once an equal number has been issued since they were seen.
 */
export function currentCertificates(certificates: readonly Certificate[], now: number): Certificate[] {
  const latest = certificates.filter(({ newer }) => newer === null);
  const namesakes = Map.groupBy(latest, ({ msp, use, role, subject }) => JSON.stringify([msp, use, role, subject]));
  return [...namesakes.values()].flatMap((own) => {
    const expired = own.filter(({ notAfter }) => Date.parse(notAfter) < now);
    const valid = own.filter((one) => !expired.includes(one));
    const later = valid.filter(({ notBefore }) => expired.every(({ seenAt }) => notBefore > seenAt));
    return later.length >= expired.length ? valid : own;
  });
}

/** Marks the certificate with the first of the revocations that is still in force, in place of any earlier mark. */
export function withRevocation(certificate: Certificate, revocations: readonly Revocation[]): Certificate {
  const { revoked: _revoked, ...unmarked } = certificate;
  const found = revocations.find((one) => one.lifted === null && isRevokedBy(certificate, one));
  return found ? { ...unmarked, revoked: { channel: found.channel, block: found.block, at: found.at } } : unmarked;
}

interface SeenAt {
  readonly certificate: SeenCertificate;
  readonly at: string;
  /** The node that presented it, unless a block contains it. */
  readonly by: string | undefined;
}

/** The roles that a certificate can get if it does not state its role, the most specific first. */
const ROLES: readonly SeenCertificate['role'][] = ['ca', 'admin', 'orderer', 'peer', 'client'];

/** Prefers the most specific role, because a peer may also have created a transaction, and the earliest time. */
function better(a: SeenAt, b: SeenAt): SeenAt {
  const [first, second] = [a, b].toSorted(
    (one, other) => ROLES.indexOf(one.certificate.role) - ROLES.indexOf(other.certificate.role),
  ) as [SeenAt, SeenAt];
  return { certificate: first.certificate, at: first.at < second.at ? first.at : second.at, by: a.by && b.by };
}

/** The ID of the participant; null for a CA. Nodes may share a name, so it does not show that one certificate replaces another. */
function ownerOf({ msp, name, role, fingerprint }: SeenCertificate, network: Network): string | null {
  if (role === 'ca' || name === undefined) {
    return null;
  }
  const id = identityId(msp, name);
  return role === 'peer' || role === 'orderer' ? network.resolve({ id, kind: role, fingerprint }).id : id;
}

const authorityOf = ({ msp, use }: SeenCertificate, name: string) => [msp, use, name].join('\0');
