import { commitSignaturesDigest } from './digests.ts';
import { MAX_METADATA_BYTES, maxProposalBytes, proposalBytes } from './limits.ts';
import type { PrePrepare, Proposal, Signature, ViewMetadata } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { metadataOf, NO_METADATA, sameBytes, sameSignature } from './proposals.ts';
import { nextBlacklist } from './rotation.ts';

export type ProposalCheckResult = { readonly requestIds: readonly string[] } | { readonly refusal: string };

/** The metadata of the next proposal in this view. */
export function nextMetadata<R extends Request>(
  state: NodeState<R>,
  prevCommitSignatures: readonly Signature[],
): ViewMetadata {
  const { view, seq, decisionsInView, nodes, metadata, leader } = state;
  const { decisionsPerLeader } = state.options;
  const position = { viewId: view, latestSequence: seq, decisionsInView };
  if (decisionsPerLeader === 0) {
    return { ...position, blackList: [], prevCommitSignatureDigest: new Uint8Array() };
  }
  return {
    ...position,
    blackList: followsConfiguration(state)
      ? metadata.blackList
      : nextBlacklist(nodes, decisionsPerLeader, metadata, view, leader),
    prevCommitSignatureDigest: commitSignaturesDigest(prevCommitSignatures),
  };
}

/** Checks the leader's proposal. The result is null if the ledger may have grown meanwhile. */
export function checkPrePrepare<R extends Request>(
  state: NodeState<R>,
  prePrepare: PrePrepare,
  done: (result: ProposalCheckResult | null) => void,
): void {
  const refusal = sizeRefusal(state, prePrepare.proposal) ?? metadataRefusal(state, prePrepare);
  if (refusal !== null) {
    done({ refusal });
    return;
  }
  // Skip the signatures of a configuration block, because the new configuration may not list the consenters that signed it.
  const attached = followsConfiguration(state) ? [] : prePrepare.prevCommitSignatures;
  const unknown = attached.filter(
    (signature) => !state.last.signatures.some((known) => sameSignature(known, signature)),
  );
  const { writes } = state;
  validSignatures(state, state.last.proposal, unknown, (valid) => {
    if (state.writes !== writes) {
      done(null);
    } else if (valid.length < unknown.length) {
      done({ refusal: 'a commit signature of the previous block is invalid' });
    } else {
      checkBlock(state, prePrepare.proposal, done);
    }
  });
}

/**
 * Checks that a proposal is a valid next block, whatever its view. The result is null if the ledger may have grown
 * meanwhile.
 */
export function checkBlock<R extends Request>(
  state: NodeState<R>,
  proposal: Proposal,
  done: (result: ProposalCheckResult | null) => void,
): void {
  const { writes } = state;
  const expected = state.config.verificationSequence;
  if (proposal.verificationSequence !== expected) {
    done({
      refusal: `expected verification sequence ${expected}, but the proposal has ${proposal.verificationSequence}`,
    });
    return;
  }
  state.out.start({
    kind: 'verifyProposal',
    proposal,
    done: (result) => done(state.writes === writes ? result : null),
  });
}

/** Checks a proposal from view data. Its leader is unknown, so only bounds apply to its metadata. */
export function checkInFlight<R extends Request>(
  state: NodeState<R>,
  proposal: Proposal,
  done: (result: ProposalCheckResult | null) => void,
): void {
  const { blackList, decisionsInView } = metadataOf(proposal) ?? NO_METADATA;
  const last = state.metadata;
  const isPlausible =
    decisionsInView <= last.decisionsInView + 1 &&
    // Accept an unchanged blacklist of any length: the first block after a configuration keeps it, even if the channel has shrunk.
    (blackList.length < state.witnesses || blackList.join() === last.blackList.join());
  const refusal = isPlausible ? sizeRefusal(state, proposal) : 'no leader writes such view metadata';
  if (refusal === null) {
    checkBlock(state, proposal, done);
  } else {
    done({ refusal });
  }
}

/** The signatures of the last block that a leader's proposal repeats. A pulled block may also have invalid signatures. */
export function attachedSignatures<R extends Request>(
  state: NodeState<R>,
  done: (attached: readonly Signature[]) => void,
): void {
  const { proposal, signatures } = state.last;
  if (state.options.decisionsPerLeader === 0) {
    done([]);
  } else if (followsConfiguration(state)) {
    done(signatures);
  } else {
    validSignatures(state, proposal, signatures, (valid) =>
      done([...new Map(valid.map((one) => [one.signer, one])).values()]),
    );
  }
}

export function validSignatures<R extends Request>(
  state: NodeState<R>,
  proposal: Proposal,
  signatures: readonly Signature[],
  done: (valid: Signature[]) => void,
): void {
  const valid = new Set<Signature>();
  let open = signatures.length;
  if (open === 0) {
    done([]);
  }
  for (const signature of signatures) {
    const verified = (isValid: boolean): void => {
      if (isValid) {
        valid.add(signature);
      }
      if (--open === 0) {
        done(signatures.filter((one) => valid.has(one)));
      }
    };
    state.out.start({ kind: 'verifyCommit', proposal, signature, done: verified });
  }
}

/** Refuses an oversized proposal. Commits and view data that repeat it would be dropped, so it could be neither decided nor given up. */
function sizeRefusal<R extends Request>({ options }: NodeState<R>, proposal: Proposal): string | null {
  const fits = proposal.metadata.length <= MAX_METADATA_BYTES && proposalBytes(proposal) <= maxProposalBytes(options);
  return fits ? null : 'the proposal or its view metadata is too large';
}

function followsConfiguration<R extends Request>(state: NodeState<R>): boolean {
  return state.last.proposal.verificationSequence !== state.config.verificationSequence;
}

function metadataRefusal<R extends Request>(
  state: NodeState<R>,
  { proposal, prevCommitSignatures }: PrePrepare,
): string | null {
  const actual = metadataOf(proposal);
  if (actual === null) {
    return 'the view metadata is malformed';
  }
  if (!followsConfiguration(state) && prevCommitSignatures.length > state.nodes.length) {
    return 'the previous block has more commit signatures than there are consenters';
  }
  const expected = nextMetadata(state, prevCommitSignatures);
  if (actual.viewId !== expected.viewId) {
    return `expected view ${expected.viewId}, but the proposal has ${actual.viewId}`;
  }
  if (actual.latestSequence !== expected.latestSequence) {
    return `expected sequence ${expected.latestSequence}, but the proposal has ${actual.latestSequence}`;
  }
  if (actual.decisionsInView !== expected.decisionsInView) {
    return `expected ${expected.decisionsInView} decisions in the view, but the proposal has ${actual.decisionsInView}`;
  }
  if (
    actual.blackList.length !== expected.blackList.length ||
    actual.blackList.some((node, i) => node !== expected.blackList[i])
  ) {
    return `expected the blacklist [${expected.blackList.join(' ')}], but the proposal has another`;
  }
  if (
    state.options.decisionsPerLeader > 0 &&
    !sameBytes(actual.prevCommitSignatureDigest, expected.prevCommitSignatureDigest)
  ) {
    return 'the commit signatures of the previous block do not match their digest';
  }
  return null;
}
