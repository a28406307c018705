import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { evaluate } from '#fabric/client/endorse.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { chainInfo, committedChaincodes } from '#fabric/client/systemChaincodes.ts';
import { seekEnvelope } from '#fabric/client/seekEnvelope.ts';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import { BLOCKS_PATH, HEIGHT_PATH, readBlockResponse } from '#node/roles/committerProtocol.ts';
import { CHANNEL, GossipingPeers } from '#test/kit/peer/gossipingPeers.ts';
import { until } from '#test/kit/until.ts';

const COMMITTER = 'peer0.org1.example.com';
const [FIRST, SECOND] = ['peer1.org1.example.com', 'peer2.org1.example.com'] as const;
const FULL = 'peer0.org2.example.com';
const IMPATIENT = { CORE_FTL_COMMITTER_TIMEOUT: '200ms' };
const PATIENCE = { timeout: 60_000 };
const nothing = (): void => {};

describe('a committer and two endorsers', { timeout: 120_000 }, () => {
  const warnings: string[] = [];
  let network: GossipingPeers;
  beforeAll(async () => {
    // Only the committer can bring the private data to the second endorser.
    network = await GossipingPeers.start(
      [['committer', 'endorser', 'endorser'], 1],
      {
        CORE_PEER_GOSSIP_PVTDATA_IMPLICITCOLLECTIONDISSEMINATIONPOLICY_MAXPEERCOUNT: '0',
        CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED: 'false',
        CORE_FTL_COMMITTER_TIMEOUT: '60s',
      },
      { debug: nothing, info: nothing, error: nothing, warn: (_, message) => void warnings.push(message) },
    );
  }, 120_000);
  afterAll(() => network[Symbol.asyncDispose]());

  const channelOf = (name: string) => network.peer(name).channels.channel(CHANNEL)!;
  const definitionsAt = (name: string) =>
    committedChaincodes(network.client(name).client, CHANNEL, network.client(name).admin);
  const approvalAt = (name: string, chaincode: string) =>
    channelOf(name).ledger.state.get(
      privateNamespace('_lifecycle', '_implicit_org_Org1MSP'),
      `namespaces/fields/${chaincode}#1/EndorsementInfo`,
    );

  /** Orders blocks, and waits until these peers have the commit hash of the full peer. */
  async function orderFor(blocks: number, ...names: readonly string[]): Promise<void> {
    const height = channelOf(COMMITTER).height + blocks;
    await network.order(blocks);
    await until(() => [...names, COMMITTER, FULL].every((name) => channelOf(name).height === height));
    const hashes = names.map((name) => Buffer.from(channelOf(name).ledger.commitHash!));
    expect(hashes).toEqual(names.map(() => Buffer.from(channelOf(FULL).ledger.commitHash!)));
  }

  it("all peers share codes, commit hash and private data, and record the block's path", async () => {
    await network.approve(FIRST, 'bonds');
    await orderFor(1, FIRST, SECOND);
    expect(await approvalAt(SECOND, 'bonds')).not.toBeNull();
    const about = (name: string) =>
      network.records(name).filter(({ block }) => (block as { number: number } | undefined)?.number === 2);
    const committer = { id: `Org1MSP/${COMMITTER}` };
    await expect
      .poll(() => about(SECOND), PATIENCE)
      .toMatchObject([
        { point: 'gossip.receive', method: 'committer', sender: committer },
        { point: 'gossip.commit', role: 'endorser', sender: committer, txs: [{ code: 'INVALID_CHAINCODE' }] },
      ]);
    await expect
      .poll(() => about(COMMITTER), PATIENCE)
      .toMatchObject([
        { point: 'deliver.block' },
        { point: 'gossip.commit', role: 'committer' },
        { point: 'gossip.send', method: 'committer' },
        { point: 'gossip.send', method: 'committer' },
      ]);
  });

  it('the committer refuses chaincode proposals, but still answers for _lifecycle', async () => {
    const { client, admin } = network.client(COMMITTER);
    const proposal = createProposal({ channelId: CHANNEL, chaincode: 'bonds', args: ['get'] }, admin);
    await expect(evaluate(client, await signProposal(proposal, admin))).rejects.toThrow('this peer is a committer');
    expect((await definitionsAt(COMMITTER)).size).toBe(0);
  });

  it('the committer gives neither blocks nor its height to another organisation', async () => {
    const request = await seekEnvelope({ channelId: CHANNEL, from: 1 }, network.client(FULL).admin);
    const firstResponse = async (path: string): Promise<Uint8Array> => {
      const stream = network.client(COMMITTER).client.stream(path);
      await stream.send(request);
      return (await Array.fromAsync(stream))[0]!;
    };
    expect(readBlockResponse(await firstResponse(BLOCKS_PATH))).toBe(403);
    await expect(firstResponse(HEIGHT_PATH)).rejects.toThrow('serves only its own organisation');
  });

  it('an endorser accepts only blocks that the configured committer signed', async () => {
    await network.stopPeer(SECOND);
    await orderFor(1, FIRST);
    await expect(
      network.startPeer(SECOND, { CORE_FTL_COMMITTER_CERTIFICATES: network.certificate(FULL) }),
    ).rejects.toThrow('file 1 is not a signing certificate of Org1MSP');
    await network.startPeer(SECOND, {
      CORE_FTL_COMMITTER_CERTIFICATES: network.certificate(FIRST),
    });
    for (const start of ['cannot follow', 'refused block 3 of']) {
      await until(() => warnings.some((one) => one.startsWith(start) && one.includes('matches no certificate')));
    }
    expect(channelOf(SECOND).height).toBe(channelOf(COMMITTER).height - 1);
  });

  it('an endorser starts from a snapshot of the committer', async () => {
    const snapshot = join(network.folder.path, 'snapshot');
    await channelOf(COMMITTER).ledger.snapshot(snapshot);
    await network.stopPeer(SECOND);
    rmSync(network.folder.node(SECOND).data, { recursive: true });
    await orderFor(2, FIRST);
    await network.startPeer(SECOND, {}, snapshot);
    await orderFor(1, FIRST, SECOND);
    expect(channelOf(SECOND).firstBlock).toBe(channelOf(SECOND).height - 3);
  });

  it('the committer fetches missing private data from the endorser that has it', async () => {
    await network.stopPeer(COMMITTER);
    await network.startPeer(COMMITTER, { CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '0s' });
    await network.approve(FIRST, 'shares');
    await orderFor(1, FIRST, SECOND);
    expect([await approvalAt(COMMITTER, 'shares'), await approvalAt(SECOND, 'shares')]).toEqual([null, null]);
    await network.stopPeer(SECOND);
    await network.startPeer(SECOND, {
      CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED: 'true',
      CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL: '100ms',
      CORE_LEDGER_PVTDATASTORE_DEPRIORITIZEDDATARECONCILERINTERVAL: '100ms',
    });
    await expect.poll(() => approvalAt(SECOND, 'shares'), PATIENCE).not.toBeNull();
    expect(await approvalAt(SECOND, 'shares')).toEqual(await approvalAt(FIRST, 'shares'));
  });

  it('an endorser refuses proposals but reports its height while the committer is down, and resumes when it is back', async () => {
    await network.stopPeer(SECOND);
    await network.stopPeer(COMMITTER);
    await network.startPeer(SECOND, IMPATIENT);
    const { client, admin } = network.client(SECOND);
    await expect(definitionsAt(SECOND)).rejects.toThrow(/the committer \S+ has not answered/);
    expect(await chainInfo(client, CHANNEL, admin)).toMatchObject({ height: channelOf(SECOND).height });
    const health = () => network.peer(SECOND).operations.health.run();
    await expect.poll(health).toMatchObject([{ component: 'committer' }]);
    const waiting = definitionsAt(FIRST);
    await network.startPeer(COMMITTER);
    expect((await waiting).size).toBe(0);
    expect(await network.peer(FIRST).operations.health.run()).toEqual([]);
    await orderFor(1, FIRST);
  });
});
