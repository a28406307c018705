import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BftOrderers, QUICK_BFT } from './bftOrderers.ts';
import { bftReleases } from './bftReleases.ts';
import { CHANNEL, type Maker, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const HOSTS = ordererHosts(4);
const [LEADER, OURS, GO] = HOSTS as readonly [string, string, string];
/** A Go follower that seems to lack a block pulls after ten seconds. A leader sends one or two heartbeats a second. */
const IDLE_HEARTBEATS = 25;

const bft = await bftReleases();
const cases = bft.cases.flatMap(([release, tools]) =>
  (['ours', 'go'] as const).map((one) => [one, release, tools] as const),
);

describe.each(cases)(
  'the heartbeats of a BFT leader (%s) in a mixed channel (%s)',
  { timeout: 240_000, ...bft.options },
  (leader, _, tools) => {
    const makers: readonly Maker[] = [leader, 'ours', 'go', leader === 'go' ? 'ours' : 'go'];
    const stack = new AsyncDisposableStack();
    let network: InteropNetwork;
    let orderers: BftOrderers;

    beforeAll(async () => {
      network = stack.use(
        await InteropNetwork.start(tools, {
          material: 'ours',
          nodes: Object.fromEntries(HOSTS.map((host, index) => [host, makers[index] as Maker])),
          organizations: { Org1: 1 },
          unused: ['peer0.org1.example.com'],
          orderers: HOSTS.length,
          ordererSettings: (host) =>
            host === OURS ? { FABRIC_LOGGING_SPEC: 'orderer.consensus.smartbft.chain=debug:info' } : {},
          // The first leader must stay, also on a busy machine.
          bft: { ...QUICK_BFT, requestComplainTimeout: '2m', leaderHeartbeatTimeout: '2m', leaderHeartbeatCount: 240 },
        }),
      );
      orderers = stack.use(new BftOrderers(network, HOSTS));
      orderers.pauseLoad();
      const genesis = readFileSync(network.folder.genesisBlock(CHANNEL));
      // Join the leader last, because a Go leader does not resend a proposal that a follower has missed.
      await Promise.all(HOSTS.slice(1).map((host) => orderers.join(host, genesis)));
      await orderers.join(LEADER, genesis);
      await heartbeats(3);
      await orderOne(HOSTS);
    });
    afterAll(() => stack.disposeAsync());

    it('make no follower ask for blocks while the channel is idle', async () => {
      await heartbeats(5);
      const [answers, syncs] = [received(1, 'stateTransferResponse'), lines(GO, 'Syncing since')];
      await heartbeats(IDLE_HEARTBEATS);
      expect(lines(GO, 'Syncing since')).toBe(syncs);
      // A follower that doubts the heartbeats asks for the leader's state every second. It also asks when a heartbeat is late.
      expect(received(1, 'stateTransferResponse') - answers).toBeLessThan(4);
    });

    // An older Go follower compares the heartbeat with its last decision, and so overlooks one missing block after a restart.
    it.each(tools.isAtLeast('3.1.6') ? [OURS, GO] : [OURS])(
      'show %s that it has missed the last block',
      async (host) => {
        await network.stopNode(host);
        const txId = await orderOne(HOSTS.filter((one) => one !== host));
        await network.startNode(host);
        await until(`${host} has the block`, async () => (await orderers.ordered(host)).includes(txId));
        expect(await orderers.view(host)).toBe(0);
        // The next case needs this follower's vote. Go's leader does not resend a proposal, so it must have connected again.
        await heartbeats(3);
      },
    );

    const lines = (host: string, text: string): number => network.log(host).split(text).length - 1;
    const received = (from: number, type: string): number => lines(OURS, `Message from ${from}: ${type}`);

    async function heartbeats(count: number): Promise<void> {
      const goal = received(1, 'heartBeat') + count;
      await until(`${count} heartbeats`, () => received(1, 'heartBeat') >= goal);
    }

    async function orderOne(hosts: readonly string[]): Promise<string> {
      const txId = await orderers.submit(hosts);
      await Promise.all(hosts.map((host) => orderers.orders(host, txId)));
      return txId;
    }
  },
);
