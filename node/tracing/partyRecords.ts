import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { memoised } from '#base/memoised.ts';
import type { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { identityId, type PartialIdentity } from '#trace/record/identity.ts';
import type { Party } from './party.ts';

const MAX_CHAINCODES = 256;
/** Maximum number of cached addresses per identity. */
const MAX_ADDRESSES = 32;

interface KnownParty {
  readonly like: Party;
  readonly party: PartialIdentity;
}

/** Parties as records name them. The same party gives the same object, whose JSON `RecordLines` caches. */
export class PartyRecords {
  /** The last party of each identity at each address, because callers keep their connections. */
  readonly #parties = new WeakMap<IdentityView, Map<string | undefined, KnownParty>>();
  /** This cache is bounded, because clients can send any number of names that belong to no chaincode. */
  readonly #chaincodes = new BoundedMap<string, PartialIdentity>(MAX_CHAINCODES);

  of(like: Party): PartialIdentity {
    const { identity, kind, address, name, seat } = like;
    const byAddress = identity === undefined ? undefined : this.#parties.get(identity);
    const known = byAddress?.get(address);
    if (known !== undefined && sameParty(known.like, like)) {
      return known.party;
    }
    const party = {
      ...(identity === undefined ? {} : recordedIdentity(identity)),
      ...(kind === undefined ? {} : { kind }),
      ...(address === undefined ? {} : { address }),
      ...(name === undefined ? {} : { name }),
      ...(seat === undefined ? {} : { seat }),
    };
    if (identity !== undefined) {
      const kept =
        byAddress === undefined || byAddress.size >= MAX_ADDRESSES
          ? new Map<string | undefined, KnownParty>()
          : byAddress;
      this.#parties.set(identity, kept.set(address, { like, party }));
    }
    return party;
  }

  chaincode(name: string): PartialIdentity {
    return getOrMake(this.#chaincodes, name, () => ({ kind: 'chaincode', name }));
  }
}

const recordedIdentity = memoised(
  ({ mspId, commonName, fingerprint, role }: IdentityView): PartialIdentity => ({
    ...(commonName === null ? {} : { id: identityId(mspId, commonName) }),
    msp: mspId,
    ...(commonName === null ? {} : { name: commonName }),
    ...(fingerprint === null ? {} : { fingerprint }),
    ...(role === null ? {} : { kind: role === 'admin' ? 'client' : role }),
  }),
);

function sameParty(one: Party, other: Party): boolean {
  return one.kind === other.kind && one.name === other.name && one.seat === other.seat;
}
