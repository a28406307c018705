import { CodedError } from '#base/codedError.ts';

/**
 * Why a block is rejected. An invalid transaction is not an error: it is committed with its validation code.  The block itself:
 * `malformed_block` (bytes that are not a block, or transactions that are not in the form that was hashed), `no_metadata`, `wrong_channel`,
 * `unexpected_number` (a gap, or a block that is already in the ledger), `fork` (a different block with the number of a block in the
 * ledger), `previous_hash`, `data_hash`, `block_signature` (the channel's BlockValidation policy is not satisfied).  What the block
 * requires from its validator: `config_rejected` (a configuration that the current one does not allow), `unsupported_capability`,
 * `unknown_plugin` (a validation plugin that is not installed), `plugin_failed` (a plugin that could not decide), `state_unreadable` (state
 * that validation depends on is damaged; Fabric halts the channel as well), `beyond_limits` (a message with more fields or levels than FTL
 * reads. Other peers may read it, so any validation code could cause a fork), `diverged` (an endorser's commit hash is not its
 * committer's).  The pipeline: `closed`, `halted` (an earlier block failed).
 */
export type CommitErrorCode =
  | 'malformed_block'
  | 'no_metadata'
  | 'wrong_channel'
  | 'unexpected_number'
  | 'fork'
  | 'previous_hash'
  | 'data_hash'
  | 'block_signature'
  | 'config_rejected'
  | 'unsupported_capability'
  | 'unknown_plugin'
  | 'plugin_failed'
  | 'state_unreadable'
  | 'beyond_limits'
  | 'diverged'
  | 'closed'
  | 'halted';

export class CommitError extends CodedError<CommitErrorCode> {
  override readonly name = 'CommitError';
  /** Null if the block could not be read at all. */
  readonly block: number | null;

  constructor(code: CommitErrorCode, block: number | null, detail: string, options?: ErrorOptions) {
    super(code, block === null ? detail : `block ${block}: ${detail}`, options);
    this.block = block;
  }
}
