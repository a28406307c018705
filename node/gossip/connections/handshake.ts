import type { GossipCrypto } from '#node/gossip/gossipCrypto.ts';
import type { IdentityStore } from '#node/gossip/identityStore.ts';
import { decodeGossip } from '#node/gossip/message/decodeGossip.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { decodeEnvelope, encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import { TAG } from '#node/gossip/message/gossipMessage.ts';
import type { ConnectedPeer } from '#node/gossip/messenger.ts';
import { textOfError } from '#base/errorText.ts';
import type { GossipLink } from './gossipLink.ts';

export interface HandshakeModules {
  readonly crypto: GossipCrypto;
  readonly identities: IdentityStore;
}

const NO_HASH = new Uint8Array(0);

/** The other side has closed the connection before its part of the handshake, as peers do when they only probe an address. */
export class ClosedEarlyError extends Error {
  override readonly name = 'ClosedEarlyError';
}

/**
 * Both sides of a new connection send their identity, signed together with the hash of their TLS certificate, so that nobody can replay a
 * handshake on another connection.
 *
 * @param messages of the link
 * @param probe whether this peer only probes the remote identity
 * @returns the other peer, and whether it only probed the identity of this peer
 * @throws Error with the reason
 */
export async function shakeHands(
  link: GossipLink,
  messages: AsyncIterator<Uint8Array>,
  { crypto, identities }: HandshakeModules,
  probe = false,
): Promise<{ readonly peer: ConnectedPeer; readonly probed: boolean }> {
  const { certificates, address } = link;
  if (certificates !== null && certificates.remote === null) {
    throw new Error('the peer has shown no TLS certificate');
  }
  const { pkiId, bytes: identity } = crypto.self;
  const payload = encodeGossip({
    nonce: 0n,
    channel: '',
    tag: TAG.EMPTY,
    content: { kind: 'connection', pkiId, identity, tlsCertHash: certificates?.own ?? NO_HASH, probe },
  });
  await link.send(encodeEnvelope({ payload, signature: await crypto.sign(payload), secret: null }));

  const envelope = decodeEnvelope(await first(messages));
  const { content } = decodeGossip(envelope.payload);
  if (content.kind !== 'connection') {
    throw new Error(`expected a handshake, received a message of kind ${content.kind}`);
  }
  const refused = identities.put(content.pkiId, content.identity);
  if (refused !== null) {
    throw new Error(`unacceptable identity: ${refused}`);
  }
  if (certificates?.remote != null && Buffer.compare(certificates.remote, content.tlsCertHash) !== 0) {
    throw new Error('the signed hash does not belong to the TLS certificate of this connection');
  }
  const proof = { data: envelope.payload, signature: envelope.signature };
  if (!(await identities.verify(content.pkiId, proof))) {
    throw new Error('the signature of the handshake is invalid');
  }
  const known = identities.get(content.pkiId);
  if (known === null) {
    throw new Error('the identity is not accepted any more');
  }
  return {
    peer: { pkiId: known.pkiId, mspId: known.mspId, identity: known.bytes, address, proof },
    probed: content.probe,
  };
}

/** @throws ClosedEarlyError */
async function first(messages: AsyncIterator<Uint8Array>): Promise<Uint8Array> {
  const what = 'the peer has closed the connection without a handshake';
  let next: IteratorResult<Uint8Array>;
  try {
    next = await messages.next();
  } catch (error) {
    throw new ClosedEarlyError(`${what}: ${textOfError(error)}`, { cause: error });
  }
  if (next.done === true) {
    throw new ClosedEarlyError(what);
  }
  return next.value;
}
