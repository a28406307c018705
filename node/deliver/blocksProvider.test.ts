import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { until } from '#test/kit/until.ts';
import { BlocksProvider, type BlocksProviderOptions, type ProviderEvent } from './blocksProvider.ts';
import { type CensorshipModules, watchForCensorship } from './censorshipMonitor.ts';
import { HeaderReceiver } from './headerReceiver.ts';
import { ordererEndpoints } from './ordererEndpoints.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { plainClient, deliveringOrderer, withOrderers } from '#test/kit/orderer/deliveringOrderer.ts';

const CHANNEL = 'mychannel';
const org1 = makeOrganization('Org1MSP', 'peer');
const orderers = makeOrganization('OrdererMSP', 'orderer');
const config = channelConfig([org1], orderers);

function madeBlocks(count: number): readonly Uint8Array[] {
  const maker = new BlockMaker(orderers.node);
  return Array.from({ length: count }, (_, number) =>
    maker.next([number === 0 ? genesisEnvelope(CHANNEL, config) : Buffer.from(`data of ${number}`)]),
  );
}

const BLOCKS = madeBlocks(12);
const chainOf = (count: number): MemoryChain => new MemoryChain(CHANNEL, BLOCKS.slice(0, count));

/** A fake peer that pulls blocks and appends them to its chain. */
class Puller {
  readonly channelId = CHANNEL;
  bundle: ChannelBundle;
  height = 0;
  skippedMs = 0;
  readonly senders: (string | undefined)[] = [];
  readonly events: ProviderEvent[] = [];
  readonly traced: string[] = [];
  readonly provider: BlocksProvider;
  readonly stop = new AbortController();
  #blocks: AsyncIterator<ReceivedBlock> | null = null;

  constructor(addresses: readonly string[], options: BlocksProviderOptions = {}, consensusType?: string) {
    this.bundle = bundleOf(addresses, consensusType);
    this.provider = new BlocksProvider(
      { minimalReconnectIntervalMs: 1, connectionTimeoutMs: 2000, ...options },
      {
        chain: this,
        signer: org1.node,
        tracer: {
          ...NO_TRACER,
          deliverSubscribe: (_, from, { address }) => this.traced.push(`from ${from} at ${address}`),
          nodeEvent: ({ event, other }, stage) => this.traced.push(`${event} ${stage} at ${other?.address}`),
          deliverBlock: (_, { number }, { address }) => this.traced.push(`${number} of ${address}`),
        },
        connect: plainClient,
        now: () => Date.now() + this.skippedMs,
        onEvent: (event) => this.events.push(event),
        // Makes the provider try the orderers in the order of the configuration.
        random: () => 0,
      },
    );
  }

  /** Receives the next `count` blocks, and returns their numbers. */
  async take(count: number): Promise<readonly number[]> {
    this.#blocks ??= this.provider.blocks(this.stop.signal);
    const numbers: number[] = [];
    for (let taken = 0; taken < count; taken++) {
      const { value } = await this.#blocks.next();
      numbers.push(value.view.number);
      this.senders.push(value.sender?.address);
      this.height = value.view.number + 1;
    }
    return numbers;
  }

  /** Restarts the stream, as a peer does after it has rejected a block. */
  async again(): Promise<void> {
    await this.#blocks?.return?.();
    this.#blocks = null;
  }

  async end(): Promise<void> {
    this.stop.abort();
    await this.again();
  }

  get failures(): readonly string[] {
    return this.events.flatMap((event) => (event.kind === 'failed' ? [`${event.address}: ${event.reason}`] : []));
  }
}

function bundleOf(addresses: readonly string[], consensusType?: string): ChannelBundle {
  return ChannelBundle.fromConfig(CHANNEL, withOrderers(config, addresses, consensusType));
}

describe('pulling blocks from the ordering service', () => {
  it('switches to another orderer when the current orderer stops', async () => {
    await using first = await deliveringOrderer(chainOf(4));
    await using second = await deliveringOrderer(chainOf(8));
    const peer = new Puller([first.address, second.address]);
    expect(await peer.take(4)).toEqual([0, 1, 2, 3]);
    const more = peer.take(4);
    await first.stop();
    expect(await more).toEqual([4, 5, 6, 7]);
    expect(new Set(peer.senders.slice(0, 4))).toEqual(new Set([first.address]));
    expect(new Set(peer.senders.slice(4))).toEqual(new Set([second.address]));
    expect(peer.traced).toContain(`from 4 at ${second.address}`);
    expect(peer.traced.at(-1)).toBe(`7 of ${second.address}`);
    expect(peer.failures).toHaveLength(1);
    await peer.end();
  });

  it('reaches the third orderer without waiting for a timeout when the first two refuse connections', async () => {
    const dead = [await deliveringOrderer(chainOf(1)), await deliveringOrderer(chainOf(1))];
    await using third = await deliveringOrderer(chainOf(3));
    await Promise.all(dead.map((one) => one.stop()));
    const peer = new Puller([...dead.map(({ address }) => address), third.address], { connectionTimeoutMs: 3_600_000 });
    expect(await peer.take(3)).toEqual([0, 1, 2]);
    expect(peer.failures).toEqual(dead.map(({ address }) => expect.stringContaining(`no connection to ${address}`)));
    await peer.end();
  });

  it('reconnects after the shortest delay if an idle stream has worked for a while', async () => {
    const chains = [chainOf(1), chainOf(1), chainOf(2)] as const;
    await using first = await deliveringOrderer(chains[0]);
    await using second = await deliveringOrderer(chains[1]);
    await using third = await deliveringOrderer(chains[2]);
    const peer = new Puller([first.address, second.address, third.address]);
    await peer.take(1);
    const more = peer.take(1);
    chains[0].failure = 'no leader';
    await until(() => peer.traced.includes(`from 1 at ${second.address}`));
    peer.skippedMs = 60_000;
    chains[1].failure = 'no leader';
    await more;
    expect(peer.events.flatMap((event) => (event.kind === 'failed' ? event.failures : []))).toEqual([1, 1]);
    await peer.end();
  });

  it('keeps retrying until an orderer is available', async () => {
    const probe = await deliveringOrderer(chainOf(1));
    const { address } = probe;
    await probe.stop();
    const peer = new Puller([address], { connectionTimeoutMs: 50 });
    const blocks = peer.take(3);
    await until(() => peer.failures.length >= 2);
    await using _ = await deliveringOrderer(chainOf(3), address);
    expect(await blocks).toEqual([0, 1, 2]);
    const counts = peer.events.flatMap((event) => (event.kind === 'failed' ? [event.failures] : []));
    expect(counts).toEqual(counts.map((_one, index) => index + 1));
    await peer.end();
  });

  it('does not request blocks that other peers have sent in the meantime', async () => {
    await using first = await deliveringOrderer(chainOf(2));
    await using second = await deliveringOrderer(chainOf(8));
    const peer = new Puller([first.address, second.address]);
    await peer.take(2);
    const more = peer.take(1);
    peer.height = 6;
    await first.stop();
    expect(await more).toEqual([6]);
    expect(peer.traced).toContain(`from 6 at ${second.address}`);
    await peer.end();
  });

  it('requests a rejected block from another orderer', async () => {
    await using first = await deliveringOrderer(chainOf(8));
    await using second = await deliveringOrderer(chainOf(8));
    const peer = new Puller([first.address, second.address]);
    await peer.take(3);
    await peer.again();
    peer.provider.reject(3, 'no signature');
    expect(await peer.take(2)).toEqual([3, 4]);
    expect(peer.senders.at(-1)).toBe(second.address);
    expect(peer.failures[0]).toContain('block [3] could not be verified: no signature');
    await peer.end();
  });

  it('switches to another orderer when the current orderer reports a failure', async () => {
    const broken = chainOf(3);
    await using first = await deliveringOrderer(broken);
    await using second = await deliveringOrderer(chainOf(5));
    const peer = new Puller([first.address, second.address]);
    await peer.take(3);
    const more = peer.take(2);
    broken.failure = 'no leader';
    expect(await more).toEqual([3, 4]);
    expect(peer.failures[0]).toContain('SERVICE_UNAVAILABLE');
    await peer.end();
  });

  it('switches to the orderers of a new configuration at once', async () => {
    await using first = await deliveringOrderer(chainOf(3));
    await using second = await deliveringOrderer(chainOf(6));
    const peer = new Puller([first.address]);
    await peer.take(3);
    const more = peer.take(3);
    peer.provider.configChanged();
    peer.bundle = bundleOf([second.address]);
    peer.provider.configChanged();
    expect(await more).toEqual([3, 4, 5]);
    expect(peer.failures).toEqual([]);
    await peer.end();
  });

  it('stops on the abort signal, whatever it is waiting for', async () => {
    await using only = await deliveringOrderer(chainOf(1));
    const peer = new Puller([only.address], { connectionTimeoutMs: 50 });
    await peer.take(1);
    await peer.again();
    // Abort once while it waits for a block, and once while it waits to retry.
    for (const event of ['subscribed', 'failed'] as const) {
      peer.events.length = 0;
      const stop = new AbortController();
      const next = peer.provider.blocks(stop.signal).next();
      if (event === 'failed') {
        await only.stop();
      }
      await until(() => peer.events.at(-1)?.kind === event);
      stop.abort();
      expect(await next).toMatchObject({ done: true });
    }
  });
});

/** Another orderer sends the headers of blocks 1 to 11, one every 10 ms of virtual time. The censorship timeout is 35 ms. */
function watchBusyChannel(nextAt: (time: number) => number): Promise<string | null> {
  const stop = new AbortController();
  let time = 0;
  let checked = Promise.withResolvers<void>();
  const bundle = bundleOf(['other:7050'], 'BFT');
  const modules: CensorshipModules = {
    others: ordererEndpoints(bundle),
    bundle: () => bundle,
    now: () => time,
    progress() {
      checked.resolve();
      return { next: nextAt(time), waitingSince: 0 };
    },
    async *headers(_, from, signal) {
      signal.addEventListener('abort', () => checked.resolve());
      for (const block of BLOCKS.slice(from)) {
        yield BlockView.fromBytes(block);
        if (signal.aborted) {
          return;
        }
        checked = Promise.withResolvers();
        await checked.promise;
        time += 10;
      }
      stop.abort();
    },
  };
  return watchForCensorship({ timeoutMs: 35, minRetryMs: 1, maxRetryMs: 1 }, modules, stop.signal);
}

describe('a BFT orderer that withholds blocks', () => {
  it('leaves the orderer when another orderer proves that there are more blocks', async () => {
    await using silent = await deliveringOrderer(chainOf(3));
    await using honest = await deliveringOrderer(chainOf(6));
    const peer = new Puller([silent.address, honest.address], { blockCensorshipTimeoutMs: 40 }, 'BFT');
    expect(await peer.take(6)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(peer.failures[0]).toContain(`block censorship detected, endpoint: ${silent.address}`);
    expect(peer.traced).toContain(`delivery_refused began at ${silent.address}`);
    expect(peer.events[0]).toEqual({ kind: 'tolerant' });
    expect(peer.events).toContainEqual(expect.objectContaining({ kind: 'censored', address: silent.address }));
    expect(peer.senders.slice(3)).toEqual(Array.from({ length: 3 }, () => honest.address));
    await peer.end();
  });

  it('detects censorship even if the other orderers send new headers more often than the timeout', async () => {
    expect(await watchBusyChannel(() => 1)).toMatch(/^other:7050 has block \d, but block 1 was not received within/);
  });

  it('does not suspect an orderer that keeps sending blocks, although the others are always ahead', async () => {
    expect(await watchBusyChannel((time) => 1 + Math.floor(time / 20))).toBeNull();
  });

  it("does not leave the orderer because of another orderer's forged headers", async () => {
    const receiver = new HeaderReceiver(bundleOf(['orderer:7050'], 'BFT'));
    const forger = new BlockMaker(org1.node);
    const forged = [0, 1].map(() => BlockView.fromBytes(forger.next([Buffer.from('forged')])));
    async function* headers() {
      yield forged[1] as BlockView;
    }
    const follow = receiver.follow(headers(), 1, bundleOf(['orderer:7050']));
    await expect(follow).rejects.toMatchObject({ code: 'block_signature' });
    expect(receiver.last).toBeNull();
  });
});

describe('endpoints', () => {
  it("uses the organisations' orderer endpoints, with overrides applied", () => {
    const bundle = bundleOf(['orderer0:7050', 'orderer1:7050']);
    expect(ordererEndpoints(bundle).map(({ address }) => address)).toEqual(['orderer0:7050', 'orderer1:7050']);
    const elsewhere = { address: 'localhost:1', tlsRoots: 'roots' };
    expect(ordererEndpoints(bundle, new Map([['orderer1:7050', elsewhere]]))[1]).toEqual(elsewhere);
    const [configured] = ordererEndpoints(bundle);
    const sameRoots = new Map([['orderer0:7050', { address: 'localhost:1', tlsRoots: '' }]]);
    expect(ordererEndpoints(bundle, sameRoots)[0]).toEqual({ ...configured, address: 'localhost:1' });
  });

  it("falls back to the channel's global orderer addresses if no organisation lists any", () => {
    const none = ChannelBundle.fromConfig(CHANNEL, withOrderers(config, []));
    expect(ordererEndpoints(none).map(({ address }) => address)).toEqual(['localhost:7050']);
  });
});
