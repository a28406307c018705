import type { ChannelPeer, GossipPeer, KnownPeers } from '#node/gossip/gossipPeer.ts';
import type { Signer } from '#fabric/crypto/sign.ts';

/** Creates a peer as gossip reports it. Its envelopes are plain texts with its name. */
export function fakePeer(signer: Signer, more: Partial<ChannelPeer> = {}): ChannelPeer {
  const name = `peer.${signer.mspId}`;
  return {
    pkiId: signer.mspId,
    mspId: signer.mspId,
    identity: signer.identity,
    endpoint: `${name}:7051`,
    internalEndpoint: `${name}:7051`,
    aliveMessage: envelope(`alive ${name}`),
    ledgerHeight: 5,
    chaincodes: [],
    stateInfo: envelope(`state ${name}`),
    ...more,
  };
}

/** A `gossip.Envelope` with this payload and no signature. */
function envelope(text: string): Uint8Array {
  const payload = Buffer.from(text);
  return Buffer.concat([Buffer.from([0x0a, payload.length]), payload]);
}

/** A fake of gossip's list of known peers, which the test fills. */
export class FakePeers implements KnownPeers {
  readonly channels = new Map<string, readonly ChannelPeer[]>();
  /** Peers in no channel. */
  others: readonly GossipPeer[] = [];

  peers(): readonly GossipPeer[] {
    const all = [...[...this.channels.values()].flat(), ...this.others];
    return [...new Map(all.map((peer) => [peer.pkiId, peer])).values()];
  }

  channelPeers(channelId: string): readonly ChannelPeer[] {
    return this.channels.get(channelId) ?? [];
  }
}
