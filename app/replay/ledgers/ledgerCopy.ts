import { CodedError } from '#base/codedError.ts';
import type { Ledger } from '#collector/history/ledger.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';

export class LedgerError extends CodedError<
  'no_source' | 'no_blocks' | 'no_channel' | 'no_validation_codes' | 'damaged_block' | 'other_network' | 'unreadable'
> {
  override readonly name = 'LedgerError';
}

export interface LedgerRequest {
  /** Undefined for all channels. */
  readonly channel: string | undefined;
  readonly signal: AbortSignal;
  readonly warn: (text: string) => void;
}

/** The blocks of one channel that a folder, node or container has. */
export interface LedgerCopy {
  readonly ledger: Ledger;
  /** How much to read at once from a remote copy, because a request must not stay open while the consumer pauses. */
  readonly pieceBytes?: number;
  /** The configuration blocks that were restored from JSON, whose data hash cannot be checked. */
  readonly restored?: ReadonlySet<number>;
}

/** Only a peer's copy has the validation codes that say which transactions changed the state. */
export const hasValidationCodes = (block: BlockView): boolean => block.validationCode(0) !== null;

export const otherNetwork = (channel: string, number: number, one: string, other: string): LedgerError =>
  new LedgerError(
    'other_network',
    `Block ${number} of channel ${channel} differs between ${one} and ${other}. Use the blocks of one network only.`,
  );
