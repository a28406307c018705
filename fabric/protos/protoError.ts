import { CodedError } from '#base/codedError.ts';
import { catching } from '#base/tryOr.ts';

/**
 * Why bytes could not be decoded as the expected message.
 *
 * - `truncated`: a length exceeds its message; `malformed`: not the wire format, or the wrong wire type for a field;
 * - `too_deep`, `too_large`: above the limits that protect against malicious input; `out_of_range`: a number that cannot be represented
 *   exactly;
 * - `invalid_utf8`: text that is not valid UTF-8 (Go refuses it too); `missing`: a required part is absent;
 * - `wrong_type`: well-formed, but not the requested kind of message.
 */
export type ProtoErrorCode =
  | 'truncated'
  | 'malformed'
  | 'too_deep'
  | 'too_large'
  | 'out_of_range'
  | 'invalid_utf8'
  | 'missing'
  | 'wrong_type';

/** The only error that the decoders in this folder throw, whatever the input. */
export class ProtoError extends CodedError<ProtoErrorCode> {
  override readonly name = 'ProtoError';
  /** The message that was being decoded, e.g. `common.Block`. */
  readonly what: string;

  constructor(code: ProtoErrorCode, what: string, detail: string, options?: ErrorOptions) {
    super(code, `${what}: ${detail}`, options);
    this.what = what;
  }
}

/**
 * Whether decoding failed because of FTL's own limits (`too_deep`, `too_large`). Go Fabric may be able to decode the bytes. A
 * decision that has to be the same on all nodes must stop here, because either result could be wrong.
 */
export function isOwnLimit(error: unknown): boolean {
  return error instanceof ProtoError && (error.code === 'too_deep' || error.code === 'too_large');
}

/** @returns null if the bytes are malformed */
export function decodedOrNull<T>(decode: () => T): T | null {
  return catching(ProtoError, () => decode(), null);
}
