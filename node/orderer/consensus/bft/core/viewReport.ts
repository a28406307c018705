import { proposalDigest } from './digests.ts';
import type { Testimony } from './inFlightChoice.ts';
import { MAX_SIGNATURE_BYTES, maxViewDataBytes } from './limits.ts';
import type { Decision, SignedViewData, ViewData } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { metadataOf } from './proposals.ts';
import { decodeViewData } from './wire.ts';

/** One consenter's view data, decoded. */
export interface ViewReport {
  readonly signed: SignedViewData;
  readonly nextView: number;
  readonly last: Decision;
  readonly lastSeq: number;
  /** What the consenter reports about the sequence after `lastSeq`. */
  readonly inFlight: Testimony;
  status: 'unchecked' | 'checking' | 'valid' | 'invalid';
}

/** Null if it is too large, malformed, for another channel, or contradicts itself. The signature is not verified yet. */
export function readViewReport<R extends Request>(state: NodeState<R>, received: SignedViewData): ViewReport | null {
  if (
    received.rawViewData.length > maxViewDataBytes(state.options) ||
    received.signature.length > MAX_SIGNATURE_BYTES
  ) {
    return null;
  }
  const signed = {
    signer: received.signer,
    rawViewData: received.rawViewData,
    signature: received.signature,
  };
  const data = decoded(signed.rawViewData);
  if (data === null || data.lastDecision === null || (data.channel !== '' && data.channel !== state.channel)) {
    return null;
  }
  const { nextView, lastDecision, inFlightProposal: proposal } = data;
  const metadata = metadataOf(lastDecision);
  if (metadata === null || metadata.viewId >= nextView) {
    return null;
  }
  const lastSeq = metadata.latestSequence;
  if (proposal !== null) {
    const position = metadataOf(proposal);
    if (position?.latestSequence !== lastSeq + 1 || position.viewId >= nextView) {
      return null;
    }
  }
  const signatures = state.nodes.flatMap(
    (node) => data.lastDecisionSignatures.find(({ signer }) => signer === node) ?? [],
  );
  const inFlight = proposal && {
    proposal,
    digest: proposalDigest(proposal),
    prepared: data.inFlightPrepared,
    history: data.history,
  };
  return { signed, nextView, last: { proposal: lastDecision, signatures }, lastSeq, inFlight, status: 'unchecked' };
}

export function reportBytes(report: ViewReport): number {
  return report.signed.rawViewData.length + report.signed.signature.length;
}

function decoded(raw: Uint8Array): ViewData | null {
  try {
    return decodeViewData(raw);
  } catch {
    return null;
  }
}
