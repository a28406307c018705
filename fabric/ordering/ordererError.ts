import { common } from '@hyperledger/fabric-protos';
import { CodedError } from '#base/codedError.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { configUpdateText } from './configUpdateText.ts';

export { recordedText, textOfError } from '#base/errorText.ts';

/**
 * Why the ordering service rejects a request.
 *
 * A rejected envelope: `malformed` (unreadable header, or not a message for a channel), `unsupported_type`, `empty_message`, `too_large`,
 * `expired` (its creator's certificate), `permission_denied`, `maintenance`, `config_rejected`.
 *
 * A channel: `channel_not_found`, `channel_exists`, `pending_removal`, `removal_failed`, `not_ready`, `bad_join_block`,
 * `unsupported_consensus`, `block_not_found`.
 *
 * `unavailable`: the message cannot be ordered now, because the chain is stopped or its disk cannot be written. Nothing was accepted.
 * `corrupt`: the data on disk are not what was written.
 */
export type OrdererErrorCode =
  | 'malformed'
  | 'unsupported_type'
  | 'empty_message'
  | 'too_large'
  | 'expired'
  | 'permission_denied'
  | 'maintenance'
  | 'config_rejected'
  | 'channel_not_found'
  | 'channel_exists'
  | 'pending_removal'
  | 'removal_failed'
  | 'not_ready'
  | 'bad_join_block'
  | 'unsupported_consensus'
  | 'block_not_found'
  | 'unavailable'
  | 'corrupt';

/** The only error class of the ordering service. Clients receive its message, which is Fabric's own where clients rely on it. */
export class OrdererError extends CodedError<OrdererErrorCode> {
  override readonly name = 'OrdererError';

  /** The same error with a prefix, as Fabric wraps its errors. */
  within(context: string): OrdererError {
    return new OrdererError(this.code, `${context}: ${this.message}`, { cause: this });
  }
}

/** The error for a configuration that this orderer refuses. */
export function rejected(message: string, cause?: unknown): OrdererError {
  return new OrdererError('config_rejected', message, { cause });
}

const STATUS: Partial<Record<OrdererErrorCode, number>> = {
  permission_denied: common.Status.FORBIDDEN,
  maintenance: common.Status.SERVICE_UNAVAILABLE,
  unavailable: common.Status.SERVICE_UNAVAILABLE,
  corrupt: common.Status.SERVICE_UNAVAILABLE,
};

/** `common.Status` that a Broadcast client receives (Fabric, `broadcast.ClassifyError`). */
export function broadcastStatus(error: unknown): number {
  if (error instanceof RpcError && error.status === 'RESOURCE_EXHAUSTED') {
    return common.Status.SERVICE_UNAVAILABLE;
  }
  return error instanceof OrdererError
    ? (STATUS[error.code] ?? common.Status.BAD_REQUEST)
    : common.Status.INTERNAL_SERVER_ERROR;
}

/** The reason why a configuration is rejected. Rethrows errors that the message did not cause. */
export function asOrdererError(error: unknown): OrdererError {
  if (error instanceof OrdererError) {
    return error;
  }
  if (error instanceof ChannelError || error instanceof ProtoError) {
    return rejected(configUpdateText(error), error);
  }
  throw error;
}
/** Runs one check of a configuration. @throws OrdererError with the context before the reason */
export function rejecting<T>(context: string, check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw asOrdererError(error).within(context);
  }
}
