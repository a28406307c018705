import { CodedError } from '#base/codedError.ts';

/**
 * Ends a replay. `bad_chaincode`: it cannot be packed, built or started. `not_found`: the blocks lack what was asked for. `ambiguous`:
 * several transactions start with the given characters.
 */
export class ReplayError extends CodedError<'bad_chaincode' | 'not_found' | 'ambiguous' | 'interrupted'> {
  override readonly name = 'ReplayError';
}
