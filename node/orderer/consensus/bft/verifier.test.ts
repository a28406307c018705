import { readFileSync } from 'node:fs';
import { common } from '@hyperledger/fabric-protos';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { hex } from '#base/bytes.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { encodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { verifyBlockSignatures } from '#fabric/validation/verifyBlock.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { CreatorCheck } from '#fabric/ordering/creatorCheck.ts';
import { configEnvelopeOf, MessageProcessor } from '../../messageProcessor.ts';
import type { ConsenterSupport } from '../consenter.ts';
import { checkedBftConfig } from '#fabric/ordering/bftConfig.ts';
import { encodeProposalPayload } from './core/digests.ts';
import type { Proposal } from './core/messages.ts';
import { encodeViewMetadata } from './core/wire.ts';
import { blockOfDecision, blockOfProposal, decisionOfBlock, proposalOfBlock, signProposal } from './proposals.ts';
import { type BftRequest, requestIdOf, requestOf } from './requests.ts';
import { Verifier } from './verifier.ts';

function verifierAfter(lastBlock: BlockView, bundle: ChannelBundle, pool: readonly BftRequest[] = []): Verifier {
  const support: Partial<ConsenterSupport> = {
    channelId: bundle.channelId,
    height: lastBlock.number + 1,
    lastBlock,
    bundle,
    // Whatever a verifier accepts, it must still accept when all certificates have expired.
    processConfig: (envelope, check) => processorOf(bundle, new Date('2200-01-01')).processConfig(envelope, check),
  };
  return new Verifier(support as ConsenterSupport, (id) => pool.find((request) => request.id === id));
}

function processorOf(bundle: ChannelBundle, clock = new Date()): MessageProcessor {
  return new MessageProcessor(
    { checkExpiration: true, permittedTypes: new Set(), now: () => clock },
    { signer: network.signer, bundle: () => bundle, checkConsensus: () => {} },
  );
}

const network = new OrdererNetwork();

const recorded = (number: number): BlockView => {
  const url = new URL(`../../../../test/vectors/fabric-incidents-bft/blocks/trade_${number}.block`, import.meta.url);
  const block = BlockView.fromBytes(readFileSync(url));
  // A peer has added validation codes and a commit hash.
  return block.withMetadata(block.metadata.map((slot, index) => (index < 2 ? slot : new Uint8Array(0))));
};

const viewMetadata = (viewId: number) =>
  encodeViewMetadata({
    viewId,
    latestSequence: 1,
    decisionsInView: 0,
    blackList: [],
    prevCommitSignatureDigest: new Uint8Array(0),
  });

const envelopeOf = (payload: Uint8Array, signature: Uint8Array) =>
  new WireWriter().bytes(1, payload).bytes(2, signature).finish();

/** The payload of a proposal whose lists have this many empty entries. */
const listsOf = (data: number, metadata: number) =>
  encodeProposalPayload({ data: Buffer.from('\n\0'.repeat(data)), metadata: Buffer.from('\n\0'.repeat(metadata)) });

/** A copy, as if it had come over the network. */
const propose = (block: BlockView, lastConfig = 0, sequence = 0): Proposal => ({
  ...proposalOfBlock(block, viewMetadata(0), lastConfig, sequence),
});

const listOf = (all: readonly Uint8Array[]) =>
  all.reduce((list, one) => list.element(1, one), new WireWriter()).finish();

describe("blocks of Go's BFT orderers", () => {
  it("verifies Go's blocks as proposals with their commit signatures, and assembles and writes them byte for byte", async () => {
    let [previous, bundle] = [recorded(0), ChannelBundle.fromBlock(recorded(0))];
    expect(checkedBftConfig(bundle).nodes).toEqual([1, 2, 3, 4]);
    expect(decisionOfBlock(previous, 0)).toMatchObject({ proposal: { verificationSequence: -1 }, signatures: [] });
    for (let number = 1; number <= 8; number++) {
      const block = recorded(number);
      const next = isConfigBlock(block) ? ChannelBundle.fromBlock(block) : bundle;
      const { proposal, signatures } = decisionOfBlock(block, next.sequence);
      const verifier = verifierAfter(previous, bundle);
      expect(signatures.length).toBeGreaterThanOrEqual(3);
      expect(await verifier.proposal({ ...proposal })).toHaveLength(block.data.length);
      for (const signature of signatures) {
        expect(await verifier.commit({ ...proposal }, signature)).toBe(true);
      }
      const own = proposalOfBlock(block, proposal.metadata, previous.lastConfig ?? 0, bundle.sequence);
      expect(hex(own.payload)).toBe(hex(proposal.payload));
      expect(hex(blockOfDecision({ proposal: own, signatures }).bytes)).toBe(hex(block.bytes));
      [previous, bundle] = [block, next];
    }
  });

  it.each([0, 1])(
    "refuses a block whose signed value is truncated %i bytes after the last configuration's number",
    async (more) => {
      const block = recorded(1);
      const slot = common.Metadata.deserializeBinary(block.metadata[0]!);
      const value = slot.getValue_asU8();
      const cut = 2 + value[1]! + more;
      slot.setValue(value.slice(0, cut));
      for (const one of slot.getSignaturesList()) {
        one.setIdentifierHeader(new Uint8Array([...value.subarray(cut), ...one.getIdentifierHeader_asU8()]));
      }
      const divided = block.withMetadata(block.metadata.with(0, slot.serializeBinary()));
      await expect(verifyBlockSignatures(divided, ChannelBundle.fromBlock(recorded(0)))).rejects.toThrow(
        'OrdererBlockMetadata',
      );
    },
  );
});

describe('the verifier of a BFT consenter', () => {
  const channel = { bft: {}, endpoints: ['orderer.invalid:7050'] };
  const genesis = network.genesis(channel);
  const bundle = ChannelBundle.fromBlock(genesis);
  const verifier = verifierAfter(genesis, bundle);
  const stranger = makeOrganization('OtherMSP', 'peer').client;
  const blockOf = (envelopes: readonly Uint8Array[], previousHash = genesis.hash, number = 1) =>
    BlockView.create(
      { number, previousHash },
      envelopes.map((bytes) => EnvelopeView.fromBytes(bytes)),
    );
  const configFrom = async (update: Uint8Array) =>
    (await processorOf(bundle).processConfigUpdate(EnvelopeView.fromBytes(update))).envelope;
  const good = network.transaction();
  const forged = envelopeOf(
    EnvelopeView.fromBytes(good).payloadBytes,
    EnvelopeView.fromBytes(network.transaction()).signature,
  );

  afterAll(() => vi.restoreAllMocks());

  it.each<[string, () => Proposal, string]>([
    ['another number', () => propose(blockOf([good], genesis.hash, 2)), 'expected block 1'],
    ['another previous hash', () => propose(blockOf([good], new Uint8Array(32))), 'previous block hash'],
    ['no transactions', () => propose(blockOf([])), 'no transactions'],
    ['a forged signature', () => propose(blockOf([network.transaction(), forged])), 'transaction 1'],
    ['a stranger', () => propose(blockOf([network.transaction({ creator: stranger })])), 'permission denied'],
    ['another channel', () => propose(blockOf([good, network.transaction({ channelId: 'x' })])), 'for channel x'],
    ['another last configuration', () => propose(blockOf([good]), 1), "block's metadata"],
    ['another view than its block', () => ({ ...propose(blockOf([good])), metadata: viewMetadata(1) }), "block's meta"],
    ['another configuration sequence', () => propose(blockOf([good]), 0, 1), 'verification sequence 0'],
    [
      'other data than its header',
      () => ({ ...propose(blockOf([good])), payload: propose(blockOf([network.transaction()])).payload }),
      'data hash',
    ],
    ['countless entries', () => ({ ...propose(blockOf([good])), payload: listsOf(100_001, 0) }), '100000 entries'],
    ['huge metadata', () => ({ ...propose(blockOf([good])), payload: listsOf(1, 40_000) }), 'more than 65536 bytes'],
    ['a payload that is not one', () => ({ ...propose(blockOf([good])), payload: good }), 'proposal payload'],
  ])('refuses a proposal with %s', async (_, proposal, reason) => {
    await expect(verifier.proposal(proposal())).rejects.toThrow(reason);
  });

  it('accepts a proposal whose deprecated last-configuration metadata is empty, but not if it is wrong', async () => {
    const proposal = propose(blockOf([good]));
    const { data, metadata } = blockOfProposal(proposal);
    const withSlot = (slot: Uint8Array): Proposal => ({
      ...proposal,
      payload: encodeProposalPayload({ data: listOf(data), metadata: listOf(metadata.with(1, slot)) }),
    });
    expect(await verifier.proposal(withSlot(new Uint8Array(0)))).toHaveLength(1);
    await expect(verifier.proposal(withSlot(Uint8Array.of(1)))).rejects.toThrow("block's metadata");
  });

  it('refuses empty last-configuration metadata unless the last configuration is block 0, as Go does', async () => {
    const config = await configFrom(await network.update(bundle, { ...channel, maxMessageCount: 3 }));
    const proposal = propose(blockOf([config.bytes]));
    const { data, metadata } = blockOfProposal(proposal);
    const payload = encodeProposalPayload({ data: listOf(data), metadata: listOf(metadata.with(1, new Uint8Array())) });
    await expect(verifier.proposal({ ...proposal, payload })).rejects.toThrow("block's metadata");
  });

  it('does not verify a request again that is already in the pool, unless its bytes differ', async () => {
    const request = requestOf(EnvelopeView.fromBytes(good), 0);
    const pooling = verifierAfter(genesis, bundle, [request]);
    const check = vi.spyOn(CreatorCheck.prototype, 'check');
    expect(await pooling.proposal(propose(blockOf([good])))).toEqual([request.id]);
    expect(check).not.toHaveBeenCalled();
    await expect(pooling.proposal(propose(blockOf([forged])))).rejects.toThrow('permission denied');
  });

  it('accepts a configuration only if it is alone in its block and results from its update', async () => {
    const update = await network.update(bundle, { ...channel, maxMessageCount: 3 });
    const [config, copy] = [await configFrom(update), await configFrom(update)];
    expect(await verifier.proposal(propose(blockOf([config.bytes])))).toEqual([requestIdOf(copy)]);
    await expect(verifier.proposal(propose(blockOf([good, config.bytes])))).rejects.toThrow('must be alone');
    await expect(verifier.proposal(propose(blockOf([update])))).rejects.toThrow('CONFIG_UPDATE is not allowed');

    const other = await configFrom(await network.update(bundle, { ...channel, maxMessageCount: 4 }));
    const { channelHeader, signatureHeader } = config.payload.header!;
    const payload = new WireWriter()
      .message(1, (header) => header.bytes(1, channelHeader).bytes(2, signatureHeader))
      .bytes(2, encodeConfigEnvelope({ ...configEnvelopeOf(other), lastUpdate: update }))
      .finish();
    const swapped = envelopeOf(payload, await network.signer.sign(payload));
    await expect(verifier.proposal(propose(blockOf([swapped])))).rejects.toThrow('does not match calculated');
  });

  it('refuses a configuration that is concatenated with a transaction, because a block with both has the same hash', async () => {
    const config = await configFrom(await network.update(bundle, { ...channel, maxMessageCount: 3 }));
    const joined = new Uint8Array([...good, ...config.bytes]);
    await expect(verifier.proposal(propose(blockOf([joined])))).rejects.toThrow('the configuration is not encoded');
  });

  it('accepts a proposed update although the envelope that it would sign itself is too large', async () => {
    const update = EnvelopeView.fromBytes(
      await network.update(bundle, { ...channel, maxMessageCount: 3 }, { creator: network.signer }),
    );
    const room = bundle.orderer!.batchSize.absoluteMaxBytes - update.bytes.length - 100;
    const payload = new WireWriter().raw(update.payloadBytes).bytes(99, new Uint8Array(room)).finish();
    const padded = EnvelopeView.fromBytes(envelopeOf(payload, await network.signer.sign(payload)));
    await expect(processorOf(bundle).processConfigUpdate(padded)).rejects.toThrow('final checks');
    await expect(processorOf(bundle).processConfigUpdate(padded, { isProposed: true })).resolves.toMatchObject({
      sequence: 0,
    });
  });

  it("accepts a commit signature only from the consenter that it names, and only for that proposal's header, view and data", async () => {
    const proposal = propose(blockOf([good]));
    const signature = await signProposal(network.signer, 1, proposal);
    const other = propose(blockOf([network.transaction()]));
    expect(await verifier.commit(proposal, signature)).toBe(true);
    await verifyBlockSignatures(blockOfDecision({ proposal, signatures: [signature] }), bundle);
    const results = await Promise.all([
      verifier.commit(other, signature),
      verifier.commit({ ...proposal, payload: other.payload }, signature),
      verifier.commit({ ...proposal, metadata: viewMetadata(1) }, signature),
      verifier.commit(proposal, { ...signature, msg: good }),
      verifier.commit(proposal, await signProposal(network.ordererOrg.other, 1, proposal)),
      verifier.commit(proposal, await signProposal(network.signer, 2, proposal)),
      verifier.commit(proposal, { ...(await signProposal(network.signer, 2, proposal)), signer: 1 }),
    ]);
    expect(results).toEqual(results.map(() => false));
  });
});
