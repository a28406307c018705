import { common } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { BftChannelCluster, BftMember } from '#node/orderer/cluster/bftCluster.ts';
import {
  decodeProposalHeader,
  decodeProposalPayload,
  decodeSignatureMessage,
  encodeProposalPayload,
  encodeSignatureMessage,
  proposalDigest,
  signedBytes,
} from '#node/orderer/consensus/bft/core/digests.ts';
import type { Commit, Proposal } from '#node/orderer/consensus/bft/core/messages.ts';
import { decodeMessage, encodeMessage } from '#node/orderer/consensus/bft/core/wire.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';

export type Lie = 'equivocate' | 'forge';

/** An unknown field (15, value 0). No signature covers it, so adding it keeps the transaction valid but changes the block's hash. */
const UNKNOWN_FIELD = Uint8Array.of(0x78, 0);

/** The conflicting second proposal that the lying leader makes for one view and sequence. */
interface Twin {
  readonly honestDigest: string;
  readonly proposal: Proposal;
  readonly digest: string;
  commit?: Promise<Uint8Array>;
}

/** Changes what an honest leader sends. Its own state stays honest, so it recovers like any other consenter. */
export class LyingLink implements BftChannelCluster {
  readonly #link: BftChannelCluster;
  readonly #lie: Lie;
  readonly #signer: Pick<Signer, 'sign'>;
  /** The followers that receive the conflicting proposal. */
  #deceived: readonly number[] = [];
  #twin: Twin | null = null;

  constructor(link: BftChannelCluster, lie: Lie, signer: Pick<Signer, 'sign'>) {
    this.#link = link;
    this.#lie = lie;
    this.#signer = signer;
  }

  configure(self: number, members: readonly BftMember[]): void {
    const followers = members.map(({ id }) => id).filter((id) => id !== self);
    this.#deceived = this.#lie === 'forge' ? followers : followers.slice(Math.ceil(followers.length / 2));
    this.#link.configure(self, members);
  }

  sendConsensus(to: number, payload: Uint8Array): boolean {
    const message = decodeMessage(payload);
    const isDeceived = this.#deceived.includes(to);
    if (message.type === 'prePrepare') {
      const twin = this.#twinOf(message.proposal);
      if (twin !== null && isDeceived) {
        return this.#link.sendConsensus(to, encodeMessage({ ...message, proposal: twin.proposal }));
      }
    }
    const twin = this.#twin;
    if (
      (message.type === 'prepare' || message.type === 'lock') &&
      message.digest === twin?.honestDigest &&
      isDeceived
    ) {
      return this.#link.sendConsensus(to, encodeMessage({ ...message, digest: twin.digest }));
    }
    if (message.type === 'commit' && message.digest === twin?.honestDigest) {
      void this.#sendBoth(to, payload, (twin.commit ??= this.#signed(message, twin)));
      return true;
    }
    return this.#link.sendConsensus(to, payload);
  }

  submit(to: number, envelope: Uint8Array): Promise<void> {
    return this.#link.submit(to, envelope);
  }

  close(): void {
    this.#link.close();
  }

  /** Each follower first gets the commit for the proposal that it knows, because only a consenter's first vote counts. */
  async #sendBoth(to: number, honest: Uint8Array, twin: Promise<Uint8Array>): Promise<void> {
    const both = [honest, await twin];
    for (const commit of this.#deceived.includes(to) ? both.toReversed() : both) {
      this.#link.sendConsensus(to, commit);
    }
  }

  async #signed(commit: Commit, { proposal, digest }: Twin): Promise<Uint8Array> {
    const content = { ...decodeSignatureMessage(commit.signature.msg), blockHeader: proposal.header };
    const value = await this.#signer.sign(signedBytes(content));
    const signature = { signer: commit.signature.signer, value, msg: encodeSignatureMessage(content) };
    return encodeMessage({ ...commit, digest, signature });
  }

  #twinOf(honest: Proposal): Twin | null {
    const honestDigest = proposalDigest(honest);
    if (this.#twin?.honestDigest !== honestDigest) {
      const proposal = withLastChanged(honest, this.#lie === 'forge' ? forged : padded);
      this.#twin = proposal && { honestDigest, proposal, digest: proposalDigest(proposal) };
    }
    return this.#twin;
  }
}

/** Null for a configuration block, so that the liar can be removed. */
function withLastChanged(proposal: Proposal, change: (envelope: Uint8Array) => Uint8Array): Proposal | null {
  const payload = decodeProposalPayload(proposal.payload);
  const data = common.BlockData.deserializeBinary(payload.data);
  const all = data.getDataList_asU8();
  const last = all.at(-1);
  if (last === undefined || EnvelopeView.fromBytes(last).channelHeader.type === common.HeaderType.CONFIG) {
    return null;
  }
  const changed = [...all.slice(0, -1), change(last)];
  data.setDataList(changed);
  const { number, previousHash, dataHash } = BlockView.create(
    decodeProposalHeader(proposal.header),
    changed.map((bytes) => EnvelopeView.fromBytes(bytes)),
  );
  return {
    ...proposal,
    header: blockHeaderBytes(number, previousHash, dataHash),
    payload: encodeProposalPayload({ ...payload, data: data.serializeBinary() }),
  };
}

function padded(envelope: Uint8Array): Uint8Array {
  return Buffer.concat([envelope, UNKNOWN_FIELD]);
}

/** The same transaction with a signature that its creator never made. */
function forged(bytes: Uint8Array): Uint8Array {
  const envelope = common.Envelope.deserializeBinary(bytes);
  const signature = envelope.getSignature_asU8();
  envelope.setSignature(signature.map((byte, index) => (index === signature.length - 1 ? byte ^ 1 : byte)));
  return envelope.serializeBinary();
}
