import { afterEach, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { type DeliveringOrderer, deliveringOrderer } from '#test/kit/orderer/deliveringOrderer.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { until } from '#test/kit/until.ts';
import { BlockWriter } from '../blockWriter.ts';
import { GrpcCluster } from '../cluster/grpcCluster.ts';
import { BlockPuller } from './blockPuller.ts';

const network = new OrdererNetwork();
/** The same channel after its ordering organisation has got a new CA. */
const renewed = new OrdererNetwork(network.org1, makeOrganization('OrdererMSP', 'orderer'));
const genesis = network.genesis();
const servers: DeliveringOrderer[] = [];
const NEVER = new AbortController().signal;

afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

/** Continues a chain. Each step is a signer, for a block with one transaction, or that and the network of a new configuration. */
async function chainOf(start: readonly BlockView[], ...steps: (Signer | [Signer, OrdererNetwork])[]) {
  const blocks = [...start];
  for (const step of steps) {
    const [signer, next] = Array.isArray(step) ? step : [step, null];
    const writer = new BlockWriter(blocks.at(-1) as BlockView, signer);
    const envelope = next === null ? network.transaction() : genesisEnvelope('mychannel', next.config());
    blocks.push(
      await writer.finish(writer.create([EnvelopeView.fromBytes(envelope)]), new Uint8Array(0), next !== null),
    );
  }
  return blocks;
}

const good = await chainOf([genesis], network.signer, [network.signer, renewed], renewed.signer, renewed.signer);
const holding = (blocks: readonly BlockView[]) =>
  new MemoryChain(
    'mychannel',
    blocks.map(({ bytes }) => bytes),
  );

/** A puller for a chain that has only the genesis block. */
async function pulling(sources: readonly MemoryChain[], pullTimeoutMs = 60_000) {
  servers.push(...(await Promise.all(sources.map((source) => deliveringOrderer(source)))));
  const chain = { channelId: 'mychannel', lastBlock: genesis, bundle: ChannelBundle.fromBlock(genesis) };
  const warnings: string[] = [];
  const { dialer } = new GrpcCluster({ replication: { pullTimeoutMs, retryTimeoutMs: 10 } });
  const puller = new BlockPuller(
    chain,
    { dialer, signer: network.signer, warn: (message) => warnings.push(message) },
    ChannelBundle.fromBlock(network.genesis({ endpoints: servers.map(({ address }) => address) })),
  );
  const pulled = [genesis];
  const append = async (blocks: AsyncIterable<BlockView>): Promise<void> => {
    for await (const block of blocks) {
      pulled.push(block);
      chain.lastBlock = block;
      chain.bundle = isConfigBlock(block) ? ChannelBundle.fromBlock(block) : chain.bundle;
    }
  };
  return { puller, pulled, append, warnings };
}

const bytesOf = (blocks: readonly BlockView[]) => blocks.map(({ bytes }) => Buffer.from(bytes).toString('base64'));

describe('a block puller', () => {
  it('verifies each block under the configuration before it, and stops at the requested block', async () => {
    const { puller, pulled, append } = await pulling([holding(good)]);
    await append(puller.upTo(3, NEVER));
    expect(bytesOf(pulled)).toEqual(bytesOf(good.slice(0, 4)));
  });

  it.each<[string, () => Promise<BlockView[]>, string]>([
    ['the signature of a replaced CA', () => chainOf(good.slice(0, 3), network.signer), 'block 3: .*signature'],
    ['the signature of a peer', () => chainOf(good.slice(0, 3), network.org1.node), 'block 3: '],
    [
      'the hash of another predecessor',
      async () => [...good.slice(0, 3), ...(await chainOf(good.slice(0, 2), renewed.signer, renewed.signer)).slice(3)],
      'block 3: the previous block hash',
    ],
    [
      'other data than its header says',
      async () => {
        const { number, previousHash, dataHash, metadata } = good[3] as BlockView;
        const data = [network.transaction()];
        return [...good.slice(0, 3), BlockView.fromParts({ number, previousHash, dataHash, metadata, data })];
      },
      'block 3: the data hash',
    ],
  ])('refuses a block with %s, and pulls it from the next orderer that has it', async (_, faulty, reason) => {
    const behind = holding(good.slice(0, 1));
    const { puller, pulled, append, warnings } = await pulling([holding(await faulty()), behind]);
    const done = append(puller.upTo(4, NEVER));
    await until(() => warnings.length > 0);
    expect(warnings[0]).toMatch(new RegExp(`cannot pull block 3 from any orderer.*${servers[0]?.address}: ${reason}`));
    expect(puller.problem).toContain(`${servers[1]?.address}: its last block is 0`);
    behind.add(...good.slice(1).map(({ bytes }) => bytes));
    await done;
    expect([bytesOf(pulled), puller.problem]).toEqual([bytesOf(good), null]);
  });

  it('leaves an orderer that stalls in the middle of a stream', async () => {
    const [stalling, behind] = [holding(good), holding(good.slice(0, 1))];
    const read = stalling.block.bind(stalling);
    const released = Promise.withResolvers<null>();
    stalling.block = (number) => (number === 2 ? released.promise : read(number));
    const { puller, pulled, append } = await pulling([stalling, behind], 150);
    const done = append(puller.upTo(4, NEVER));
    await until(() => puller.problem?.includes('no block within 150 ms') === true);
    behind.add(...good.slice(1).map(({ bytes }) => bytes));
    await done;
    released.resolve(null);
    expect(pulled).toHaveLength(5);
  });

  it("reports with Go's message that the channel's policy forbids it to pull blocks", async () => {
    const { puller, append, warnings } = await pulling([Object.assign(holding(good), { denial: 'not a reader' })]);
    const stop = new AbortController();
    const retrying = append(puller.upTo(1, stop.signal)).catch(() => {});
    await expect
      .poll(() => warnings[0])
      .toMatch(/Received status:FORBIDDEN from \S+: forbidden pulling the channel channel=mychannel/);
    stop.abort();
    await retrying;
  });

  it('catches up from an orderer that has no leader', async () => {
    const source = holding(good);
    source.failure = 'no leader';
    const { puller, pulled, append } = await pulling([source]);
    await append(puller.available(NEVER));
    expect(pulled).toHaveLength(5);
  });

  it('streams new blocks up to the next configuration block', async () => {
    const source = holding(good.slice(0, 1));
    const { puller, pulled, append } = await pulling([source]);
    const done = append(puller.live(NEVER));
    await until(() => source.waiting > 0);
    source.add(...good.slice(1).map(({ bytes }) => bytes));
    await done;
    expect(pulled).toHaveLength(3);
  });

  it('fails with the abort reason if its signal is aborted while it retries', async () => {
    const { puller, append, warnings } = await pulling([holding(good.slice(0, 1))]);
    const stop = new AbortController();
    const done = append(puller.upTo(4, stop.signal));
    await until(() => warnings.length > 0);
    stop.abort(new Error('halted'));
    await expect(done).rejects.toThrow('halted');
  });

  it('finds the last configuration block of the longest chain, and returns null once it has that block', async () => {
    const { puller, append } = await pulling([holding(good.slice(0, 2)), holding(good)]);
    expect((await puller.lastConfig(NEVER))?.hash).toEqual(good[2]?.hash);
    await append(puller.upTo(2, NEVER));
    expect(await puller.lastConfig(NEVER)).toBeNull();
  });

  it('does not trust a last configuration block that no orderer of the channel signed', async () => {
    const { puller } = await pulling([holding(await chainOf([genesis], [renewed.signer, renewed]))]);
    await expect(puller.lastConfig(NEVER)).rejects.toThrow(/cannot pull the last configuration block.*block 1: /);
  });
});
