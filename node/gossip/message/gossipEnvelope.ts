import { FieldSet } from '#fabric/protos/fieldSet.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { WIRE } from '#fabric/protos/rawFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** Bytes and their signature by the peer that made them. */
export interface SignedBytes {
  readonly payload: Uint8Array;
  /** Empty if the message is not signed. */
  readonly signature: Uint8Array;
}

/** A `gossip.Envelope`: a serialised `GossipMessage`, signed if others forward it. */
export interface GossipEnvelope extends SignedBytes {
  /** A `gossip.Secret`, which only peers of the sender's organisation receive. */
  readonly secret: SignedBytes | null;
}

const WHAT = 'gossip.Envelope';

/** @throws ProtoError */
export function decodeEnvelope(bytes: Uint8Array): GossipEnvelope {
  const fields = new FieldSet(bytes, WHAT, { 1: WIRE.bytes, 2: WIRE.bytes, 3: WIRE.bytes });
  const secretBytes = fields.message(3);
  let secret: SignedBytes | null = null;
  if (secretBytes !== null) {
    const parts = new FieldSet(secretBytes, 'gossip.SecretEnvelope', { 1: WIRE.bytes, 2: WIRE.bytes });
    secret = { payload: parts.bytes(1), signature: parts.bytes(2) };
  }
  return { payload: fields.bytes(1), signature: fields.bytes(2), secret };
}

export function encodeEnvelope({ payload, signature, secret }: GossipEnvelope): Uint8Array {
  const writer = new WireWriter(payload.length + signature.length + 256).bytes(1, payload).bytes(2, signature);
  if (secret !== null) {
    writer.message(3, (one) => one.bytes(1, secret.payload).bytes(2, secret.signature));
  }
  return writer.finish();
}

/** A serialised `gossip.Secret` with the address for peers of the sender's organisation. */
export function encodeSecret(internalEndpoint: string): Uint8Array {
  return new WireWriter(64).element(1, Buffer.from(internalEndpoint)).finish();
}

/** The address in an envelope's secret; empty if there is none that can be read. */
export function internalEndpointIn({ secret }: GossipEnvelope): string {
  return decodedOrNull(() => secret && new FieldSet(secret.payload, 'gossip.Secret', { 1: WIRE.bytes }).text(1)) ?? '';
}
