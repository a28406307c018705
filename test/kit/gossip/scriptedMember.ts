import type { GossipLink } from '#node/gossip/connections/gossipLink.ts';
import { channelMac } from '#node/gossip/channel/stateInfos.ts';
import type { KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import { decodeGossip } from '#node/gossip/message/decodeGossip.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { decodeEnvelope, encodeEnvelope, encodeSecret } from '#node/gossip/message/gossipEnvelope.ts';
import {
  type ChannelProperties,
  type ContentOf,
  type GossipContent,
  type GossipMessage,
  TAG,
} from '#node/gossip/message/gossipMessage.ts';
import type { MemoryLinks } from './memoryLinks.ts';
import { testIdentity, testSignature } from './testIdentities.ts';

const NOTHING = new Uint8Array(0);

/** A gossip member that sends only the messages that a test scripts, whether true or false. */
export class ScriptedMember {
  readonly identity: KnownIdentity;
  readonly address: string;
  /** All messages that it has received, except handshakes. */
  readonly received: GossipMessage[] = [];
  /** Called for each received message. */
  onMessage: (message: GossipMessage, respond: (bytes: Uint8Array) => void) => void = () => {};
  readonly #links: MemoryLinks;
  readonly #open = new Map<string, GossipLink>();
  #sequence = 0n;

  constructor(mspId: string, name: string, links: MemoryLinks) {
    this.identity = testIdentity(mspId, name);
    this.address = `${name}.${mspId}:7051`;
    this.#links = links;
    links.listen(this.address, (link) => void this.#serve(link));
  }

  /** Opens a connection and proves its identity. */
  async connect(address: string): Promise<void> {
    void this.#serve(await this.#links.from(this.address).connect(address));
  }

  isConnected(address: string): boolean {
    return this.#open.has(address);
  }

  /** Sends bytes on the newest connection with a peer. */
  send(address: string, envelope: Uint8Array): void {
    this.#open
      .get(address)
      ?.send(envelope)
      .catch(() => {});
  }

  /** An envelope with its signature, or with that of another identity. */
  sign(message: GossipMessage, signer: Uint8Array = this.identity.bytes): Uint8Array {
    const payload = encodeGossip(message);
    return encodeEnvelope({ payload, signature: testSignature(signer, payload), secret: null });
  }

  /** Returns an alive message. By default, it is this member's next one. */
  alive(changes: Partial<ContentOf<'alive'>> = {}, signer: Uint8Array = this.identity.bytes): Uint8Array {
    const content: ContentOf<'alive'> = {
      kind: 'alive',
      pkiId: this.identity.pkiId,
      endpoint: this.address,
      timestamp: { incarnation: 1n, sequence: ++this.#sequence },
      identity: this.identity.bytes,
      ...changes,
    };
    const payload = encodeGossip({ nonce: 0n, channel: '', tag: TAG.EMPTY, content });
    const secret = encodeSecret(this.address);
    return encodeEnvelope({
      payload,
      signature: testSignature(signer, payload),
      secret: { payload: secret, signature: testSignature(signer, secret) },
    });
  }

  /** Returns its state info message for a channel. */
  stateInfo(channelId: string, properties: Partial<ChannelProperties> = {}): Uint8Array {
    const { pkiId } = this.identity;
    const content: GossipContent = {
      kind: 'stateInfo',
      pkiId,
      timestamp: { incarnation: 1n, sequence: ++this.#sequence },
      channelMac: channelMac(pkiId, channelId),
      properties: { ledgerHeight: 1, leftChannel: false, chaincodes: [], ...properties },
    };
    return this.sign({ nonce: 0n, channel: '', tag: TAG.CHAN_OR_ORG, content });
  }

  leadership(channelId: string, changes: Partial<ContentOf<'leadership'>> = {}, signer?: Uint8Array): Uint8Array {
    const content: GossipContent = {
      kind: 'leadership',
      pkiId: this.identity.pkiId,
      timestamp: { incarnation: 1n, sequence: ++this.#sequence },
      isDeclaration: true,
      ...changes,
    };
    return this.sign({ nonce: 0n, channel: channelId, tag: TAG.CHAN_AND_ORG, content }, signer);
  }

  /** Joins like a real member: connects, and announces that it is alive and in the channel. */
  async join(address: string, channelId: string, properties: Partial<ChannelProperties> = {}): Promise<void> {
    await this.connect(address);
    this.send(address, this.alive());
    this.send(address, this.stateInfo(channelId, properties));
  }

  async #serve(link: GossipLink): Promise<void> {
    this.#open.set(link.address, link);
    const { pkiId, bytes: identity } = this.identity;
    const respond = (bytes: Uint8Array): void => void link.send(bytes).catch(() => {});
    respond(
      this.sign({
        nonce: 0n,
        channel: '',
        tag: TAG.EMPTY,
        content: { kind: 'connection', pkiId, identity, tlsCertHash: NOTHING, probe: false },
      }),
    );
    for await (const bytes of link.messages) {
      const message = decodeGossip(decodeEnvelope(bytes).payload);
      if (message.content.kind !== 'connection') {
        this.received.push(message);
        this.onMessage(message, respond);
      }
    }
    if (this.#open.get(link.address) === link) {
      this.#open.delete(link.address);
    }
  }
}
