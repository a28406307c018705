import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import type { Clock } from '#base/clock.ts';
import type { GossipCrypto } from './gossipCrypto.ts';
import type { IdentityStore } from './identityStore.ts';
import type { Members } from './membership/members.ts';
import { encodeGossip } from './message/encodeGossip.ts';
import { encodeEnvelope } from './message/gossipEnvelope.ts';
import { type PkiId, PULL, TAG } from './message/gossipMessage.ts';
import { readGossip } from './message/readGossip.ts';
import type { ConnectedPeer, Recipient } from './messenger.ts';
import { Puller } from './puller.ts';
import type { Random } from './random.ts';

export interface IdentityPullerModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
  readonly members: Members;
  readonly clock: Clock;
  readonly random: Random;
  readonly send: (envelope: Uint8Array, recipients: readonly Recipient[]) => void;
  readonly onError: (error: unknown) => void;
}

/** Peers get the identities of others from each other, since most messages contain only the PKI-ID. */
export class IdentityPuller {
  readonly puller: Puller;
  readonly #modules: IdentityPullerModules;

  constructor({ pull }: GossipSettings, modules: IdentityPullerModules) {
    const { members, identities } = modules;
    this.#modules = modules;
    this.puller = new Puller(
      { ...pull, pull: PULL.IDENTITY, channel: '', tag: TAG.EMPTY },
      {
        ...modules,
        candidates: () => members.alive().map((member) => members.recipient(member)),
        // Also pull identities that arrived in another way, because only pulled identities can be offered to other peers.
        isWanted: () => true,
        isAllowed: (item, peer) => identities.isInUse(pkiIdOf(item)) && this.#mayLearn(pkiIdOf(item), peer),
        onItems: (data) => this.#received(data),
      },
    );
  }

  async start(): Promise<void> {
    const { crypto } = this.#modules;
    const { pkiId, bytes: identity } = crypto.self;
    const content = { kind: 'identity', pkiId, identity } as const;
    const payload = encodeGossip({ nonce: 0n, channel: '', tag: TAG.EMPTY, content });
    this.puller.add(itemOf(pkiId), encodeEnvelope({ payload, signature: await crypto.sign(payload), secret: null }));
    this.puller.start();
  }

  forget(pkiId: PkiId): void {
    this.puller.remove(itemOf(pkiId));
  }

  /** A peer of another organisation learns only of its own organisation's peers and of our externally reachable peers. */
  #mayLearn(pkiId: PkiId, peer: ConnectedPeer): boolean {
    const { crypto, identities, members } = this.#modules;
    if (peer.mspId === crypto.self.mspId) {
      return true;
    }
    const mspId = identities.organizationOf(pkiId);
    return members.externalEndpointOf(pkiId) !== '' && (mspId === crypto.self.mspId || mspId === peer.mspId);
  }

  async #received(data: readonly Uint8Array[]): Promise<void> {
    const { crypto, identities } = this.#modules;
    for (const bytes of data) {
      const read = readGossip(bytes);
      if (read?.message.content.kind !== 'identity') {
        continue;
      }
      const { pkiId, identity } = read.message.content;
      const { payload, signature } = read.envelope;
      const isSigned = await crypto.verify({ identity, data: payload, signature });
      if (isSigned && identities.put(pkiId, identity) === null) {
        this.puller.add(itemOf(pkiId), Uint8Array.from(bytes));
      }
    }
  }
}

/** Peers name an identity by the bytes of its PKI-ID. */
function itemOf(pkiId: PkiId): string {
  return Buffer.from(pkiId, 'hex').toString('latin1');
}

function pkiIdOf(item: string): PkiId {
  return Buffer.from(item, 'latin1').toString('hex');
}
