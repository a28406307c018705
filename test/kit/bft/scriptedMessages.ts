/** The messages that a test sends in the name of a liar, about the first block. */
import { proposalDigest } from '#node/orderer/consensus/bft/core/digests.ts';
import type {
  Commit,
  PrePrepare,
  Proposal,
  SignedViewData,
  ViewData,
  ViewMetadata,
} from '#node/orderer/consensus/bft/core/messages.ts';
import { NO_METADATA } from '#node/orderer/consensus/bft/core/proposals.ts';
import { encodeViewData, encodeViewMetadata } from '#node/orderer/consensus/bft/core/wire.ts';
import { OPTIONS } from './bftSimulation.ts';
import * as blocks from './modelBlocks.ts';

export function firstProposal(requestId: string, metadata: Partial<ViewMetadata> = {}): Proposal {
  const encoded = encodeViewMetadata({ ...NO_METADATA, latestSequence: 1, ...metadata });
  return blocks.assemble(blocks.GENESIS.proposal, [requestId], encoded, {
    nodes: [],
    options: OPTIONS,
    verificationSequence: 0,
  });
}

export function prePrepareOf(proposal: Proposal, view = 0): PrePrepare {
  return { type: 'prePrepare', view, seq: 1, proposal, prevCommitSignatures: [] };
}

export function commitOf(signer: number, proposal: Proposal, view = 0): Commit {
  const signature = blocks.signProposal(signer, proposal);
  return { type: 'commit', view, seq: 1, digest: proposalDigest(proposal), signature, assist: false };
}

export function viewDataOf(signer: number, fields: Partial<ViewData> = {}): SignedViewData {
  const data = {
    nextView: 1,
    lastDecision: blocks.GENESIS.proposal,
    lastDecisionSignatures: [],
    inFlightProposal: null,
    inFlightPrepared: false,
    history: null,
    channel: '',
  };
  return blocks.signViewData(signer, encodeViewData({ ...data, ...fields }));
}
