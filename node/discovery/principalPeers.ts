import type { msp } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { principalKey } from '#fabric/msp/principal.ts';
import { type ComparablePrincipal, comparablePrincipal } from './comparablePrincipal.ts';
import { DiscoveryError } from './discoveryError.ts';

/** Limit for the policies of one invocation. A channel uses tens of principals. */
const MAX_PRINCIPALS = 1000;

interface Endorser {
  readonly peer: ChannelPeer;
  readonly identity: MspIdentity;
}

/** The principals that the policies of an invocation mention, each with the peers that satisfy it. A principal's number identifies it. */
export class PrincipalPeers {
  readonly #endorsers: readonly Endorser[];
  readonly #numbers = new Map<string, number>();
  /** Principals that any member of an MSP satisfies, by MSP. */
  readonly #members = new Map<string, readonly number[]>();
  readonly #principals: (ComparablePrincipal & { readonly peers: readonly ChannelPeer[] })[] = [];

  constructor(peers: readonly ChannelPeer[], msps: IdentityDeserializer) {
    this.#endorsers = peers.flatMap((peer) => {
      const identity = identityOf(peer, msps);
      return identity === null ? [] : [{ peer, identity }];
    });
  }

  /** @throws DiscoveryError `bad_policy`, `too_complex` */
  numberOf(principal: msp.MSPPrincipal): number {
    const key = principalKey(principal);
    let number = this.#numbers.get(key);
    if (number === undefined) {
      number = this.#principals.length;
      if (number >= MAX_PRINCIPALS) {
        throw new DiscoveryError('too_complex', `the endorsement policies have more than ${MAX_PRINCIPALS} principals`);
      }
      const comparable = comparablePrincipal(principal);
      const peers = this.#endorsers
        .filter(({ identity }) => identity.mspId === comparable.mspId && identity.satisfies(principal) === null)
        .map(({ peer }) => peer);
      this.#principals.push({ ...comparable, peers });
      this.#numbers.set(key, number);
      if (comparable.isMember) {
        this.#members.set(comparable.mspId, [...(this.#members.get(comparable.mspId) ?? []), number]);
      }
    }
    return number;
  }

  peersOf(principal: number): readonly ChannelPeer[] {
    return this.#principals[principal]?.peers ?? [];
  }

  /** The principals that this principal implies: the `member` principals of its MSP. */
  implied(principal: number): readonly number[] {
    const mspId = this.#principals[principal]?.mspId ?? '';
    return (this.#members.get(mspId) ?? []).filter((one) => one !== principal);
  }
}

/** Null for an identity that the channel's MSPs do not accept. */
export function identityOf({ identity }: ChannelPeer, msps: IdentityDeserializer): MspIdentity | null {
  return catching(MspError, () => msps.deserializeIdentity(identity), null);
}
