import type { Proposal, Signature, ViewMetadata } from './messages.ts';
import { decodeViewMetadata } from './wire.ts';

/** The metadata of a block that no BFT consenter proposed. */
export const NO_METADATA: ViewMetadata = {
  viewId: 0,
  latestSequence: 0,
  decisionsInView: 0,
  blackList: [],
  prevCommitSignatureDigest: new Uint8Array(),
};

/** Null if it is malformed. */
export function metadataOf(proposal: Proposal): ViewMetadata | null {
  try {
    return decodeViewMetadata(proposal.metadata);
  } catch {
    return null;
  }
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}

/** Compares what commit signatures cover. The header has the hash of the requests. */
export function sameBlock(a: Proposal, b: Proposal): boolean {
  return sameBytes(a.header, b.header) && sameBytes(a.metadata, b.metadata);
}

export function sameSignature(a: Signature, b: Signature): boolean {
  return a.signer === b.signer && sameBytes(a.value, b.value) && sameBytes(a.msg, b.msg);
}
