import { afterEach, describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { type DeliveringOrderer, deliveringOrderer } from '#test/kit/orderer/deliveringOrderer.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { until } from '#test/kit/until.ts';
import { GrpcCluster } from '../cluster/grpcCluster.ts';
import { blockOfDecision, proposalOfBlock, signProposal } from '../consensus/bft/proposals.ts';
import { BlockPuller } from './blockPuller.ts';

const network = new OrdererNetwork();
const genesisWith = (endpoints: readonly string[]) => network.genesis({ bft: {}, endpoints });
const genesis = genesisWith(['orderer.invalid:7050']);
const servers: DeliveringOrderer[] = [];

afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

/** Appends a block for each list of signers. Their IDs count from 1, and only 1 is a consenter. */
async function chainOf(start: readonly BlockView[], ...steps: (readonly Signer[])[]): Promise<BlockView[]> {
  const blocks = [...start];
  for (const signers of steps) {
    const next = { number: blocks.length, previousHash: (blocks.at(-1) as BlockView).hash };
    const block = BlockView.create(next, [EnvelopeView.fromBytes(network.transaction())]);
    const proposal = proposalOfBlock(block, Uint8Array.of(16, blocks.length), 0, 0);
    const signatures = await Promise.all(signers.map((signer, index) => signProposal(signer, index + 1, proposal)));
    blocks.push(blockOfDecision({ proposal, signatures }));
  }
  return blocks;
}

/** What a chain that starts with `own` has after pulling from orderers with these chains. */
async function pulled(
  own: readonly BlockView[],
  chains: readonly (readonly BlockView[])[],
  pull = (puller: BlockPuller, signal: AbortSignal) => puller.attested(signal),
): Promise<{ readonly hashes: readonly string[]; readonly warnings: readonly string[] }> {
  const held = chains.map(
    (blocks) =>
      new MemoryChain(
        'mychannel',
        blocks.map(({ bytes }) => bytes),
      ),
  );
  servers.push(...(await Promise.all(held.map((chain) => deliveringOrderer(chain)))));
  const blocks = [...own];
  const bundle = ChannelBundle.fromBlock(genesis);
  const chain = { channelId: 'mychannel', lastBlock: own.at(-1) ?? null, bundle: own.length > 0 ? bundle : null };
  const warnings: string[] = [];
  const stop = new AbortController();
  const warn = (message: string): void => {
    warnings.push(message);
    stop.abort();
  };
  const { dialer } = new GrpcCluster({ replication: { pullTimeoutMs: 60_000 } });
  const named = ChannelBundle.fromBlock(genesisWith(servers.map(({ address }) => address)));
  try {
    for await (const block of pull(
      new BlockPuller(chain, { dialer, signer: network.signer, warn }, named),
      stop.signal,
    )) {
      blocks.push(block);
      Object.assign(chain, { lastBlock: block, bundle });
    }
  } catch (error) {
    if (!stop.signal.aborted) {
      throw error;
    }
  }
  return { hashes: hashesOf(blocks), warnings };
}

const hashesOf = (blocks: readonly BlockView[]): string[] => blocks.map(({ hash }) => hex(hash));
const [consenter, liar] = [[network.signer], [network.ordererOrg.other]];
const good = await chainOf([genesis], consenter, consenter);

const onboard = (puller: BlockPuller, signal: AbortSignal) => puller.upTo(2, signal);

describe('a block puller among BFT orderers', () => {
  it('ignores the longer chain that one orderer has made up', async () => {
    const invented = await chainOf([genesis], liar, liar, liar);
    expect(await pulled([genesis], [invented, good, good, [genesis]])).toEqual({
      hashes: hashesOf(good),
      warnings: [],
    });
  });

  it('pulls signed blocks even if only one orderer has them', async () => {
    expect((await pulled([genesis], [good, [genesis], [genesis]])).hashes).toEqual(hashesOf(good));
  });

  it('reports an orderer that shows a signed header and withholds the blocks before it', async () => {
    const withheld = new MemoryChain(
      'mychannel',
      good.map(({ bytes }) => bytes),
    );
    const read = withheld.block.bind(withheld);
    withheld.block = (number) => (number === 1 ? new Promise(() => {}) : read(number));
    servers.push(await deliveringOrderer(withheld));
    const { address } = servers[0] as DeliveringOrderer;
    const chain = { channelId: 'mychannel', lastBlock: genesis, bundle: ChannelBundle.fromBlock(genesis) };
    const warnings: string[] = [];
    const { dialer } = new GrpcCluster({ replication: { pullTimeoutMs: 100 } });
    const modules = { dialer, signer: network.signer, warn: (message: string) => warnings.push(message) };
    const puller = new BlockPuller(chain, modules, ChannelBundle.fromBlock(genesisWith([address])));
    // On a slow machine the header may be late too.
    await until(async () => {
      await Array.fromAsync(puller.attested(new AbortController().signal));
      return warnings.some((one) => one.includes(`Block censorship detected, block source endpoint: ${address}`));
    });
    expect(warnings.at(-1)).toContain('cannot pull block 1 from any orderer');
  });

  it("refuses a block with a signature that is not a consenter's", async () => {
    const padded = await chainOf([genesis], [...consenter, ...liar]);
    expect(await pulled([genesis], [padded])).toEqual({
      hashes: hashesOf([genesis]),
      warnings: [expect.stringContaining("block 1 has a signature that is repeated or not a consenter's")],
    });
  });

  it('accepts a genesis block only if more than f orderers serve it', async () => {
    const others = ['a', 'b', 'c'].map((name) => [genesisWith([`${name}.invalid:7050`])]);
    expect(await pulled([], [good, ...others], onboard)).toEqual({
      hashes: [],
      warnings: [expect.stringContaining('but 2 orderers must agree')],
    });
    // The same four orderers as before, and one more witness.
    expect((await pulled([], [good], onboard)).hashes).toEqual(hashesOf(good));
  });
});
