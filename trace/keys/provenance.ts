import { z } from 'zod';
import { KeyName, KeyTransaction } from './keyHistory.ts';

/** `sources`: the writers of the versions that a transaction read. `readers`: the readers of the versions that it wrote. */
export const DIRECTIONS = ['sources', 'readers'] as const;
export type Direction = (typeof DIRECTIONS)[number];

/** A version of a key that a transaction read or wrote, with the transactions that wrote or read that version. */
export const ProvenanceLink = KeyName.omit({ channel: true }).extend({
  /** `block:position`. Null for a read of a key that did not exist. */
  version: z.string().nullable(),
  /** The writer, or the readers in the ledger's order, including invalid readers. Empty if none is known or visible. */
  transactions: z.array(KeyTransaction),
  /** There may be more readers than these. */
  hasMore: z.boolean(),
  /** The ID of a later transaction that read more keys than its record lists, and may have read this version. */
  possibleReader: z.string().optional(),
});
export type ProvenanceLink = z.infer<typeof ProvenanceLink>;

export const PROVENANCE_LIMITS = ['truncated', 'ranges', 'not_applied', 'hidden', 'unlisted_reads'] as const;

/** The direct predecessors or successors of a transaction. */
export const Provenance = z.object({
  channel: z.string(),
  transaction: KeyTransaction,
  direction: z.enum(DIRECTIONS),
  /** Deleted keys have no readers, so they have no link in that direction. */
  links: z.array(ProvenanceLink),
  /**
   * Why links are or may be missing. `truncated`: it used more keys than are listed. `ranges`: it made range queries, whose results are not
   * recorded. `not_applied`: it is not known to be valid, so nobody is said to have read its writes. `hidden`: the account does not see
   * the keys of other organisations' transactions. `unlisted_reads`: a link has a `possibleReader`.
   */
  limits: z.array(z.enum(PROVENANCE_LIMITS)),
});
export type Provenance = z.infer<typeof Provenance>;
