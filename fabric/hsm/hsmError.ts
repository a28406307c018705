import { CodedError } from '#base/codedError.ts';

/**
 * `no_module`: the package `pkcs11js` is not installed; `bad_library`; `no_token`; `wrong_pin`: the token has refused the PIN, which is
 * never tried again; `no_key`: the token has no key for the certificate; `unavailable`: any other failure of the token, which may be
 * temporary.
 */
export type HsmErrorCode = 'no_module' | 'bad_library' | 'no_token' | 'wrong_pin' | 'no_key' | 'unavailable';

/** Its message never contains the PIN. */
export class HsmError extends CodedError<HsmErrorCode> {
  override readonly name = 'HsmError';
}
