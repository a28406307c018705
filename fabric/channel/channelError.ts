import { CodedError } from '#base/codedError.ts';

/**
 * Why a configuration, or an update of it, is not accepted.
 *
 * Unreadable input: `malformed` (bytes that are not the expected message), `missing` (a required part is missing), `wrong_type` (another
 * type of envelope), `bad_name` (a channel or an element with a name that Fabric does not allow).
 *
 * An invalid configuration: `unexpected_value`, `disallowed_group`, `bad_value`, `capability_order` (capabilities of one section without
 * those of the orderers), `bad_msp`, `bad_policy`, `unsupported_capability`, `too_large` (too many elements, also in an update).
 *
 * An update that does not apply: `wrong_channel`, `wrong_sequence`, `stale_read_set`, `empty_update`, `bad_mod_policy`, `wrong_version`,
 * `missing_policy` (the modification policy of an element does not exist), `policy_not_satisfied`, `incomplete_write_set`, `wrong_result`
 * (the configuration differs from the result of applying the update to the current one).
 *
 * A new configuration that may not follow the current one: `section_removed`, `section_added`, `consensus_type_changed`, `msp_id_changed`,
 * `endpoints_missing`; `bad_consenters` (a BFT channel whose BlockValidation policy does not match its quorum).
 *
 * `no_difference` (two configurations without any difference, so there is no update between them); `bad_json`.
 */
export type ChannelErrorCode =
  | 'malformed'
  | 'missing'
  | 'wrong_type'
  | 'bad_name'
  | 'unexpected_value'
  | 'disallowed_group'
  | 'bad_value'
  | 'capability_order'
  | 'bad_msp'
  | 'bad_policy'
  | 'unsupported_capability'
  | 'too_large'
  | 'wrong_channel'
  | 'wrong_sequence'
  | 'stale_read_set'
  | 'empty_update'
  | 'bad_mod_policy'
  | 'wrong_version'
  | 'missing_policy'
  | 'policy_not_satisfied'
  | 'incomplete_write_set'
  | 'wrong_result'
  | 'section_removed'
  | 'section_added'
  | 'consensus_type_changed'
  | 'msp_id_changed'
  | 'endpoints_missing'
  | 'bad_consenters'
  | 'no_difference'
  | 'bad_json';

export interface ChannelErrorOptions extends ErrorOptions {
  readonly words?: string | null;
  readonly isNewRule?: boolean;
}

export class ChannelError extends CodedError<ChannelErrorCode> {
  override readonly name = 'ChannelError';
  /** Fabric's own message, so that users can search for it; null if unknown. */
  readonly words: string | null;
  /** The affected element, e.g. `[Value] /Channel/Orderer/BatchSize`; null if the error concerns the whole. */
  readonly path: string | null;
  /** Only the current rules refuse it, and not the older ones (`ruleSets.ts`). */
  readonly isNewRule: boolean;

  constructor(code: ChannelErrorCode, path: string | null, detail: string, options?: ChannelErrorOptions) {
    super(code, path === null ? detail : `${path}: ${detail}`, options);
    this.words = options?.words ?? null;
    this.path = path;
    this.isNewRule = options?.isNewRule ?? false;
  }
}
