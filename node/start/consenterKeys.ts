import { X509Certificate } from 'node:crypto';
import { catching } from '#base/tryOr.ts';
import type { KeyPairSettings } from '#node/settings/tlsSettings.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { isSameKey } from '#fabric/crypto/keys.ts';
import type { KeyPair } from '#fabric/grpc/tlsMaterial.ts';
import type { FailedCheck } from '#node/operations/healthChecks.ts';
import { consentersOf } from '#fabric/ordering/membership.ts';
import { hasPublicKeyOf } from '#fabric/ordering/raftMetadata.ts';
import type { RenewalHold } from './tlsRenewal.ts';

/**
 * One of the two TLS keys by which channels know a consenter. With a key that a channel does not list, the orderer is cut off from it. So a
 * certificate with a new key waits until the first channel lists it. Until all channels are updated, the orderer is then cut off from some
 * channel with either key.
 */
export class ConsenterKey {
  readonly #field: 'serverCertificate' | 'clientCertificate';
  readonly #bundles: () => readonly ChannelBundle[];
  /** Certificates that were replaced while channels still listed their keys. */
  readonly #former = new Set<Uint8Array>();
  readonly #name: string;

  constructor(kind: 'server' | 'client', bundles: () => readonly ChannelBundle[]) {
    this.#field = `${kind}Certificate`;
    this.#name = `${kind}_tls_cert`;
    this.#bundles = bundles;
  }

  readonly hold: RenewalHold = (current, next) => {
    const listing = this.#listing(current.certificate);
    if (listing.length > 0 && this.#listing(next.certificate).length === 0) {
      return `the new certificate has another key than the consenter's ${this.#name} in ${channels(listing)}, so this orderer would be cut off. Put it into the channel's configuration, and the orderer takes it up. Do not restart it before that`;
    }
    this.#former.add(current.certificate);
    return null;
  };

  /** Channels that still list an earlier key. */
  failures(current: KeyPair | null): readonly FailedCheck[] {
    if (current === null || this.#former.size === 0) {
      return [];
    }
    const updated = this.#listing(current.certificate);
    const behind = new Set([...this.#former].flatMap((one) => this.#listing(one))).difference(new Set(updated));
    return Array.from(behind, (channelId) => ({
      component: `channel ${channelId}`,
      reason: `this orderer uses a TLS certificate with a new key, but the channel still lists the previous one, so the other consenters refuse it. Update ${this.#name} through another orderer`,
    }));
  }

  /** IDs of the channels that have a consenter with this certificate's key. */
  #listing(pem: Uint8Array): readonly string[] {
    const certificate = catching(CryptoError, () => Certificate.fromPem(pem), null);
    if (certificate === null) {
      return [];
    }
    return this.#bundles()
      .filter((bundle) => consentersOf(bundle)?.some((one) => hasPublicKeyOf(one[this.#field], certificate)))
      .map(({ channelId }) => channelId);
  }
}

/** Calls the listener after each renewal that has changed the key. */
export function onNewKey(pair: KeyPairSettings | null, listener: () => void): void {
  if (pair !== null) {
    let { publicKey } = new X509Certificate(pair.certificate);
    pair.onRenewal?.(({ certificate }) => {
      const before = publicKey;
      ({ publicKey } = new X509Certificate(certificate));
      if (!isSameKey(before, publicKey)) {
        listener();
      }
    });
  }
}

function channels(ids: readonly string[]): string {
  return `${ids.length === 1 ? 'channel' : 'channels'} ${ids.join(', ')}`;
}
