import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockWriter } from '#node/orderer/blockWriter.ts';
import { MessageProcessor } from '#node/orderer/messageProcessor.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { openFileVerifier } from './fileVerifier.ts';

/** What the verifier has made of the orderers' signatures of the last block. */
async function lastState(...blocks: BlockView[]): Promise<'verified' | 'invalid' | 'not_checked'> {
  const verifier = await openFileVerifier({ path: null, stored: new Map() }, async () => null);
  const take = (block: BlockView) =>
    verifier.take([{ copy: 'peer0', channel: block.channel!, block, taking: 'collected' }]);
  for (const block of blocks.slice(0, -1)) {
    await take(block);
  }
  const last = blocks.at(-1)!;
  const { faults, channels } = await take(last);
  await verifier.close();
  if (faults.some(({ record }) => record.ftl.faults?.[0]?.kind === 'signatures')) {
    return 'invalid';
  }
  return channels.some(({ results }) => results.runs.some(({ hash }) => hash === hex(last.hash)))
    ? 'verified'
    : 'not_checked';
}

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
    expect(await lastState(genesis, migration)).toBe('verified');
    expect([await lastState(genesis, migration, next), await lastState(genesis, migration, afterGap)]).toEqual([
      'invalid',
      'invalid',
    ]);
  });

  it('does not use a configuration with invalid signatures to verify later blocks', async () => {
    const forged = BlockView.create({ number: 2, previousHash: migration.hash }, genesis.envelopes);
    const named = await new BlockWriter(migration, network.signer).finish(forged, Uint8Array.of(8, 1), true);
    const next = BlockView.create({ number: 3, previousHash: named.hash }, [
      EnvelopeView.fromBytes(network.transaction()),
    ]);
    const later = await new BlockWriter(named, network.signer).finish(next, Uint8Array.of(8, 1), false);
    expect([await lastState(genesis, migration, named), await lastState(genesis, migration, named, later)]).toEqual([
      'invalid',
      'not_checked',
    ]);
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
  for (const count of own.keys()) {
    expect(await lastState(genesis!, ...foreign, ...own.slice(0, count + 1))).toBe('verified');
  }
});

describe('the configuration in force', async () => {
  // Each network has its own orderer CA, so adopting the other network's configuration replaces the orderers.
  const [first, second] = [new OrdererNetwork(), new OrdererNetwork()];
  const genesis = first.genesis();
  const one = await signedAfter(genesis, first);

  it('does not verify a later block with a replaced configuration, even if the block refers to it', async () => {
    const replacing = await signedAfter(one, first, configOf(second, 1));
    expect(await lastState(genesis, one, replacing, await signedAfter(one, first, undefined, 4))).toBe('invalid');
  });

  it('prefers the verified configuration if two have the same block number', async () => {
    const foreign = await signedAfter(await signedAfter(second.genesis(), second), second, configOf(second, 7));
    const own = await signedAfter(one, first, configOf(first, 1));
    expect(await lastState(foreign, genesis, one, own, await signedAfter(own, first))).toBe('verified');
  });

  it('checks the next configuration after a peer that is behind has repeated a block', async () => {
    const two = await signedAfter(one, first);
    expect(await lastState(genesis, one, two, one, await signedAfter(two, second, configOf(second, 9)))).toBe(
      'invalid',
    );
  });

  it("keeps a quiet channel's configuration while 70 other channels are created", async () => {
    const others = Array.from({ length: 70 }, (_, at) => first.genesis({ channelId: `other${at}` }));
    expect(await lastState(genesis, ...others, one)).toBe('verified');
  });
});
