import { z } from 'zod';
import { PolicyRule } from './recordedNetwork.ts';

/** The endorsement policy that a transaction gave a key. */
const WrittenPolicy = z.looseObject({
  /** As in `rw_sets`. In a collection, it is the hash of the key. */
  key: z.string(),
  /** Null if the transaction removed the policy. */
  expression: z.string().nullable(),
  /** Absent if the policy was removed, cannot be decoded, or is too long to record. */
  rule: PolicyRule.optional(),
});

/**
 * What `rw_sets` does not say about the public state of a chaincode, or about one of its collections. It is a field of its own because
 * evidence files compare `rw_sets` with the block, so a new field there would fail the files of earlier releases. Its lists have the same limit.
 */
export const WriteDetails = z.looseObject({
  namespace: z.string(),
  collection: z.string().optional(),
  policies: z.array(WrittenPolicy).optional(),
  /** The SHA-256 of each private value that was written, and of its key. */
  values: z.array(z.looseObject({ key: z.string(), hash: z.string() })).optional(),
});
export type WriteDetails = z.infer<typeof WriteDetails>;
