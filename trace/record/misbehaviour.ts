import { z } from 'zod';
import { hexOf } from './recordFormats.ts';

/** The kinds of misbehaviour that a BFT orderer can report about another orderer (docs/audit/misbehaviour.md). */
export const MISBEHAVIOUR_KINDS = [
  'request_not_ordered',
  'invalid_proposal',
  'second_proposal',
  'differing_digest',
  'conflicting_commits',
] as const;
export type MisbehaviourKind = (typeof MISBEHAVIOUR_KINDS)[number];

/** A consenter's commit signature as it was received, in base64. */
export const SignedCommit = z.object({
  /** The exact bytes that were signed: `OrdererBlockMetadata`, `IdentifierHeader` and the block header's ASN.1, concatenated. */
  message: z.base64().max(4096),
  signature: z.base64().max(256),
});
export type SignedCommit = z.infer<typeof SignedCommit>;

/** One orderer's report. All of it is a claim, except for `commits` that FTL has verified. */
export const Misbehaviour = z.looseObject({
  /**
   * `request_not_ordered`: the reporter forwarded a transaction to the leader and complained when it was not ordered in time.
   * `invalid_proposal`: it refused the leader's proposal (`error`). `second_proposal`: it received two proposals for one view and number.
   * `differing_digest`: another consenter voted for a different proposal than the one that the leader sent to the reporter.
   * `conflicting_commits`: it received commit signatures of one consenter for different blocks.
   */
  kind: z.enum(MISBEHAVIOUR_KINDS),
  /** Consenter ID of the suspect: the signer for `conflicting_commits`, otherwise the leader. */
  suspect: z.int().min(0),
  view: z.int().min(0),
  /** Number of the block that was being agreed. */
  number: z.int().min(0),
  /** Digests of the proposals, the reporter's own first. */
  digests: z.array(hexOf(32)).max(2).optional(),
  /** For `differing_digest`: the consenter ID of the orderer that voted for the second digest. */
  voter: z.int().min(0).optional(),
  /** FTL also pairs signatures from different reports, so one signature is enough. */
  commits: z.array(SignedCommit).max(2).optional(),
  /** For `request_not_ordered`: the transaction, how long it had waited, and how long ago the leader's last message had arrived. */
  tx_id: z.string().min(1).max(256).optional(),
  waited_us: z.number().min(0).optional(),
  silent_us: z.number().min(0).optional(),
  /** Whether the leader ordered a transaction that reached the reporter after this one was forwarded. */
  overtaken: z.boolean().optional(),
});
export type Misbehaviour = z.infer<typeof Misbehaviour>;
