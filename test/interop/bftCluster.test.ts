import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { bftProposer, type ViewMetadata } from '#fabric/protos/bftProposer.ts';
import { BftOrderers, QUICK_BFT, TIMED_LOG } from './bftOrderers.ts';
import { bftReleases } from './bftReleases.ts';
import { joinPeers } from './channel.ts';
import { CHANNEL, type Maker, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const HOSTS = ordererHosts(4);
const [FIRST, OTHER] = HOSTS as readonly [string, string];
const IDS = [1, 2, 3, 4];
const QUORUM = 3;
const DECISIONS_PER_LEADER = 2;
const PEER = 'peer0.org1.example.com';
/**
 * The implementation of each orderer. The second and third orderers lead the first two new views. The rarer implementation leads first,
 * because a killed orderer stays blacklisted.
 */
const MIXES: Readonly<Record<string, readonly Maker[]>> = {
  'one of our BFT orderers with three of Go': ['go', 'ours', 'go', 'go'],
  'two of our BFT orderers with two of Go': ['go', 'ours', 'go', 'ours'],
  'three of our BFT orderers with one of Go': ['ours', 'go', 'ours', 'ours'],
};

const bft = await bftReleases();
const cases = bft.cases.flatMap(([release, tools]) =>
  Object.entries(MIXES).map(([title, mix]) => [`${title} (${release})`, tools, mix] as const),
);

describe.each(cases)('%s', { timeout: 240_000, ...bft.options }, (_, tools, mix) => {
  const makers = Object.fromEntries(HOSTS.map((host, index) => [host, mix[index] as Maker]));
  const stack = new AsyncDisposableStack();
  let network: InteropNetwork;
  let orderers: BftOrderers;

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: { ...makers, [PEER]: 'go' },
        organizations: { Org1: 1 },
        orderers: HOSTS.length,
        ordererSettings: () => TIMED_LOG,
        bft: { ...QUICK_BFT, leaderRotation: true, decisionsPerLeader: DECISIONS_PER_LEADER },
      }),
    );
    orderers = stack.use(new BftOrderers(network, HOSTS));
    const genesis = readFileSync(network.folder.genesisBlock(CHANNEL));
    await orderers.withoutLoad(async () => {
      // Join the leader last, because a Go leader does not resend a proposal that a follower has missed.
      await Promise.all(HOSTS.slice(1).map((host) => orderers.join(host, genesis)));
      await orderers.join(FIRST, genesis);
      await joinPeers(network, PEER);
    });
  });
  afterEach(({ task }) => {
    if (task.result?.state === 'fail') {
      console.error(network.hosts.map((host) => `${host}:\n${network.log(host).slice(-3000)}`).join('\n'));
    }
  });
  afterAll(() => stack.disposeAsync());

  it("lets each orderer lead in turn, and counts each orderer's votes", async () => {
    const waiting = async (): Promise<readonly string[]> => {
      const proposers = new Set((await decisions(FIRST)).map(({ proposer }) => proposer));
      return HOSTS.filter((host) => !proposers.has(host));
    };
    while ((await waiting()).length > 0) {
      await orderers.stepUntil('each that is not on the blacklist has proposed a block', async () => {
        const leaders = leadersAfter(await lastDecision());
        return (await waiting()).every((host) => !leaders.includes(host));
      });
      // An orderer that started slowly is blacklisted. Killing the leader frees it, because the blacklist holds only one orderer.
      if ((await waiting()).length > 0) {
        await killLeader();
      }
    }
    await orderers.vote(HOSTS);
    await orderers.compareLedgers();
    expect(new Set((await decisions(OTHER)).map(({ proposer }) => proposer))).toEqual(new Set(HOSTS));
  });

  it('changes the view from a killed Go leader to an FTL leader and vice versa, and readmits the killed orderer', async () => {
    const changes: string[] = [];
    while (!changes.includes('go to ours') || !changes.includes('ours to go')) {
      expect(changes.length, changes.join(', ')).toBeLessThan(8);
      changes.push(await killLeader());
    }
  });

  it('has lost no transaction that a quorum accepted, and a Go peer has all blocks', async () => {
    await orderers.ordersAllAccepted(FIRST, QUORUM);
    await orderers.compareLedgers();
    for (const host of HOSTS) {
      const signers = (await orderers.ledger(host)).slice(1).map((block) => new Set(orderers.signersOf(block)).size);
      expect(Math.min(...signers)).toBeGreaterThanOrEqual(QUORUM);
    }
    await orderers.comparePeers(FIRST, [PEER]);
  });

  /**
   * Kills an orderer under load, if possible of a different kind than the next view's leader. The view changes when it is that orderer's
   * turn to lead.
   * @returns the kinds of the killed orderer and of the first proposer in the new view
   */
  async function killLeader(): Promise<string> {
    const last = await lastDecision();
    const { view, blacklist } = last;
    const next = proposerOf({ view: view + 1, decisions: 0, blacklist }, blacklist);
    const others = leadersAfter(last).filter((host) => host !== next);
    const killed = others.find((host) => makers[host] !== makers[next]) ?? others[0] ?? '';
    await network.stopNode(killed, 'SIGKILL');
    await until(`${next} has a block of a new view`, async () => (await orderers.view(next)) > view);
    const { proposer = '' } = (await decisions(next)).find((one) => one.view > view) ?? {};
    await orderers.withoutLoad(async () => {
      await network.startNode(killed);
      await orderers.vote([killed]);
      await orderers.compareLedgers();
    });
    return `${makers[killed]} to ${makers[proposer]}`;
  }

  async function lastDecision(): Promise<ViewMetadata> {
    return (await decisions(FIRST)).at(-1) as ViewMetadata;
  }

  function leadersAfter({ blacklist }: ViewMetadata): readonly string[] {
    return IDS.filter((id) => !blacklist.includes(id)).map((id) => orderers.hostOf(id));
  }

  /** The metadata of an orderer's blocks after the genesis block. */
  async function decisions(host: string): Promise<(ViewMetadata & { readonly proposer: string })[]> {
    const all = (await orderers.ledger(host)).slice(1).map(({ viewMetadata }) => viewMetadata as ViewMetadata);
    return all.map((one, index) => Object.assign(one, { proposer: proposerOf(one, all[index - 1]?.blacklist ?? []) }));
  }

  function proposerOf(metadata: ViewMetadata, blacklist: readonly number[]): string {
    return orderers.hostOf(bftProposer(metadata, IDS, DECISIONS_PER_LEADER, blacklist));
  }
});
