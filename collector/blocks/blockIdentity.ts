import { getOrMake } from '#base/getOrMake.ts';
import { type Dialect, pkiIdIn } from '#fabric/protos/blockDialect.ts';
import type { CertificateView, IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { identityId, type ParticipantKind, type PartialIdentity } from '#trace/record/identity.ts';
import { printable } from './printable.ts';

const MAX_UNIT = 256;

const known = new WeakMap<IdentityView, Map<string, PartialIdentity>>();
const views = new WeakMap<PartialIdentity, IdentityView>();

/**
 * Converts an identity in a block to a participant without an address. An Idemix identity has only its MSP and its disclosed attributes, so
 * that its pseudonym never counts as a client. The same view returns the same object.
 */
export function identityOf(view: IdentityView, kind: ParticipantKind, dialect: Dialect = 'fabric'): PartialIdentity {
  const byKind = getOrMake(known, view, () => new Map());
  const key = dialect === 'fabric' ? kind : `${kind} ${dialect}`;
  let identity = byKind.get(key);
  if (identity === undefined) {
    const msp = printable(view.mspId);
    const name = view.commonName === null ? null : printable(view.commonName);
    const { anonymous } = view;
    identity = {
      ...(msp !== '' && name ? { id: identityId(msp, name) } : {}),
      kind,
      ...(msp === '' ? {} : { msp }),
      ...(name ? { name } : {}),
      ...(view.fingerprint === null ? {} : { fingerprint: view.fingerprint }),
      ...(kind === 'peer' ? { pki_id: pkiIdIn(dialect, view.mspId, view.idBytes) } : {}),
      ...(kind === 'peer' && view.role !== null && view.role !== 'peer' ? { role: view.role } : {}),
      ...(anonymous && { idemix_role: anonymous.role, idemix_unit: printable(anonymous.unit.slice(0, MAX_UNIT)) }),
    };
    byKind.set(key, identity);
    views.set(identity, view);
  }
  return identity;
}

/** Returns the identity view that `identityOf` converted to this participant. */
export function viewOf(identity: PartialIdentity): IdentityView | undefined {
  return views.get(identity);
}

/** Returns the kind of an envelope's creator: a client, unless its certificate has a node's role. */
export function creatorKind(view: IdentityView): ParticipantKind {
  return view.role === 'peer' || view.role === 'orderer' ? view.role : 'client';
}

/** Returns an orderer from the channel configuration, with its TLS name, address and organisation if known. */
export function consenterIdentity(tls: CertificateView | null, mspId: string | null, address: string): PartialIdentity {
  return {
    kind: 'orderer',
    ...(mspId === null ? {} : { msp: printable(mspId) }),
    ...(tls?.commonName ? { name: printable(tls.commonName) } : {}),
    address: printable(address),
  };
}
