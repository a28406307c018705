import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockWriter } from '#node/orderer/blockWriter.ts';
import { MessageProcessor } from '#node/orderer/messageProcessor.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { assemble } from '#test/kit/trace/assemble.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { changedBlock, realBlock } from '#test/kit/blocks/changedBlock.ts';
import { VERSIONS, vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { BlockSource } from './blockSource.ts';

const stateOf = (records: readonly StoredRecord[]) =>
  records.find(({ record }) => record.ftl.point === 'block.header')?.record.ftl.signatures?.state;

describe("orderers' signatures", () => {
  it.each(VERSIONS)('%s: verifies the signatures of every block after the first', (version) => {
    const source = new BlockSource();
    const states = vendoredRecording(version).blocks.map(({ bytes }) => stateOf(source.decode(bytes)));
    expect(states).toEqual(['not_checked', ...states.slice(1).map(() => 'verified')]);
  });

  it('does not check signatures without the configuration', () => {
    expect(stateOf(new BlockSource().decode(realBlock(37)))).toBe('not_checked');
  });

  it("reports invalid block signatures as a finding of the block's transactions", () => {
    const source = new BlockSource();
    source.decode(realBlock(0));
    const records = source.decode(changedBlock(realBlock(37), { data: (data) => data.toReversed() }));
    expect(stateOf(records)).toBe('invalid');
    const txId = records.find(({ record }) => record.ftl.point === 'block.tx')?.record.ftl.tx_id as string;
    const { findings } = assemble(records, { channel: 'mychannel', txId });
    expect(findings.map(({ code }) => code)).toContain('block_signature_invalid');
  });
});

describe('after a migration from Raft to BFT', async () => {
  const network = new OrdererNetwork();
  const channel = { endpoints: ['orderer.invalid:7050'], maintenance: true };
  const genesis = network.genesis({ ...channel, v3: true });
  const raft = ChannelBundle.fromBlock(genesis);
  const { node, other, client } = network.ordererOrg;
  const consenters = [node, other, client, network.org1.node].map((signer, at) =>
    Object.assign({ id: at + 1, signer }, network.server),
  );
  const update = await network.update(raft, { ...channel, bft: {} }, { consenters, creator: network.signer });
  const { envelope: config } = await new MessageProcessor(
    { checkExpiration: true, permittedTypes: new Set(['BFT']), now: () => new Date() },
    { signer: network.signer, bundle: () => raft, checkConsensus: () => undefined },
  ).processConfigUpdate(EnvelopeView.fromBytes(update));
  /** Returns the next block, signed by one orderer. Unless it is a configuration, it names block 0 as the last configuration. */
  const after = (last: BlockView, envelope: EnvelopeView) =>
    new BlockWriter(genesis, network.signer).finish(
      BlockView.create({ number: last.number + 1, previousHash: last.hash }, [envelope]),
      Uint8Array.of(8, 1),
      envelope === config,
    );
  const migration = await after(genesis, config);

  it.each([
    ['a block that names the old configuration', EnvelopeView.fromBytes(network.transaction())],
    ['a configuration that claims to follow the old one', config],
  ])("treats a single orderer's signature as invalid for %s", async (_what, envelope) => {
    const next = await after(migration, envelope);
    const afterGap = await after(next, envelope);
    for (const forged of [next, afterGap]) {
      const source = new BlockSource();
      const states = [genesis, migration, forged].map((block) => stateOf(source.recordsOf(block)));
      expect(states).toEqual(['not_checked', 'verified', 'invalid']);
    }
  });

  it('does not use a configuration with invalid signatures to verify later blocks', async () => {
    const source = new BlockSource();
    const forged = BlockView.create({ number: 2, previousHash: migration.hash }, genesis.envelopes);
    const named = await new BlockWriter(migration, network.signer).finish(forged, Uint8Array.of(8, 1), true);
    const next = BlockView.create({ number: 3, previousHash: named.hash }, [
      EnvelopeView.fromBytes(network.transaction()),
    ]);
    const later = await new BlockWriter(named, network.signer).finish(next, Uint8Array.of(8, 1), false);
    const states = [genesis, migration, named, later].map((block) => stateOf(source.recordsOf(block)));
    expect(states.slice(2)).toEqual(['invalid', 'not_checked']);
  });
});

const signedAfter = (last: BlockView, by: OrdererNetwork, config?: Uint8Array, number = last.number + 1) =>
  new BlockWriter(last, by.signer).finish(
    BlockView.create({ number, previousHash: last.hash }, [EnvelopeView.fromBytes(config ?? by.transaction())]),
    Uint8Array.of(8, 1),
    config !== undefined,
  );

/** @param sequences for each block after the first, its configuration's sequence, or null for a transaction block */
async function chainOf(sequences: readonly (number | null)[]): Promise<BlockView[]> {
  const network = new OrdererNetwork();
  const blocks = [network.genesis()];
  for (const sequence of sequences) {
    blocks.push(
      await signedAfter(blocks.at(-1)!, network, sequence === null ? undefined : configOf(network, sequence)),
    );
  }
  return blocks;
}

function configOf(network: OrdererNetwork, sequence: number): Uint8Array {
  const envelope = common.Envelope.deserializeBinary(network.genesis().data[0]!);
  const payload = common.Payload.deserializeBinary(envelope.getPayload_asU8());
  const config = common.ConfigEnvelope.deserializeBinary(payload.getData_asU8());
  config.getConfig()!.setSequence(sequence);
  payload.setData(config.serializeBinary());
  envelope.setPayload(payload.serializeBinary());
  return envelope.serializeBinary();
}

it("does not mark a channel's blocks invalid because of another network's configuration with the same channel name", async () => {
  const [genesis, ...own] = await chainOf([null, null, null, 1, null]);
  const [, ...foreign] = await chainOf([7, 8]);
  const source = new BlockSource();
  [genesis!, ...foreign].forEach((block) => source.recordsOf(block));
  expect(own.map((block) => stateOf(source.recordsOf(block)))).toEqual(own.map(() => 'verified'));
});

const lastState = (...blocks: BlockView[]) => {
  const source = new BlockSource();
  return blocks.map((block) => stateOf(source.recordsOf(block))).at(-1);
};

describe('the configuration in force', async () => {
  // Each network has its own orderer CA, so adopting the other network's configuration replaces the orderers.
  const [first, second] = [new OrdererNetwork(), new OrdererNetwork()];
  const genesis = first.genesis();
  const one = await signedAfter(genesis, first);

  it('does not verify a later block with a replaced configuration, even if the block refers to it', async () => {
    const replacing = await signedAfter(one, first, configOf(second, 1));
    expect(lastState(genesis, one, replacing, await signedAfter(one, first, undefined, 4))).toBe('invalid');
  });

  it('prefers the verified configuration if two have the same block number', async () => {
    const foreign = await signedAfter(await signedAfter(second.genesis(), second), second, configOf(second, 7));
    const own = await signedAfter(one, first, configOf(first, 1));
    expect(lastState(foreign, genesis, one, own, await signedAfter(own, first))).toBe('verified');
  });

  it('checks the next configuration after a peer that is behind has repeated a block', async () => {
    const two = await signedAfter(one, first);
    expect(lastState(genesis, one, two, one, await signedAfter(two, second, configOf(second, 9)))).toBe('invalid');
  });

  it("keeps a quiet channel's configuration while 70 other channels are created", () => {
    const others = Array.from({ length: 70 }, (_, at) => first.genesis({ channelId: `other${at}` }));
    expect(lastState(genesis, ...others, one)).toBe('verified');
  });
});
