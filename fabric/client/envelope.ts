import { randomBytes } from 'node:crypto';
import type { Signer } from '#fabric/crypto/sign.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

export const newNonce = (): Uint8Array => new Uint8Array(randomBytes(24));

/** A serialised `common.SignatureHeader`. */
export function encodeSignatureHeader(creator: Uint8Array, nonce = newNonce()): Uint8Array {
  return pair(creator, nonce);
}

/** A serialised `common.Payload`, or a `protos.Proposal`, which has the same layout. */
export function encodePayload(channelHeader: Uint8Array, signatureHeader: Uint8Array, data: Uint8Array): Uint8Array {
  return pair(pair(channelHeader, signatureHeader), data);
}

/** A serialised `common.Envelope`. Signed proposals and the signed requests to discovery and gateways have the same layout. */
export async function signPayload(payload: Uint8Array, signer: Signer): Promise<Uint8Array> {
  return pair(payload, await signer.sign(payload));
}

function pair(first: Uint8Array, second: Uint8Array): Uint8Array {
  return new WireWriter(first.length + second.length + 32).bytes(1, first).bytes(2, second).finish();
}
