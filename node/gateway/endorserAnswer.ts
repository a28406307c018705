import type { peer } from '@hyperledger/fabric-protos';
import { EndorserError, type EndorserErrorCode } from '#node/endorser/endorserError.ts';
import type { RpcStatus } from '#fabric/grpc/rpcError.ts';
import { callErrorText } from './gatewayError.ts';

const SERVER_ERROR = 500;
/** From this status on, a response is an error (Fabric, `shim.ERRORTHRESHOLD`). */
const ERROR_THRESHOLD = 400;
const SUCCESS = 200;

/** A peer's response to a proposal, or its failure. */
export type EndorserAnswer =
  | { readonly isSuccess: true; readonly response: peer.ProposalResponse }
  | {
      readonly isSuccess: false;
      /** Status for the client if no other peer can help. */
      readonly status: RpcStatus;
      /** For the client, in the words of a Go gateway. */
      readonly message: string;
      /** The peer's or chaincode's own words, for trace records. */
      readonly reason: string;
      /** Whether another peer may succeed, because the peer failed and not the chaincode or the request. */
      readonly canRetry: boolean;
      /** Status of the response; null without one. */
      readonly responseStatus: number | null;
    };

/** The peer did not respond. */
export function failedCall(message: string): EndorserAnswer {
  return { isSuccess: false, status: 'UNAVAILABLE', message, reason: message, canRetry: true, responseStatus: null };
}

export function judgeResponse(response: peer.ProposalResponse): EndorserAnswer {
  const responseStatus = response.getResponse()?.getStatus() ?? 0;
  const reason = response.getResponse()?.getMessage() ?? '';
  if (responseStatus >= SUCCESS && responseStatus < ERROR_THRESHOLD) {
    return { isSuccess: true, response };
  }
  const failed = { isSuccess: false, responseStatus, reason } as const;
  // Without a payload, the response comes from the peer and not from the chaincode.
  return responseStatus === SERVER_ERROR && response.getPayload_asU8().length === 0
    ? { ...failed, status: 'ABORTED', message: reason, canRetry: true }
    : {
        ...failed,
        status: 'UNKNOWN',
        message: `chaincode response ${responseStatus}, ${reason}`,
        canRetry: false,
      };
}

/** A Go gateway treats these errors of its own peer as a failure of the peer. */
const PEER_FAILURES: ReadonlySet<EndorserErrorCode> = new Set<EndorserErrorCode>(['expired', 'wrong_time', 'stopped']);

/** This peer itself rejected the proposal before it ran the chaincode. */
export function judgeRejection(error: unknown): EndorserAnswer {
  const cause = error instanceof Error ? error.cause : null;
  if (!(cause instanceof EndorserError)) {
    return failedCall(callErrorText(error));
  }
  return PEER_FAILURES.has(cause.code)
    ? failedCall(cause.message)
    : {
        isSuccess: false,
        status: 'FAILED_PRECONDITION',
        message: cause.message,
        reason: cause.message,
        canRetry: false,
        responseStatus: null,
      };
}
