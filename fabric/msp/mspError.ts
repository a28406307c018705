import { CodedError } from '#base/codedError.ts';

/**
 * Why an identity, or the configuration of an MSP, is not accepted.
 *
 * Identities: `malformed` (bytes that are not an identity), `unknown_msp` (the channel does not have this MSP), `bad_pem`,
 * `bad_certificate`, `unsupported_key` (an algorithm that the MSP's version does not accept), `untrusted` (no chain to a root, or an
 * invalid chain or credential), `ambiguous_chain` (more than one), `ca_as_identity`, `revoked`, `wrong_unit` (organisational units or node roles),
 * `expired` (only if a time was given, because Fabric accepts expired certificates in committed transactions).
 *
 * Configuration: `unsupported_type` (also Idemix where it is not accepted), `bad_config`, `bad_crl`, `bad_folder`.
 */
export type MspErrorCode =
  | 'malformed'
  | 'unknown_msp'
  | 'bad_pem'
  | 'bad_certificate'
  | 'unsupported_key'
  | 'untrusted'
  | 'ambiguous_chain'
  | 'ca_as_identity'
  | 'revoked'
  | 'wrong_unit'
  | 'expired'
  | 'unsupported_type'
  | 'bad_config'
  | 'bad_crl'
  | 'bad_folder';

export class MspError extends CodedError<MspErrorCode> {
  override readonly name = 'MspError';
  /** Null if not known yet. */
  readonly mspId: string | null;

  constructor(code: MspErrorCode, mspId: string | null, detail: string, options?: ErrorOptions) {
    super(code, mspId === null ? detail : `MSP ${mspId}: ${detail}`, options);
    this.mspId = mspId;
  }
}
