import { common } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { memoised } from '#base/memoised.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { type Config, encodeConfig } from '#fabric/channel/configGroup.ts';
import { envelopeNotWellFormed, isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { verifyChain } from '#fabric/validation/verifyBlock.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { lastConfigOf } from '../../blockWriter.ts';
import { CreatorCheck } from '#fabric/ordering/creatorCheck.ts';
import { configEnvelopeOf } from '../../messageProcessor.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { ConsenterSupport } from '../consenter.ts';
import { decodeSignatureMessage, signedBytes } from './core/digests.ts';
import type { Proposal, Signature, SignedViewData } from './core/messages.ts';
import type { SignedContent } from './core/nodeTypes.ts';
import { decodeViewMetadata } from './core/wire.ts';
import { blockOfProposal, headerOf, proposedSlots, signedMetadataOf, signerIn, viewMetadataIn } from './proposals.ts';
import { type BftRequest, isConfig, requestIdOf, requestOf } from './requests.ts';

/** The request in the pool, if it was verified under the configuration in force. */
export type Pooled = (id: string) => BftRequest | undefined;

/** Checks what other consenters send, under the configuration in force. Their bytes are hostile, so every error is a refusal. */
export class Verifier {
  readonly #support: ConsenterSupport;
  readonly #pooled: Pooled;
  readonly #intact = new WeakSet<BlockView>();
  /** Ignores expiry and maintenance mode. A request that Broadcast accepted just before either took effect must not make the leader a suspect. */
  readonly #creators = memoised(
    (bundle: ChannelBundle) => new CreatorCheck(bundle, { checkExpiration: false, ignoresMaintenance: true }),
  );

  constructor(support: ConsenterSupport, pooled: Pooled) {
    this.#support = support;
    this.#pooled = pooled;
  }

  /** A request that a consenter has forwarded. @throws why it may not be in a block */
  async request(envelope: EnvelopeView): Promise<BftRequest> {
    const { sequence } = this.#support.bundle;
    const malformed = envelopeNotWellFormed(envelope);
    if (malformed !== null) {
      throw new OrdererError('malformed', `the transaction ${malformed}`);
    }
    await this.#checkEnvelope(envelope);
    return requestOf(envelope, sequence);
  }

  /** @returns the IDs of its requests @throws why it is not a valid next block */
  async proposal(proposal: Proposal): Promise<readonly string[]> {
    const { bundle, height, lastBlock, channelId } = this.#support;
    if (proposal.verificationSequence !== bundle.sequence) {
      throw invalid(
        `expected verification sequence ${bundle.sequence}, but proposal has ${proposal.verificationSequence}`,
      );
    }
    const block = blockOfProposal(proposal);
    if (!sameBytes(headerOf(block), proposal.header)) {
      throw invalid('the block header is not encoded as DER');
    }
    verifyChain(block, { height, hash: lastBlock.hash }, channelId);
    this.#intact.add(block);
    const slots = proposedSlots(block, proposal.metadata, lastConfigOf(lastBlock));
    // Go's consenters read an empty slot of the last configuration as block 0.
    const mayBeEmpty = lastConfigOf(lastBlock) === 0 && !isConfigBlock(block);
    const fits = (slot: Uint8Array, at: number): boolean =>
      sameBytes(slot, slots[at]!) || (at === common.BlockMetadataIndex.LAST_CONFIG && slot.length === 0 && mayBeEmpty);
    if (block.metadata.length !== slots.length || !block.metadata.every(fits)) {
      throw invalid("the block's metadata does not match the proposal's view and the last configuration block");
    }
    const ids = block.envelopes.map(requestIdOf);
    await Promise.all(block.envelopes.map((envelope, index) => this.#checkProposed(envelope, ids[index]!, index)));
    return ids;
  }

  /** Whether a consenter has signed this proposal's block. A view change decides blocks on such signatures alone. */
  async commit(proposal: Proposal, signature: Signature): Promise<boolean> {
    try {
      const block = blockOfProposal(proposal);
      const { blockHeader, ordererBlockMetadata } = decodeSignatureMessage(signature.msg);
      if (
        !sameBytes(blockHeader, proposal.header) ||
        !sameBytes(ordererBlockMetadata, signedMetadataOf(block)) ||
        !sameBytes(viewMetadataIn(ordererBlockMetadata), proposal.metadata)
      ) {
        return false;
      }
      // Check the data hash too, because the signature covers the transactions only through the hash in the header.
      if (!this.#intact.has(block)) {
        verifyChain(block, { height: block.number, hash: null }, this.#support.channelId);
        this.#intact.add(block);
      }
    } catch {
      return false;
    }
    return (await this.signedContent(signature)) !== null;
  }

  /** The content that a commit signature covers; null if the signature is invalid. */
  async signedContent({ signer, value, msg }: Signature): Promise<SignedContent | null> {
    try {
      const message = decodeSignatureMessage(msg);
      const { viewId, latestSequence } = decodeViewMetadata(viewMetadataIn(message.ordererBlockMetadata));
      const isValid =
        signerIn(message.identifierHeader) === signer && (await this.#isSignedBy(signer, signedBytes(message), value));
      return isValid ? { view: viewId, seq: latestSequence, header: message.blockHeader } : null;
    } catch {
      return null;
    }
  }

  viewData({ signer, rawViewData, signature }: SignedViewData): Promise<boolean> {
    return this.#isSignedBy(signer, rawViewData, signature);
  }

  async #isSignedBy(id: number, data: Uint8Array, signature: Uint8Array): Promise<boolean> {
    const { bundle } = this.#support;
    const identity = bundle.consenterIdentity(id);
    const policy = bundle.policies.policy(POLICY_PATHS.ordererWriters);
    return identity !== null && policy !== null && (await policy.evaluate([{ identity, data, signature }])).satisfied;
  }

  async #checkProposed(envelope: EnvelopeView, id: string, index: number): Promise<void> {
    const known = this.#pooled(id);
    try {
      if (known === undefined || !sameBytes(known.bytes, envelope.bytes)) {
        await this.#checkEnvelope(envelope);
      }
    } catch (error) {
      throw invalid(`transaction ${index} (${id}): ${textOfError(error)}`);
    }
  }

  async #checkEnvelope(envelope: EnvelopeView): Promise<void> {
    const { bundle, channelId } = this.#support;
    const { channel } = envelope.channelHeader;
    if (channel !== channelId) {
      throw invalid(`request is for channel ${channel.slice(0, 256)} but expected channel ${channelId}`);
    }
    const refusal = typeRefusal(envelope);
    if (refusal !== null) {
      throw new OrdererError('unsupported_type', refusal);
    }
    await this.#creators(bundle).check(envelope, 0);
    if (isConfig(envelope)) {
      await this.#checkConfig(envelope);
    }
  }

  async #checkConfig(envelope: EnvelopeView): Promise<void> {
    const { config } = configEnvelopeOf(envelope);
    const computed = await this.#support.processConfig(envelope, { isProposed: true });
    const expected = configEnvelopeOf(computed.envelope).config as Config;
    if (config === null || !sameBytes(encodeConfig(config), encodeConfig(expected))) {
      throw invalid('pending config does not match calculated expected config');
    }
  }
}

/** Why the consenters refuse an envelope's type in a block; null if they accept it. */
export function typeRefusal({ channelHeader: { type, typeName } }: EnvelopeView): string | null {
  return type === common.HeaderType.ENDORSER_TRANSACTION || type === common.HeaderType.CONFIG
    ? null
    : `transaction of type ${typeName} is not allowed to be included in blocks`;
}

function invalid(reason: string): OrdererError {
  return new OrdererError('malformed', reason);
}
