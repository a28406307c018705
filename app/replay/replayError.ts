import { CodedError } from '#base/codedError.ts';

/** Ends a replay. `bad_chaincode`: it cannot be packed, built or started. `not_found`: the blocks lack what was asked for. */
export class ReplayError extends CodedError<'bad_chaincode' | 'not_found' | 'interrupted'> {
  override readonly name = 'ReplayError';
}
