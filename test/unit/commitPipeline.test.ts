import { common } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker } from '../kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '../kit/channel/signedChannel.ts';
import { commitAll, testLedger } from './commitBlocks.ts';
import { BOTH, CHANNEL, codesOf, define, org1, org2, orderers, ownChannel, put, transaction } from './commitNetwork.ts';

const config = channelConfig([org1, org2], orderers);
const genesis = (of: Config): Uint8Array => new BlockMaker(orderers.node).next([genesisEnvelope(CHANNEL, of)]);

describe('the pipeline', () => {
  it.each([
    ['four blocks', {}, 4],
    ['as many blocks as it was told', { lookAhead: 2 }, 2],
    ['none without overlap', { overlap: false, lookAhead: 2 }, 0],
  ])('reads %s ahead of the block that is being committed', async (_what, options, ahead) => {
    await using channel = await ownChannel({ ...options, state: 'memory' });
    let taken = 0;
    function* source(): Generator<ReceivedBlock> {
      for (; taken < 8; taken++) {
        yield { view: BlockView.fromBytes(channel.maker.next([transaction([put('a')])])) };
      }
    }
    const most: number[] = [];
    let given = 0;
    for await (const _ of channel.pipeline.run(source())) {
      most.push(taken - given++);
    }
    expect(given).toBe(8);
    expect(Math.max(...most)).toBe(ahead);
  });

  it('commits blocks from only one source at a time, and is idle after the caller stops early', async () => {
    await using channel = await ownChannel({ state: 'memory' });
    const blocks = Array.from({ length: 4 }, (_, at) => {
      return { view: BlockView.fromBytes(channel.maker.next([transaction([put(`k${at}`)])])) };
    });
    for await (const { number } of channel.pipeline.run(blocks)) {
      expect(number).toBe(2);
      await expect(channel.pipeline.commit(blocks[1]!)).rejects.toMatchObject({ code: 'closed' });
      break;
    }
    expect(channel.ledger.height).toBe(6);
    expect(codesOf(await channel.block(transaction([put('after')])))).toEqual(['VALID']);
  });

  it('resumes with the configuration that is in the ledger', async () => {
    await using channel = await ownChannel({ state: 'memory' });
    const again = await BlockPipeline.open({}, { ledger: channel.ledger });
    expect(again.bundle?.channelId).toBe(CHANNEL);
    const [block] = await commitAll(again, [channel.maker.next([transaction([put('a')], { endorsers: [org1.node] })])]);
    expect(codesOf(block!)).toEqual(['ENDORSEMENT_POLICY_FAILURE']);
  });

  it('checks the first block after the genesis block like any other block', async () => {
    await using test = await testLedger({ channelId: CHANNEL });
    expect(test.pipeline.bundle).toBeNull();
    const maker = new BlockMaker(orderers.node);
    const blocks = [
      maker.next([genesisEnvelope(CHANNEL, config)]),
      maker.next([
        define({ name: 'basic', policy: BOTH }),
        transaction([put('a')]),
        transaction([put('a')], { epoch: 1 }),
      ]),
    ];
    const [, first] = await commitAll(test.pipeline, blocks);
    expect(codesOf(first!)).toEqual(['VALID', 'INVALID_CHAINCODE', 'BAD_COMMON_HEADER']);
  });
});

/** Returns the genesis block with these capabilities in one group. An empty list removes the capabilities. */
function withCapabilities(group: 'Application' | null, names: readonly string[]): Config {
  const message = new common.Capabilities();
  for (const name of names) {
    message.getCapabilitiesMap().set(name, new common.Capability());
  }
  const changed = (one: ConfigGroup): ConfigGroup => {
    const values = new Map(one.values);
    values.set('Capabilities', { ...values.get('Capabilities')!, value: message.serializeBinary() });
    return { ...one, values };
  };
  const root = config.channelGroup!;
  const application = root.groups.get('Application')!;
  const groups = new Map(root.groups).set('Application', changed(application));
  return { ...config, channelGroup: group === null ? changed(root) : { ...root, groups } };
}

describe('a channel that this node does not support', () => {
  it.each([
    ['with a capability that is not known', withCapabilities(null, ['V2_0', 'V9_9']), /V9_9/],
    ['with one of its applications', withCapabilities('Application', ['V2_0', 'V9_9']), /V9_9/],
  ])('refuses the genesis block: %s', async (_what, of, message) => {
    await using test = await testLedger({ channelId: CHANNEL });
    await expect(commitAll(test.pipeline, [genesis(of)])).rejects.toMatchObject({
      code: 'unsupported_capability',
      message: expect.stringMatching(message) as string,
    });
    expect(test.ledger.height).toBe(0);
  });

  it('refuses a configuration that cannot be used', async () => {
    await using test = await testLedger({ channelId: CHANNEL });
    const empty = { ...config, channelGroup: null };
    await expect(commitAll(test.pipeline, [genesis(empty)])).rejects.toMatchObject({ code: 'config_rejected' });
  });
});
