import { GO_STATUS_NAMES, RPC_STATUS, RpcError, type RpcStatus } from '#fabric/grpc/rpcError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { textOfError } from '#base/errorText.ts';

const ERROR_DETAIL = 'type.googleapis.com/gateway.ErrorDetail';
/** Limits for an error's details, because they are sent in a header and clients accept at most 64 KiB of headers. */
const MAX_MESSAGE = 4096;
const MAX_DETAILS_BYTES = 32 * 1024;

/** Why a peer or an orderer could not do its part. */
export interface NodeFailure {
  /** `host:port`. */
  readonly address: string;
  readonly mspId: string;
  readonly message: string;
}

/** An error that tells the client which nodes failed. SDKs show them as the error's `details`. */
export function gatewayError(status: RpcStatus, message: string, failures: readonly NodeFailure[]): RpcError {
  const statusDetails = new WireWriter().number(1, RPC_STATUS[status]).string(2, message);
  let room = MAX_DETAILS_BYTES;
  for (const failure of failures) {
    const detail = new WireWriter()
      .string(1, failure.address)
      .string(2, failure.mspId)
      .string(3, failure.message.slice(0, MAX_MESSAGE).toWellFormed())
      .finish();
    room -= detail.length;
    if (room >= 0) {
      statusDetails.message(3, (any) => any.string(1, ERROR_DETAIL).bytes(2, detail));
    }
  }
  return new RpcError(status, message, { statusDetails: statusDetails.finish() });
}

/** Formats the error of a failed call as Go's gRPC library does, because clients search for that text. */
export function callErrorText(error: unknown): string {
  if (!(error instanceof RpcError)) {
    return textOfError(error);
  }
  const reason = error.status === 'DEADLINE_EXCEEDED' ? 'context deadline exceeded' : error.message;
  return `rpc error: code = ${GO_STATUS_NAMES[error.status]} desc = ${reason}`;
}

export function unknownChannel(channelId: string): string {
  return `failed to get config for channel [${channelId}]: could not get last config for channel ${channelId}`;
}
