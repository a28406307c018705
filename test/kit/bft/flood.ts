import type { Message, Proposal, SignedViewData } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BftStatus } from '#node/orderer/consensus/bft/core/nodeTypes.ts';
import {
  decodeMessage,
  encodeMessage,
  encodeViewData,
  encodeViewMetadata,
} from '#node/orderer/consensus/bft/core/wire.ts';
import type { Dice } from '../simulation/dice.ts';
import * as blocks from './modelBlocks.ts';

export const FLOOD_BYTES = 6000;

/** Returns a unique message with valid signatures. Its view and sequence are at, near or far from the victim's. */
export function floodMessage(signer: number, victim: BftStatus, last: Proposal, dice: Dice): Message {
  const near = (number: number) => Math.max(0, number + dice.pick([-1, 0, 0, 0, 1, 2, dice.below(1e9)]));
  const [view, seq] = [near(victim.currentView), near(victim.seq)];
  // A buffer gives a flat string, which takes the memory that its length says.
  const text = () => Buffer.alloc(FLOOD_BYTES, `${dice.below(1e9)} `).toString('latin1');
  const proposal = (): Proposal => ({
    header: Buffer.from(text()),
    payload: Buffer.from(text()),
    metadata: encodeViewMetadata({
      viewId: view,
      latestSequence: seq,
      decisionsInView: victim.decisionsInView,
      blackList: [],
      prevCommitSignatureDigest: blocks.NO_BYTES,
    }),
    verificationSequence: 0,
  });
  const viewData = (): SignedViewData =>
    blocks.signViewData(
      signer,
      encodeViewData({
        nextView: view,
        lastDecision: dice.chance(0.5) ? last : proposal(),
        lastDecisionSignatures: [],
        inFlightProposal: proposal(),
        inFlightPrepared: true,
        history: { votedIn: view, lockedIn: view, dissentedIn: view },
        channel: '',
      }),
    );
  const message = dice.pick<() => Message>([
    () => ({ type: 'prePrepare', view, seq, proposal: proposal(), prevCommitSignatures: [] }),
    () => ({ type: 'prepare', view, seq, digest: text().slice(0, 64), assist: false }),
    () => ({ type: 'lock', view, seq, digest: text().slice(0, 64) }),
    () => {
      const signature = blocks.signProposal(signer, proposal());
      return { type: 'commit', view, seq, digest: text().slice(0, 64), signature, assist: false };
    },
    () => ({ type: 'viewChange', nextView: view, reason: text().slice(0, 1000) }),
    () => ({ type: 'viewData', ...viewData() }),
    () => ({ type: 'newView', signedViewData: [viewData(), viewData(), viewData()] }),
    () => ({ type: 'heartBeat', view, seq }),
    () => ({ type: 'heartBeatResponse', view }),
    () => ({ type: 'stateTransferRequest' }),
    () => ({ type: 'stateTransferResponse', viewNum: view, sequence: seq }),
  ])();
  // Decode from fresh bytes, because the parts of a message that a node keeps can keep the received buffer alive.
  return decodeMessage(new Uint8Array(encodeMessage(message)));
}
