import { CodedError } from '#base/codedError.ts';

/**
 * - `in_use`: a peer or another command works on the folder;
 * - `no_channel`, `bad_block`: the peer does not have what the command names;
 * - `from_snapshot`, `archived`: the peer lacks the blocks to rebuild from; `up_to_date`: nothing to upgrade;
 * - `incomplete`: the command has begun, and has to be completed.
 */
export type MaintenanceErrorCode =
  | 'in_use'
  | 'no_channel'
  | 'bad_block'
  | 'from_snapshot'
  | 'archived'
  | 'up_to_date'
  | 'incomplete';

/** The error class of this folder. Messages contain Fabric's, because scripts search for them. */
export class MaintenanceError extends CodedError<MaintenanceErrorCode> {
  override readonly name = 'MaintenanceError';
}
