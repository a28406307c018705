import { readFileSync } from 'node:fs';
import { orderer } from '@hyperledger/fabric-protos';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { bftConsenter, bftMetadata } from '#localnet/genesis/bftSection.ts';
import { enableV3, step } from '#localnet/growth/migrateChannel.ts';
import { type ConfigChange, consenterChange, withBftConsenters } from '#localnet/growth/ordererConfig.ts';
import { HOST } from '#localnet/ports.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { freePort } from '#test/chaincode/freePort.ts';
import { BftOrderers, QUICK_BFT, TIMED_LOG } from './bftOrderers.ts';
import { bftReleases } from './bftReleases.ts';
import { joinPeers } from './channel.ts';
import type { Environment } from './goTools.ts';
import { CHANNEL, type Maker, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const { STATE_MAINTENANCE, STATE_NORMAL } = orderer.ConsensusType.State;
const HOSTS = ordererHosts(6);
const [GO_1, OURS_1, GO_2, OURS_2, OURS_3, GO_3] = HOSTS as readonly [string, string, string, string, string, string];
const FOUNDERS = [GO_1, OURS_1, GO_2, OURS_2];
const MAKERS: Readonly<Record<string, Maker>> = Object.fromEntries(
  HOSTS.map((host) => [host, [GO_1, GO_2, GO_3].includes(host) ? 'go' : 'ours']),
);
const PEERS = { 'peer0.org1.example.com': 'go', 'peer1.org1.example.com': 'ours' } as const;
const RAFT = { TickInterval: '100ms', ElectionTick: 20, HeartbeatTick: 1, MaxInflightBlocks: 5 };

const bft = await bftReleases();

describe.each(bft.cases)(
  'two of our Raft orderers and two of Go that become BFT orderers (%s)',
  { timeout: 240_000, ...bft.options },
  (_, tools) => {
    const stack = new AsyncDisposableStack();
    const settings: Record<string, Environment> = {};
    let network: InteropNetwork;
    let orderers: BftOrderers;

    beforeAll(async () => {
      network = stack.use(
        await InteropNetwork.start(tools, {
          material: 'ours',
          nodes: { ...MAKERS, ...PEERS },
          organizations: { Org1: 2 },
          orderers: HOSTS.length,
          raft: { consenters: FOUNDERS.length, options: RAFT },
          ordererSettings: (host) => ({ ...TIMED_LOG, ...settings[host] }),
        }),
      );
      orderers = stack.use(new BftOrderers(network, FOUNDERS));
      const genesis = readFileSync(network.folder.genesisBlock(CHANNEL));
      await Promise.all(FOUNDERS.map((host) => orderers.join(host, genesis)));
    });
    afterEach(({ task }) => {
      if (task.result?.state === 'fail') {
        console.error(network.hosts.map((host) => `${host}:\n${network.log(host).slice(-3000)}`).join('\n'));
      }
    });
    afterAll(() => stack.disposeAsync());

    it('migrates FTL and Go orderers to BFT in maintenance mode, after which they sign each block together', async () => {
      await orderers.grows(OURS_1, 2);
      await orderers.withoutLoad(async () => {
        await orderers.update(OURS_1, orderers.endpoints(FOUNDERS));
        await orderers.update(OURS_1, enableV3);
        await orderers.update(OURS_1, step(['etcdraft', STATE_NORMAL], ['etcdraft', STATE_MAINTENANCE]));
        await orderers.update(OURS_1, toBft);
        await orderers.compareLedgers();
        // Go's orderers switch their consensus type only when they start.
        await Promise.all([GO_1, GO_2].map((host) => restart(host)));
        await orderers.update(OURS_1, step(['BFT', STATE_MAINTENANCE], ['BFT', STATE_NORMAL]));
      });
      await joinPeers(network, ...Object.keys(PEERS));
      await orderers.vote(FOUNDERS);
      await orderers.compareLedgers();
      expect((await orderers.configBlock(OURS_1)).signatures.length).toBeGreaterThanOrEqual(3);
    });

    it('forwards a transaction that only one follower has to the leader, before and after a view change', async () => {
      const forwardedTo = new Set<Maker | undefined>();
      while (forwardedTo.size < 2) {
        if (forwardedTo.size > 0) {
          await replaceLeader();
        }
        const [leader, view] = [await currentLeader(), await orderers.view(OURS_1)];
        // Do not pick the first orderer, which was frozen. After a complaint that no other orderer joins, a Go orderer forwards nothing
        // until the next view.
        const follower = FOUNDERS.findLast((host) => MAKERS[host] !== MAKERS[leader]) as string;
        await orderers.orders(leader, await orderers.submit([follower]));
        expect(await orderers.view(leader)).toBe(view);
        forwardedTo.add(MAKERS[leader]);
      }
      await orderers.compareLedgers();
    });

    it.each([OURS_3, GO_3])('adds the orderer %s, which has a separate cluster listener', async (added) => {
      const port = await freePort();
      const { certificate, key } = network.folder.organization(network.ordering).node(added).tls;
      settings[added] = {
        ORDERER_GENERAL_CLUSTER_LISTENADDRESS: HOST,
        ORDERER_GENERAL_CLUSTER_LISTENPORT: String(port),
        ORDERER_GENERAL_CLUSTER_SERVERCERTIFICATE: certificate,
        ORDERER_GENERAL_CLUSTER_SERVERPRIVATEKEY: key,
        ORDERER_GENERAL_CLUSTER_CLIENTCERTIFICATE: certificate,
        ORDERER_GENERAL_CLUSTER_CLIENTPRIVATEKEY: key,
      };
      await orderers.withoutLoad(async () => {
        await restart(added);
        await orderers.update(OURS_1, consenterChange(orderers.consenter(added, port), true));
        await orderers.join(added, (await orderers.configBlock(OURS_1)).bytes);
        await until(`${added} has onboarded`, async () => (await orderers.channel(added)).status === 'active');
      });
      orderers.members = [...orderers.members, added];
      await orderers.vote([added]);
      await orderers.compareLedgers();
      expect((await orderers.channel(added)).consensusRelation).toBe('consenter');
    });

    it.each([OURS_2, GO_2])('removes the orderer %s, and keeps ordering without it', async (removed) => {
      orderers.members = orderers.members.filter((host) => host !== removed);
      await orderers.update(GO_1, consenterChange(orderers.consenter(removed), false));
      await orderers.grows(OURS_1, 3);
      await orderers.compareLedgers();
      // Check only FTL's orderer, because Go's orderers set this metric only when they start.
      await expect
        .poll(() => orderers.metric(OURS_1, 'cluster_size'), { timeout: 30_000 })
        .toBe(orderers.members.length);
    });

    it('delivers the chain to Go and FTL peers and to the removed FTL orderer, even when only FTL orderers are endpoints', async () => {
      // A removed Go orderer keeps its streams open but sends no blocks. A Go peer that joined while the channel used Raft would wait on
      // them.
      await network.stopNode(GO_2);
      await orderers.update(OURS_1, orderers.endpoints([OURS_1, OURS_3]));
      await orderers.grows(OURS_1, 3);
      await orderers.stopLoad();
      await orderers.comparePeers(OURS_1, Object.keys(PEERS));
      await orderers.compareLedgers([...orderers.members, OURS_2]);
      expect((await orderers.channel(OURS_2)).consensusRelation).toBe('follower');
      const last = (await orderers.ledger(OURS_1)).at(-1) as BlockView;
      expect(orderers.members).toEqual(expect.arrayContaining([...orderers.signersOf(last)]));
    });

    async function restart(host: string): Promise<void> {
      await network.stopNode(host);
      await network.startNode(host);
    }

    async function currentLeader(): Promise<string> {
      return FOUNDERS[(await orderers.view(OURS_1)) % FOUNDERS.length] as string;
    }

    /** Freezes the leader until the others have a new one. */
    async function replaceLeader(): Promise<void> {
      const [leader, view] = [await currentLeader(), await orderers.view(OURS_1)];
      const other = FOUNDERS.find((host) => host !== leader) as string;
      network.pauseNode(leader);
      try {
        await until(`${other} has a block of a new view`, async () => (await orderers.view(other)) > view);
      } finally {
        network.resumeNode(leader);
      }
      await orderers.vote([leader]);
    }

    const toBft: ConfigChange = (config) => {
      const next = step(['etcdraft', STATE_MAINTENANCE], ['BFT', STATE_MAINTENANCE], bftMetadata(QUICK_BFT))(config);
      const consenters = FOUNDERS.map((host, index) => bftConsenter(orderers.consenter(host), index + 1));
      return next && withBftConsenters(next, consenters);
    };
  },
);
