import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Registry } from 'prom-client';
import type { Signer } from '#fabric/crypto/sign.ts';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import type { JoinedChannel } from '#node/peer/joinedChannel.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { joinedPeer, type JoinedPeer, reached } from '#test/kit/peer/joinedPeer.ts';
import { CHANNEL, orderers, org1, org2, transaction } from '#test/unit/commitNetwork.ts';
import { defineCollections, endorsedData, hashed, type TestCollection, txIdOf } from '#test/unit/privateDataBlocks.ts';
import { PeersOfChannel, type TestGossip } from '#test/unit/privateDataPeers.ts';
import { PrivateDataExchange } from './privateDataExchange.ts';
import { PrivateDataMetrics } from './privateDataMetrics.ts';

const BOTH: TestCollection = { name: 'both', members: "OR('Org1MSP.member','Org2MSP.member')" };
const OF_ORG1 = '_implicit_org_Org1MSP';

interface ExchangingPeer extends AsyncDisposable {
  readonly gossip: TestGossip;
  readonly peer: JoinedPeer;
  readonly channel: JoinedChannel;
  readonly metrics: Registry;
  value(collection: string, key: string): Promise<string | null>;
}

/** Peers of one channel that exchange private data, without gRPC and orderers. */
class PrivateDataNetwork {
  readonly gossip = new PeersOfChannel();
  readonly #maker = new BlockMaker(orderers.node);
  readonly #blocks: Uint8Array[];
  readonly #peers: ExchangingPeer[] = [];

  constructor(collections: readonly TestCollection[]) {
    const genesis = this.#maker.next([genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers))]);
    this.#blocks = [genesis, this.#maker.next([defineCollections(collections)])];
  }

  async start(signer: Signer, { pullRetryMs = 60_000 } = {}): Promise<ExchangingPeer> {
    const metrics = new Registry();
    const { mspId } = signer;
    const gossip = this.gossip.add(signer, () => peer.channels.channel(CHANNEL)?.height ?? 0);
    const reconciliation = { batchSize: 10, intervalMs: 60_000, deprioritizedIntervalMs: 3_600_000 };
    const exchange = new PrivateDataExchange(
      { mspId, btlPullMargin: 10, reconciliation, pushAckTimeoutMs: 3000 },
      {
        known: gossip,
        messenger: gossip,
        metrics: new PrivateDataMetrics(metrics),
        channel: (id) => peer.channels.channel(id),
        log: { info: () => {}, warn: (details) => peer.failures.push(details) },
      },
    );
    exchange.start();
    const peer = await joinedPeer(
      this.#blocks,
      { mspId, privateDataPull: { pullRetryMs, skipInvalidTransactions: false } },
      { privateDataSource: (id) => exchange.source(id) },
    );
    const channel = await peer.channels.join(BlockView.fromBytes(this.#blocks[0] as Uint8Array));
    await reached(channel, this.#blocks.length - 1);
    const started: ExchangingPeer = {
      gossip,
      peer,
      channel,
      metrics,
      async value(collection, key) {
        const found = await channel.ledger.state.get(privateNamespace('basic', collection), key);
        return found === null ? null : Buffer.from(found.value).toString();
      },
      async [Symbol.asyncDispose]() {
        await exchange.close();
        await peer[Symbol.asyncDispose]();
      },
    };
    this.#peers.push(started);
    return started;
  }

  /** Sends a block to all peers, and does not wait for them. */
  order(...data: Uint8Array[]): number {
    const { number } = this.#maker;
    const block = this.#maker.next(data);
    this.#blocks.push(block);
    for (const { peer } of this.#peers) {
      peer.sources.get(CHANNEL)?.add(block);
    }
    return number;
  }
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('peers that exchange private data', () => {
  it('lets members of a collection fetch the private data that endorsers did not send them', async () => {
    const network = new PrivateDataNetwork([BOTH]);
    await using endorser = await network.start(org1.node);
    await using sameOrganization = await network.start(org1.other);
    await using other = await network.start(org2.node);
    const envelope = transaction([{ namespace: 'basic', collections: [hashed('both', 'a'), hashed(OF_ORG1, 'b')] }]);
    const data = endorsedData({ both: 'a', [OF_ORG1]: 'b' });
    await endorser.channel.transientStore.persist(txIdOf(envelope), 2, data);
    const number = network.order(envelope);
    await Promise.all([endorser, sameOrganization, other].map(({ channel }) => reached(channel, number)));
    const values = await Promise.all(
      [endorser, sameOrganization, other].flatMap((one) => [one.value('both', 'a'), one.value(OF_ORG1, 'b')]),
    );
    expect(values).toEqual(['value of a', 'value of b', 'value of a', 'value of b', 'value of a', null]);
    expect(await other.channel.ledger.privateData.missing(10)).toEqual([]);
    expect(await other.metrics.metrics()).toContain('gossip_privdata_pull_duration_count{channel="own"} 1');
    expect(endorser.peer.failures).toEqual([]);
  });

  it('commits a block without private data that cannot be fetched in time, and fetches the data later', async () => {
    const network = new PrivateDataNetwork([BOTH]);
    await using endorser = await network.start(org1.node);
    await using other = await network.start(org2.node);
    const envelope = transaction([{ namespace: 'basic', collections: [hashed('both', 'a')] }]);
    await endorser.channel.transientStore.persist(txIdOf(envelope), 2, endorsedData({ both: 'a' }));
    network.gossip.silence(endorser.gossip);
    const number = network.order(envelope);
    await reached(endorser.channel, number);
    await pass(50_000);
    expect(other.channel.height).toBe(number);
    await until(() => other.channel.height > number);
    const missing = [{ block: number, entries: [{ tx: 0, namespace: 'basic', collection: 'both' }] }];
    expect(await other.channel.ledger.privateData.missing(10)).toEqual(missing);
    expect(await other.value('both', 'a')).toBeNull();

    network.gossip.restore(endorser.gossip);
    await until(async () => (await other.channel.ledger.privateData.missing(10)).length === 0);
    expect(await other.value('both', 'a')).toBe('value of a');
  });

  it("fetches older private data once the peer's organisation becomes a member", async () => {
    const theirs: TestCollection = { name: 'both', members: "OR('Org1MSP.member')" };
    const network = new PrivateDataNetwork([theirs]);
    await using endorser = await network.start(org1.node);
    await using other = await network.start(org2.node);
    const changes = ['a', 'b'].map((key) => transaction([{ namespace: 'basic', collections: [hashed('both', key)] }]));
    for (const [index, key] of ['a', 'b'].entries()) {
      const txId = txIdOf(changes[index] as Uint8Array);
      await endorser.channel.transientStore.persist(txId, 2, endorsedData({ both: key }));
    }
    network.order(...changes);
    await pass(130_000);
    expect(other.gossip.received).toEqual([]);
    expect(await other.value('both', 'a')).toBeNull();

    await reached(other.channel, network.order(defineCollections([BOTH], 2)));
    await until(async () => (await other.channel.ledger.privateData.missing(10)).length === 0);
    expect([await other.value('both', 'a'), await other.value('both', 'b')]).toEqual(['value of a', 'value of b']);
  });

  it('stops without waiting for private data', async () => {
    const network = new PrivateDataNetwork([BOTH]);
    const peer = await network.start(org1.node);
    network.gossip.add(org2.node);
    const number = network.order(transaction([{ namespace: 'basic', collections: [hashed('both', 'a')] }]));
    await pass(3000);
    await peer[Symbol.asyncDispose]();
    expect(peer.channel.height).toBe(number);
    expect(peer.peer.failures).toEqual([]);
  });
});

/** Lets time pass in steps, with time for the stores in between. */
async function pass(milliseconds: number): Promise<void> {
  for (let passed = 0; passed < milliseconds; passed += 1000) {
    await vi.advanceTimersByTimeAsync(1000);
    for (let turn = 0; turn < 5; turn++) {
      await new Promise((resolve) => {
        setImmediate(resolve);
      });
    }
  }
}

/** Lets time pass until the condition holds. */
async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) {
    await pass(1000);
  }
}
