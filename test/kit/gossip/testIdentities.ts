import { hash } from 'node:crypto';
import type { GossipCrypto, KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { isOrdered } from './testBlocks.ts';

const NEVER = new Date('2100-01-01T00:00:00Z');

/** Creates an identity whose PKI-ID and signatures are hashes, so that a whole network is cheap to simulate. */
export function testIdentity(mspId: string, name: string): KnownIdentity {
  const bytes = new WireWriter().string(1, mspId).string(2, name).finish().slice();
  return { pkiId: hash('sha256', bytes).slice(0, 32), mspId, bytes, expiresAt: NEVER };
}

export function testSignature(identity: Uint8Array, data: Uint8Array): Uint8Array {
  return hash('sha256', Buffer.concat([identity, data]), 'buffer');
}

/** Which organisations are trusted, and which of them are in each channel. The same object for all peers of a network. */
export interface TestTrust {
  readonly organizations: Set<string>;
  readonly channels: Map<string, ReadonlySet<string>>;
  /** Identities by PKI-ID that are not accepted any more. */
  readonly revoked: Set<string>;
  /** Identities that only the channels have revoked. A local MSP or another channel still accepts them. */
  readonly revokedInChannels: Set<string>;
  /** The expiry time of identities, by PKI-ID. Identities that are not listed never expire. */
  readonly expiry: Map<string, Date>;
}

export function testTrust(
  organizations: readonly string[],
  channels: Readonly<Record<string, readonly string[]>>,
): TestTrust {
  return {
    organizations: new Set(organizations),
    channels: new Map(Object.entries(channels).map(([channelId, mspIds]) => [channelId, new Set(mspIds)])),
    revoked: new Set(),
    revokedInChannels: new Set(),
    expiry: new Map(),
  };
}

/** Fake cryptography that uses hashes as signatures. */
export class TestCrypto implements GossipCrypto {
  readonly self: KnownIdentity;
  readonly #trust: TestTrust;

  constructor(self: KnownIdentity, trust: TestTrust) {
    this.self = self;
    this.#trust = trust;
  }

  async sign(data: Uint8Array): Promise<Uint8Array> {
    return testSignature(this.self.bytes, data);
  }

  identify(bytes: Uint8Array): KnownIdentity {
    const { mspId, idBytes } = IdentityView.fromBytes(bytes);
    const identity = testIdentity(mspId, Buffer.from(idBytes).toString());
    if (!this.#trust.organizations.has(mspId) || this.#trust.revoked.has(identity.pkiId)) {
      throw new Error(`${mspId} does not vouch for this identity`);
    }
    return { ...identity, expiresAt: this.#trust.expiry.get(identity.pkiId) ?? NEVER };
  }

  async verify({ identity, data, signature }: SignedData): Promise<boolean> {
    return Buffer.compare(testSignature(identity, data), signature) === 0;
  }

  isValidIn(channelId: string, bytes: Uint8Array): boolean {
    const { channels, revoked, revokedInChannels } = this.#trust;
    const { mspId, idBytes } = IdentityView.fromBytes(bytes);
    const { pkiId } = testIdentity(mspId, Buffer.from(idBytes).toString());
    return channels.get(channelId)?.has(mspId) === true && !revoked.has(pkiId) && !revokedInChannels.has(pkiId);
  }

  async mayRead(channelId: string, signed: SignedData): Promise<boolean> {
    return this.isValidIn(channelId, signed.identity) && this.verify(signed);
  }

  async whyNotBlock(channelId: string, block: BlockView): Promise<string | null> {
    return isOrdered(channelId, block) ? null : 'not signed by the orderers';
  }
}
