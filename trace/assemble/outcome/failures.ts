/** Whether the connection failed before anything was sent. After any other error, the orderer may have received the transaction. */
export const wasNeverSent = (error: string | undefined): boolean =>
  error !== undefined && (FAILED_DIAL_IN_GO.test(error) || FAILED_DIAL_IN_NODE.test(error));

const FAILED_DIAL_IN_GO = /error while dialing|connection refused|no such host|could not dial/i;
const FAILED_DIAL_IN_NODE = /\bconnect E[A-Z]+ |\bgetaddrinfo E[A-Z_]+ /;

/** Whether a node turned the call away before it read the request, such as at its limit of concurrent streams. */
export const wasTurnedAway = (error: string | undefined): boolean =>
  error !== undefined &&
  /^rpc error: code = (?:ResourceExhausted|PermissionDenied|Unauthenticated|Unimplemented)\b/.test(error);

/** Whether an endorser found the transaction's ID on its ledger. */
export const isDuplicate = (error: string | undefined): boolean =>
  error !== undefined && /duplicate transaction found/i.test(error);

/**
 * Whether a caller timed out or lost its connection, so that the error is not the other node's response. That node may still process the
 * call.
 */
export const isWithoutResponse = (error: string | undefined): boolean =>
  error !== undefined && /\bcode = (?:Canceled|DeadlineExceeded|Unavailable)\b/.test(error);

/** Whether a call certainly failed. False if the response was lost, because the other node may have accepted the request. */
export const isRefusedCall = ({
  status,
  error,
}: {
  readonly status: number | string | null;
  readonly error?: string | undefined;
}): boolean => (typeof status === 'number' ? status >= 400 : wasNeverSent(error) || wasTurnedAway(error));
