import { CodedError } from '#base/codedError.ts';
import { textOfError } from '#base/errorText.ts';
import { ChaincodeError } from '#node/chaincode/chaincodeError.ts';

/**
 * Why a proposal is not endorsed. The codes up to `stopped` end the call with a gRPC status (Fabric: UNKNOWN). The others lead to a
 * response with status 500 and the message.
 *
 * - `malformed`: not a signed proposal; `expired`: the creator's certificate has expired; `wrong_time`: outside the time window;
 * - `bad_header`: invalid type, epoch, nonce, creator or transaction ID;
 * - `access_denied`: the MSPs do not accept the identity, or the signature is not the creator's;
 * - `duplicate`: the transaction is already in the ledger; `not_allowed`: the channel's access control denies it;
 * - `stopped`: the channel has stopped committing blocks, or the peer's role does not let it run the chaincode now (UNAVAILABLE);
 * - `unknown_channel`; `not_defined`: the channel has no such chaincode, or none that can run here;
 * - `bad_invocation`: initialisation was requested or is missing; `simulation`: the chaincode or one of its requests to the peer failed;
 * - `private_data`: private data could not be stored; `plugin`: the endorsement plugin is missing or failed.
 */
export type EndorserErrorCode =
  | 'malformed'
  | 'expired'
  | 'wrong_time'
  | 'bad_header'
  | 'access_denied'
  | 'duplicate'
  | 'not_allowed'
  | 'stopped'
  | 'unknown_channel'
  | 'not_defined'
  | 'bad_invocation'
  | 'simulation'
  | 'private_data'
  | 'plugin';

/** The error class of this folder. Messages are worded as Fabric's, because clients search for parts of them. */
export class EndorserError extends CodedError<EndorserErrorCode> {
  override readonly name = 'EndorserError';
}

/**
 * Adds Fabric's prefix to an error's message, and keeps its code.
 * @param code code for errors other than EndorserError
 */
export function prefixed(prefix: string, error: unknown, code: EndorserErrorCode): EndorserError {
  const message = `${prefix}: ${textOfError(error)}`;
  return new EndorserError(error instanceof EndorserError ? error.code : code, message, { cause: error });
}

/** Like `prefixed`, but an error that the chaincode itself returned is passed on unchanged. */
export function executionError(prefix: string, error: unknown): Error {
  return error instanceof ChaincodeError && error.code === 'failed' ? error : prefixed(prefix, error, 'simulation');
}
