import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ChainParts } from '../kit/blocks/configTransaction.ts';
import {
  CraftedChain,
  disputedChain,
  extremeChain,
  LAST_BLOCK_CASES,
  olderChain,
  TOO_MANY_ELEMENTS,
} from '../kit/blocks/disputedChain.ts';
import { titledCodes } from '../kit/blocks/legacyChain.ts';
import { packBlocks } from '../kit/blocks/packedBlocks.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { chainInfo } from './channel.ts';
import { GoTools } from './goTools.ts';
import type { Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { organizationOf } from './organizationOf.ts';
import { type ValidatingPeer, VALIDATOR, validatingPeer } from './validatingPeer.ts';

const CHANNEL = 'disputed';

const commitAll = (peer: ValidatingPeer, blocks: readonly Uint8Array[]): Promise<BlockView[]> =>
  Promise.all(blocks.map((block) => peer.commit(block)));

const hashesOf = (blocks: readonly BlockView[]) => blocks.map(({ commitHash }) => hex(commitHash!));

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(cases)('blocks that releases of Fabric disagree about (%s)', (_, tools) => {
  const isCurrent = tools.hasFixOf('3.1.6');
  let network: InteropNetwork;
  let parts: ChainParts;

  beforeAll(async () => {
    network = await InteropNetwork.start(tools, {
      material: 'ours',
      unused: ['orderer.example.com', VALIDATOR, 'peer0.org2.example.com'],
      organizations: { Org1: 1, Org2: 1 },
    });
    parts = {
      channelId: CHANNEL,
      org1: organizationOf(network, 'Org1'),
      org2: organizationOf(network, 'Org2'),
      orderers: organizationOf(network, 'Orderer'),
      ordererAddress: `127.0.0.1:${network.orderer.port}`,
    };
  });
  afterAll(() => network[Symbol.asyncDispose]());

  async function storedBy(maker: Maker, { blocks: [genesis, ...blocks] }: CraftedChain): Promise<BlockView[]> {
    await using peer = await validatingPeer(network, CHANNEL, genesis!, maker);
    return await commitAll(peer, blocks);
  }

  it.each([
    ['thresholds and combined principals', disputedChain],
    ['very deep and very long policies', extremeChain],
  ])('gives the codes of 3.1.6 for %s, and Go gives those of its release', async (__, make) => {
    const chain = make(parts);
    const [theirs, ours] = [await storedBy('go', chain), await storedBy('ours', chain)];
    expect(titledCodes(theirs)).toEqual(chain.expected[isCurrent ? 'current' : 'older']);
    expect(titledCodes(ours)).toEqual(chain.expected.current);
    expect(hashesOf(ours).at(-1) === hashesOf(theirs).at(-1)).toBe(isCurrent);
  });

  it.each(Object.entries({ ...LAST_BLOCK_CASES, 'a configuration of 100,001 elements': TOO_MANY_ELEMENTS }))(
    'treats a block with %s as 3.1.6 does',
    async (__, { build, since, isCommitted, isValidInFabric2, refusal }) => {
      const chain = new CraftedChain(parts);
      await build(chain);
      /** The code of the last block's first transaction; null if the peer refuses the block. */
      const lastOn = async (maker: Maker): Promise<string | null> => {
        await using peer = await validatingPeer(network, CHANNEL, chain.blocks[0]!, maker);
        await commitAll(peer, chain.blocks.slice(1, -1));
        const last = await peer.attempt(chain.blocks.at(-1)!, refusal);
        return last && last.validationCodeName(0);
      };
      const [theirs, ours] = [await lastOn('go'), await lastOn('ours')];
      const current = isCommitted ? 'ENDORSEMENT_POLICY_FAILURE' : null;
      const older = !isCommitted || (isValidInFabric2 === true && !tools.isAtLeast('3.0.0')) ? 'VALID' : null;
      expect({ ours, theirs }).toEqual({ ours: current, theirs: tools.hasFixOf(...since) ? current : older });
    },
    // The large configuration takes long to build and to validate.
    360_000,
  );

  it.each(isCurrent ? [] : ['verifies and takes over'])('%s a ledger with the older verdicts', async () => {
    const chain = await olderChain(parts);
    await using peer = await validatingPeer(network, CHANNEL, chain.blocks[0]!, 'go');
    const theirs = await commitAll(peer, chain.blocks.slice(1));
    expect(titledCodes(theirs)).toEqual(chain.expected.older);
    // This is how `test/vectors/older-rules/blocks.br` is made.
    if (process.env['TEST_RECORD_TO'] !== undefined) {
      await network.peerOf(VALIDATOR).run('channel', 'fetch', '0', network.file('0.block'), '-c', CHANNEL);
      const blocks = [readFileSync(network.file('0.block')), ...theirs.map(({ bytes }) => bytes)];
      writeFileSync(process.env['TEST_RECORD_TO'], brotliCompressSync(packBlocks(blocks)));
    }
    const state = await peer.state();
    const info = await chainInfo(network.peerOf(VALIDATOR), CHANNEL);

    const { data } = network.folder.node(VALIDATOR);
    const verified = await runFtl(['ledger', 'verify', '--ledger', join(data, 'ledgersData'), '--channel', CHANNEL]);
    expect([verified.status, verified.stdout]).toEqual([0, expect.stringContaining('hold only under older releases')]);

    await network.replaceNode(VALIDATOR, 'ours');
    expect(await chainInfo(network.peerOf(VALIDATOR), CHANNEL)).toEqual(info);
    expect(network.log(VALIDATOR)).toContain('the configuration in force was accepted under Fabric up to 3.1.5');
    const shown = await runFtl(['ledger', 'show', '--ledger', data, 'state', 'open']);
    expect([state.filter(({ namespace }) => namespace === 'open').length, shown.stdout]).toEqual([
      1,
      expect.stringContaining('"key":"a"'),
    ]);
  });
});
