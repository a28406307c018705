import type { AccessChecks } from '#node/endorser/accessChecks.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { AccessError, NO_CHANNEL } from '#node/peer/accessControl.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { MessageType } from '#fabric/protos/messageType.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';

/** A request that its sender signed, such as `gateway.SignedCommitStatusRequest`. */
interface SignedRequest {
  getRequest_asU8(): Uint8Array;
  getSignature_asU8(): Uint8Array;
}

/** @param what for errors @throws RpcError INVALID_ARGUMENT */
export function readSignedRequest<T extends object>(
  signed: SignedRequest,
  type: MessageType<T>,
  what: string,
): { readonly request: T; readonly data: Omit<SignedData, 'identity'> } {
  const bytes = signed.getRequest_asU8();
  if (bytes.length === 0) {
    throw new RpcError('INVALID_ARGUMENT', `a ${what} request is required`);
  }
  try {
    return { request: decodeMessage(type, bytes, what), data: { data: bytes, signature: signed.getSignature_asU8() } };
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new RpcError('INVALID_ARGUMENT', `invalid ${what} request: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

/** The creator's signature of a transaction. @throws RpcError PERMISSION_DENIED, as in Go, if its header cannot be read */
export function signedDataOf(envelope: EnvelopeView): SignedData {
  try {
    return { data: envelope.payloadBytes, identity: envelope.signatureHeader.creator, signature: envelope.signature };
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new RpcError('PERMISSION_DENIED', cause.code === 'missing' ? 'Missing Header' : cause.message, { cause });
    }
    throw cause;
  }
}

/** @returns the channel, if the signer may use the resource @throws RpcError PERMISSION_DENIED */
export async function authorize(
  resource: string,
  channelId: string,
  signed: SignedData,
  modules: { readonly channels: { channel(channelId: string): PeerChannel | null }; readonly access: AccessChecks },
): Promise<PeerChannel> {
  const channel = modules.channels.channel(channelId);
  if (channel === null) {
    const message = channelId === '' ? NO_CHANNEL : `Failed to get policy manager for channel [${channelId}]`;
    throw new RpcError('PERMISSION_DENIED', message);
  }
  try {
    await modules.access.check(resource, { channelId, bundle: channel.bundle }, { ...signed, origin: 'request' });
  } catch (cause) {
    if (cause instanceof AccessError) {
      throw new RpcError('PERMISSION_DENIED', cause.message, { cause });
    }
    throw cause;
  }
  return channel;
}
