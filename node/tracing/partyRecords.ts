import type { IdentityView } from '#node/protos/serializedIdentity.ts';
import { identityId, type PartialIdentity } from '#trace/identity.ts';
import type { Party } from './party.ts';

const MAX_CHAINCODES = 256;

/** Parties as records name them. The same party gives the same object, whose JSON `RecordLines` caches. */
export class PartyRecords {
  readonly #identities = new WeakMap<IdentityView, PartialIdentity>();
  /** The last party of each identity, because most callers keep their address. */
  readonly #parties = new WeakMap<IdentityView, { readonly like: Party; readonly party: PartialIdentity }>();
  readonly #chaincodes = new Map<string, PartialIdentity>();

  of(like: Party): PartialIdentity {
    const { identity, kind, address, name, seat } = like;
    const known = identity === undefined ? undefined : this.#parties.get(identity);
    if (known !== undefined && sameParty(known.like, like)) {
      return known.party;
    }
    const party = {
      ...(identity === undefined ? {} : this.#identity(identity)),
      ...(kind === undefined ? {} : { kind }),
      ...(address === undefined ? {} : { address }),
      ...(name === undefined ? {} : { name }),
      ...(seat === undefined ? {} : { seat }),
    };
    if (identity !== undefined) {
      this.#parties.set(identity, { like, party });
    }
    return party;
  }

  chaincode(name: string): PartialIdentity {
    let chaincode = this.#chaincodes.get(name);
    if (chaincode === undefined) {
      chaincode = { kind: 'chaincode', name };
      // Clients can send any number of names without a chaincode.
      if (this.#chaincodes.size >= MAX_CHAINCODES) {
        this.#chaincodes.clear();
      }
      this.#chaincodes.set(name, chaincode);
    }
    return chaincode;
  }

  #identity(view: IdentityView): PartialIdentity {
    let identity = this.#identities.get(view);
    if (identity === undefined) {
      const { mspId, commonName, fingerprint } = view;
      identity = {
        ...(commonName === null ? {} : { id: identityId(mspId, commonName) }),
        msp: mspId,
        ...(commonName === null ? {} : { name: commonName }),
        ...(fingerprint === null ? {} : { fingerprint }),
        ...(view.role === null ? {} : { kind: view.role === 'admin' ? 'client' : view.role }),
      };
      this.#identities.set(view, identity);
    }
    return identity;
  }
}

function sameParty(one: Party, other: Party): boolean {
  return one.address === other.address && one.kind === other.kind && one.name === other.name;
}
