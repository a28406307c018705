/** Why a transaction is neither the same nor different. */
export const SKIP_REASONS = {
  private_data: 'it uses private data, of which blocks have only hashes',
  transient_data: "it depends on transient data or the proposal's signature, which are in no block",
  missing_state: 'it reads state from before the first of these blocks, or from a gap between them',
  rich_query: 'the blocks do not tell the results of its rich query, or their order',
  pagination: 'the blocks do not tell the bookmark of its paginated query',
  history: 'the blocks do not tell how much of a history its endorsers saw',
  other_chaincode: 'it calls a chaincode that was not given. Add --with NAME=FOLDER',
  other_channel: 'it calls a chaincode in another channel, and the blocks do not tell what that read',
  system_chaincode: 'it calls a system chaincode, whose answer is in no block',
  excluded: '--skip names its function',
  malformed: 'it cannot be decoded',
  unreachable: "the chaincode's service ended or hangs, and did not come back",
} as const;

export type SkipReason = keyof typeof SKIP_REASONS;

/** Only given after a run that differed, so a change of the code may hide behind them. */
export const AFTER_DIFFERENCE: ReadonlySet<SkipReason | undefined> = new Set([
  'transient_data',
  'rich_query',
  'pagination',
  'history',
]);

/** Thrown at a request whose answer is not in the blocks. */
export class NotInBlocks extends Error {
  override readonly name = 'NotInBlocks';
  readonly reason: SkipReason;
  /** The key or the chaincode. */
  readonly subject: string | undefined;

  constructor(reason: SkipReason, subject?: string) {
    super(`skipped: ${SKIP_REASONS[reason]}`);
    this.reason = reason;
    this.subject = subject;
  }
}
