/** The reasons why a transaction is skipped, and so counts as neither the same nor different. */
export const SKIP_REASONS = {
  private_data: 'it uses private data, and blocks contain only its hashes',
  transient_data: "it may depend on transient data or the proposal's signature, which blocks do not contain",
  missing_state: 'it reads state from before the first of these blocks, or from a gap between them',
  rich_query: 'the blocks do not record the results of its rich query, or their order',
  pagination: 'the blocks do not record the bookmark of its paginated query',
  history: "the blocks do not record how much of a key's history its endorsers saw",
  other_chaincode: 'it calls a chaincode that was not given. Add --with NAME=FOLDER',
  other_channel: 'it calls a chaincode in another channel, and the blocks do not record what that chaincode read',
  system_chaincode: 'it calls a system chaincode, whose response is not recorded in blocks',
  excluded: '--skip names its function',
  malformed: 'it cannot be decoded',
  unreachable: "the chaincode's service exited or hung, and did not recover",
} as const;

export type SkipReason = keyof typeof SKIP_REASONS;

/** These reasons are given only after a run that differed, so they may hide a change in the chaincode. */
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
