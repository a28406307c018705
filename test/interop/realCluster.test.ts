import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Contract } from '@hyperledger/fabric-gateway';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { IncidentList, Status } from '#server/incidents/schemas.ts';
import { SourceList } from '#server/sources/schemas.ts';
import { NodeList } from '#server/topology/schemas.ts';
import { CHECKOUT } from '../kit/container/hostImage.ts';
import { RealCluster } from '../kit/kubernetes/realCluster.ts';
import { tracesAt } from '../kit/processes/tracesAt.ts';
import { needs } from '../kit/setup/needs.ts';
import { type ClusterFtl, startFromChart, startOutside } from './clusterFtl.ts';
import { importFabricImages, importFtlImage } from './clusterImages.ts';
import { GoTools } from './goTools.ts';
import { NODES, OperatorNetwork, ORDERERS, PEERS, type Release } from './operatorNetwork.ts';
import { until } from './until.ts';

const LONG_MS = 1_200_000;
const POLL = { timeout: 120_000, interval: 2000 };
/** Transactions need neither of these two nodes. */
const [SPARE_PEER, SPARE_ORDERER] = [PEERS[1], ORDERERS[2]];
/** A harmless restart is certain to be an incident only if the node is away for 15 s. A pod can be back in 3 s. */
const ROLLOUT_MS = 20_000;
const [tools] = await GoTools.all();

const read = async ({ url }: ClusterFtl, path: string): Promise<unknown> =>
  (await fetch(`${url}/api/v1/${path}`)).json();
const sourcesOf = async (ftl: ClusterFtl) =>
  SourceList.parse(await read(ftl, 'sources')).nodes.filter(({ kind }) => kind === 'peer' || kind === 'orderer');

describe("a real cluster with bevel-operator-fabric's charts, from outside and from FTL's chart", {
  ...needs('CLUSTER_SCRIPT', 'BEVEL_OPERATOR_FABRIC'),
  timeout: LONG_MS,
}, () => {
  const stack = new AsyncDisposableStack();
  const run = randomUUID().slice(0, 6);
  /** The expected traces, by transaction ID. */
  const committed: Record<string, object> = {};
  /** The IDs that the nodes got at the start, for each FTL. */
  const ids = new Map<ClusterFtl, Record<Release, string>>();
  const ftls: ClusterFtl[] = [];
  let cluster: RealCluster;
  let network: OperatorNetwork;
  let contract: Contract;
  let lastBlock: number;

  async function transact(): Promise<void> {
    const deadline = Date.now() + 30_000;
    const proposal = contract.newProposal('CreateAsset', { arguments: [randomUUID(), 'Ann', '5'] });
    const submitted = await (await proposal.endorse({ deadline })).submit({ deadline });
    const { transactionId, successful, blockNumber } = await submitted.getStatus({ deadline });
    expect(successful).toBe(true);
    lastBlock = Number(blockNumber);
    committed[transactionId] = { state: 'valid', function: 'CreateAsset', block: { number: lastBlock } };
  }

  const untilWorking = () => until('a transaction succeeds', () => transact().then(() => true), 300_000, 2000);

  /** Runs a step while a client submits transactions. The client retries, because a stopped orderer can lose a transaction. */
  async function underLoad(step: () => Promise<unknown>): Promise<void> {
    const ended = step().then(() => true);
    do {
      await untilWorking();
    } while (!(await Promise.race([ended, sleep(2000, false)])));
  }

  /** Returns the incidents that were open at or after a time, without FTL's blind spots, which are not faults of the network. */
  async function faultsSince(ftl: ClusterFtl, since: Date) {
    const releaseOf = (id: string) => NODES.find((node) => ids.get(ftl)?.[node] === id) ?? id;
    return (
      IncidentList.parse(await read(ftl, 'incidents'))
        .items.filter(({ kind, to }) => kind !== 'blind_spot' && (to === null || new Date(to) >= since))
        .map(({ kind, title, cause, nodes, to }) => ({
          kind,
          title,
          cause,
          nodes: nodes.map(releaseOf),
          isOpen: to === null,
        }))
        // Ignore incidents about slowness, because a busy machine really does make transactions slow.
        .filter(({ kind }) => !kind.endsWith('_slow'))
    );
  }

  /** Compares the verdict, the nodes and the traces with what the client and the orderers say. */
  async function expectInOrder(): Promise<void> {
    await untilWorking();
    for (const ftl of ftls) {
      const poll = { ...POLL, message: ftl.name };
      const byId = async () => Object.fromEntries((await tracesAt(ftl.url)).map((one) => [one.txId, one]));
      await expect.poll(byId, poll).toMatchObject(committed);
      const verdict = async () => {
        const [{ state, areas }, leader] = [Status.parse(await read(ftl, 'status')), await network.leader()];
        const summaries = Object.fromEntries(areas.map(({ area, summary }) => [area, summary]));
        const notInOrder = areas.filter((area) => area.state !== 'ok' || area.hint !== null);
        return { ...summaries, state, notInOrder, ordering: summaries['ordering']?.replace(leader, 'LEADER') };
      };
      await expect.poll(verdict, poll).toMatchObject({
        state: 'ok',
        notInOrder: [],
        ordering: expect.stringMatching(/^leader \S*LEADER\S*$/),
        peers: '3 of 3',
        ledgers: `agree up to block ${lastBlock}`,
      });
      const known = Object.values(ids.get(ftl)!).toSorted();
      const nodes = NodeList.parse(await read(ftl, 'nodes')).items.filter(
        ({ kind }) => kind === 'peer' || kind === 'orderer',
      );
      expect(nodes.map(({ id }) => id).toSorted(), ftl.name).toEqual(known);
      const logs = async () => Object.fromEntries((await sourcesOf(ftl)).map(({ id, log }) => [id, log.state]));
      await expect.poll(logs, poll).toEqual(Object.fromEntries(known.map((id) => [id, 'read'])));
      await expect.poll(ftl.status, poll).toContain(`agree up to block ${lastBlock}`);
    }
  }

  beforeAll(async () => {
    execFileSync(process.execPath, ['build/build.ts'], { cwd: CHECKOUT, stdio: 'pipe' });
    cluster = stack.use(await RealCluster.start());
    await importFabricImages(cluster, tools!);
    await importFtlImage(cluster, run);
    network = stack.use(new OperatorNetwork(cluster, tools!, `fabric-${run}`));
    stack.defer(() => network.down());
    await network.up();
    await network.createChannel(run);
    contract = await network.connect(run);
    await untilWorking();
    // Calls fail until the peers have discovered each other. The verdict correctly counts those failures while they are among the latest
    // 50.
    for (let round = 0; round < 25; round++) {
      await Promise.all([transact(), transact()]);
    }
    ftls.push(stack.use(await startOutside(cluster, network.namespace, cluster.work)));
    ftls.push(stack.use(await startFromChart(cluster, network.namespace, run)));
    for (const ftl of ftls) {
      const channels = async () => (await sourcesOf(ftl)).filter(({ blocks }) => blocks.channels.length > 0).length;
      await until(`${ftl.name} reads blocks`, async () => (await channels()) >= PEERS.length, POLL.timeout, 2000);
    }
    await underLoad(() => sleep(20_000));
    for (const ftl of ftls) {
      const nodes = await sourcesOf(ftl);
      const idOf = (node: Release) => nodes.find(({ container }) => container?.name.startsWith(node))?.id;
      ids.set(ftl, Object.fromEntries(NODES.map((node) => [node, idOf(node)])) as Record<Release, string>);
    }
  }, 2 * LONG_MS);
  afterAll(() => stack.disposeAsync(), LONG_MS);

  it('distinguishes six nodes with two common names, and traces their transactions', async () => {
    await expectInOrder();
    for (const ftl of ftls) {
      expect(await faultsSince(ftl, new Date(0)), ftl.name).toEqual([]);
    }
  });

  it('blames no node while the kubelet is paused for 40 s', async () => {
    const since = new Date();
    await underLoad(async () => {
      using _ = cluster.pauseKubelet();
      await sleep(40_000);
    });
    await network.kubectl('wait', '--for=condition=Ready', 'pod', '--all', '--timeout=300s');
    await expectInOrder();
    for (const ftl of ftls) {
      expect(await faultsSince(ftl, since), ftl.name).toEqual([]);
      expect(await ftl.printed(), ftl.name).not.toMatch(/connect to 127\.0\.0\.1|API server \S+ is unreachable/);
    }
  });

  it('does not mistake a rollout for a crash', async () => {
    const since = new Date();
    await underLoad(() => network.rollOutSlowly([SPARE_PEER, SPARE_ORDERER], ROLLOUT_MS));
    await expectInOrder();
    // A Go leader sends no heartbeats while it dials the address of a deleted pod, so a follower's stop can really halt the channel.
    const hasHalted = (await network.lostLeaders(since)).some((leader) => leader !== SPARE_ORDERER);
    const stop = { cause: expect.stringContaining('was told to stop'), isOpen: false };
    for (const ftl of ftls) {
      const faults = await faultsSince(ftl, since);
      const naming = (node: Release) => faults.filter(({ nodes }) => nodes.includes(node));
      expect(naming(SPARE_PEER), ftl.name).toMatchObject([{ ...stop, kind: 'node_down', nodes: [SPARE_PEER] }]);
      expect(naming(SPARE_PEER)[0]!.cause, ftl.name).not.toContain('leader');
      const ofOrderer = hasHalted ? stop : { ...stop, kind: 'node_down', nodes: [SPARE_ORDERER] };
      // After a halt, the new orderer may still wait for the leader's connection when the next block is made.
      const outages = naming(SPARE_ORDERER).filter(({ kind }) => !(hasHalted && kind === 'peer_behind'));
      expect(outages, ftl.name).toMatchObject([ofOrderer]);
      const isOfHalt = ({ nodes }: (typeof faults)[number]) => hasHalted && !PEERS.some((one) => nodes.includes(one));
      const others = faults.filter((one) => ![...naming(SPARE_PEER), ...naming(SPARE_ORDERER)].includes(one));
      expect(
        others.filter((one) => one.isOpen || !isOfHalt(one)),
        ftl.name,
      ).toEqual([]);
    }
  });

  it('says that a peer was evicted, and why', async () => {
    const since = new Date();
    await underLoad(() => network.evict(SPARE_PEER));
    await expectInOrder();
    for (const ftl of ftls) {
      expect(await faultsSince(ftl, since), ftl.name).toMatchObject([
        { nodes: [SPARE_PEER], cause: expect.stringMatching(/was evicted.*ephemeral local storage/), isOpen: false },
      ]);
    }
  });

  it('names the missing file of a peer in a crash loop', async () => {
    await underLoad(() => network.startCrashLoop(SPARE_PEER));
    for (const ftl of ftls) {
      await expect
        .poll(() => faultsSince(ftl, new Date()), { ...POLL, message: ftl.name })
        .toMatchObject([{ nodes: [SPARE_PEER], cause: expect.stringContaining('/missing/tls.crt') }]);
      expect(await ftl.printed(), ftl.name).not.toContain('was rotated');
    }
    await underLoad(() => network.endCrashLoop(SPARE_PEER));
    await expectInOrder();
  });

  it('names the two orderers whose absence costs the quorum', async () => {
    const stopped = ORDERERS.slice(0, 2);
    await network.scale(0, ...stopped);
    await expect(transact()).rejects.toThrow(/UNAVAILABLE|DEADLINE_EXCEEDED/);
    for (const ftl of ftls) {
      await expect
        .poll(() => faultsSince(ftl, new Date()), { ...POLL, message: ftl.name })
        .toMatchObject([{ kind: 'quorum_lost', nodes: expect.arrayContaining(stopped) }]);
    }
    await network.scale(1, ...stopped);
    await expectInOrder();
  });

  it("does not restart FTL's pod when it gets no CPU for 100 s", async () => {
    const own = ['--namespace', `${network.namespace}-ftl`];
    {
      using _ = cluster.pauseProcess(/ \/app\/bin\/ftl\.js start/);
      await sleep(100_000);
    }
    await cluster.kubectl(...own, 'wait', '--for=condition=Ready', 'pod/ftl-0', '--timeout=300s');
    expect(await cluster.kubectl(...own, 'get', 'events', '--field-selector=reason=Killing', '-o=name')).toBe('');
    expect(await cluster.kubectl(...own, 'get', 'pod/ftl-0', '-o=jsonpath={..restartCount}')).toBe('0');
    await expectInOrder();
  });

  it("names the chart's values in its advice", async () => {
    const ftl = await startFromChart(cluster, network.namespace, run, {
      config: { signIn: 'auto', allowAnonymousReaders: true },
    });
    const advice = 'config.useSecrets=true and config.useNodeKeys=true';
    await expect.poll(ftl.printed, POLL).toContain(advice);
    await expect.poll(async () => JSON.stringify(await read(ftl, 'sources')), POLL).toContain(advice);
  });
});
