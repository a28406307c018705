import { CodedError } from '#base/codedError.ts';

/**
 * Why a policy cannot be used. A policy that is not satisfied is a result, not an error.
 *
 * `malformed` (bytes that are not a policy), `unsupported` (version or type), `out_of_range` (a principal that is not listed),
 * `too_complex` (beyond the limits that protect against hostile policies), `syntax` (text that is not a policy), `unknown_policy` (a
 * reference to a policy that the channel does not have).
 */
export type PolicyErrorCode =
  | 'malformed'
  | 'unsupported'
  | 'out_of_range'
  | 'too_complex'
  | 'syntax'
  | 'unknown_policy';

export class PolicyError extends CodedError<PolicyErrorCode> {
  override readonly name = 'PolicyError';
  /** Fabric's own message, so that users can search for it; null if unknown. */
  readonly words: string | null;

  constructor(code: PolicyErrorCode, message: string, options?: ErrorOptions & { readonly words?: string | null }) {
    super(code, message, options);
    this.words = options?.words ?? null;
  }
}
