import type { Proposal, Signature } from './messages.ts';
import type { BftOptions } from './nodeTypes.ts';

/** The maximum number of pre-prepares, prepares, locks and commits that are held for each sender. */
export const MAX_VOTES_PER_SENDER = 64;
export const MAX_DIGEST_LENGTH = 64;
export const MAX_SIGNATURE_BYTES = 8 * 1024;
/** Limits the view metadata, because a commit signature repeats it. */
export const MAX_METADATA_BYTES = MAX_SIGNATURE_BYTES / 2;
export const MAX_REASON_LENGTH = 200;
/** How many IDs of ordered requests are remembered to refuse duplicates. At most twice as many are in memory. */
export const REMEMBERED_REQUESTS = 50_000;

const MIN_POOL_BYTES = 256 * 1024 * 1024;
/** Room for a block's header and metadata, and the signatures that accompany it. */
const PROPOSAL_OVERHEAD_BYTES = 256 * 1024;
const FRAMING_BYTES_PER_REQUEST = 8;
/** An overhead that is counted for each signature in a list, so that empty signatures also count towards the size limit. */
const SIGNATURE_OVERHEAD_BYTES = 256;

export function maxProposalBytes(options: BftOptions): number {
  const requests = Math.max(options.requestBatchMaxBytes, options.requestMaxBytes);
  return requests + options.requestBatchMaxCount * FRAMING_BYTES_PER_REQUEST + PROPOSAL_OVERHEAD_BYTES;
}

/** View data holds the last decision with its signatures, and the proposal in flight. */
export function maxViewDataBytes(options: BftOptions): number {
  return 2 * maxProposalBytes(options) + PROPOSAL_OVERHEAD_BYTES;
}

/** The pool's size limit for client requests. Requests forwarded by other consenters share a second allowance of the same size. */
export function maxPoolBytes(options: BftOptions): number {
  return Math.max(MIN_POOL_BYTES, 2 * maxProposalBytes(options));
}

export function signatureBytes(signature: Signature): number {
  return signature.value.length + signature.msg.length;
}

export function listedSignatureBytes(signature: Signature): number {
  return signatureBytes(signature) + SIGNATURE_OVERHEAD_BYTES;
}

/** The signatures of a block that fit into view data and pre-prepares. A liar can pad or add signatures in a block that it serves. */
export function repeatable(signatures: readonly Signature[]): Signature[] {
  let room = PROPOSAL_OVERHEAD_BYTES / 2;
  return signatures
    .filter((one) => signatureBytes(one) <= MAX_SIGNATURE_BYTES)
    .filter((one) => (room -= listedSignatureBytes(one)) >= 0);
}

export function proposalBytes(proposal: Proposal): number {
  return proposal.header.length + proposal.payload.length + proposal.metadata.length;
}
