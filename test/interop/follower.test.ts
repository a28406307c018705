import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { OrdererLayout } from '#localnet/layout.ts';
import { joinPeers } from './channel.ts';
import { batchSize, type ConfigJson, currentConfig, group, makeUpdate } from './configUpdate.ts';
import { remakeGenesis } from './goMaterial.ts';
import { type Environment, GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const PEER = 'peer0.org1.example.com';
const [LEADER, OURS, THEIRS] = ordererHosts(3) as [string, string, string];

interface Info {
  readonly consensusRelation: string;
  readonly status: string;
  readonly height: number;
  readonly reason?: string;
}

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

// The tests build on each other. A Go orderer takes the same steps as FTL's, and both must answer alike.
describe.each(cases)("FTL's orderer in a channel that a Go orderer started (%s)", (_, tools) => {
  let network: InteropNetwork;
  let approvals = 0;

  const layoutOf = (host: string) => network.ordering.orderers.find((one) => one.host === host) as OrdererLayout;
  const osnadmin = async (host: string, command: string, ...more: string[]) =>
    (await network.osnadmin([command, '--channelID', CHANNEL, ...more], layoutOf(host))).answer as Info;
  const info = (host: string) => osnadmin(host, 'list');
  const join = (host: string, block: string) => osnadmin(host, 'join', '--config-block', block);
  const blockFile = (host: string) =>
    readFileSync(`${network.folder.node(host).data}/chains/${CHANNEL}/blockfile_000000`);

  async function reaches(host: string, role: string): Promise<void> {
    await until(`${host} is ${role} and has all blocks`, async () => {
      const [{ consensusRelation, status, height }, leader] = await Promise.all([info(host), info(LEADER)]);
      return `${consensusRelation} ${status}` === role && height === leader.height;
    });
  }

  async function remove(host: string): Promise<void> {
    await osnadmin(host, 'remove');
    await until(`${host} has removed the channel`, async () => 'error' in (await info(host)));
  }

  async function orderTransaction(through = LEADER): Promise<void> {
    const what = ['--channelID', CHANNEL, '--name', `cc${++approvals}`, '--version', '1', '--sequence', '1'];
    const command = ['lifecycle', 'chaincode', 'approveformyorg', ...what, ...network.flagsOf(layoutOf(through))];
    await until('a transaction is ordered', async () => (await network.peerOf(PEER).attempt(command)).status === 0);
  }

  /** @returns the file of the new configuration block */
  async function update(change: (config: ConfigJson) => void): Promise<string> {
    const { ordererAdmin, ordererFlags } = network;
    const { height } = await info(LEADER);
    const command = ['channel', 'update', '-c', CHANNEL, '-f', await makeUpdate(network, ordererAdmin, change)];
    await until(
      'the update is accepted',
      async () => (await ordererAdmin.attempt([...command, ...ordererFlags])).status === 0,
    );
    await until('the update is in a block', async () => (await info(LEADER)).height > height);
    const file = network.file('join.block');
    await ordererAdmin.run('channel', 'fetch', String(height), file, '-c', CHANNEL, ...ordererFlags, '--bestEffort');
    return file;
  }

  function addOurs(config: ConfigJson): void {
    const pem = readFileSync(network.folder.organization(network.ordering).node(OURS).tls.certificate, 'base64');
    consentersOf(config).push({
      host: '127.0.0.1',
      port: layoutOf(OURS).port,
      client_tls_cert: pem,
      server_tls_cert: pem,
    });
  }

  beforeAll(async () => {
    network = await InteropNetwork.start(tools, {
      material: 'go',
      orderers: 3,
      nodes: { [LEADER]: 'go', [THEIRS]: 'go', [PEER]: 'go' },
      organizations: { Org1: 1 },
      // When one of two consenters is removed, Go's leader may close the link before that consenter learns of the commit.
      ordererSettings: (host): Environment => (host === OURS ? { ORDERER_CONSENSUS_EVICTIONSUSPICION: '10s' } : {}),
    });
    const file = network.file('configtx.yaml');
    const configtx = parse(readFileSync(file, 'utf8')) as { Profiles: Record<string, RaftProfile> };
    const raft = (configtx.Profiles[CHANNEL] as RaftProfile).Orderer.EtcdRaft;
    raft.Consenters.length = 1;
    raft.Options = { TickInterval: '100ms' };
    writeFileSync(file, stringify(configtx));
    await remakeGenesis(tools, network.folder, network.layout);
    await join(LEADER, network.folder.genesisBlock(CHANNEL));
    await joinPeers(network, PEER);
    await orderTransaction();
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it('follows from the genesis block, and stores the same bytes', async () => {
    const genesis = network.folder.genesisBlock(CHANNEL);
    const answer = await join(OURS, genesis);
    expect(answer).toEqual(await join(THEIRS, genesis));
    expect(answer).toMatchObject({ consensusRelation: 'follower', status: 'onboarding', height: 0 });
    await update((config) => (batchSize(config)['max_message_count'] = 7));
    await orderTransaction();
    await Promise.all([reaches(OURS, 'follower active'), reaches(THEIRS, 'follower active')]);
    expect(await info(OURS)).toEqual({ ...(await info(THEIRS)), height: 4 });
    expect(blockFile(OURS).equals(blockFile(LEADER))).toBe(true);
  });

  it('onboards from a later configuration block, and resumes that after a crash', async () => {
    await Promise.all([remove(OURS), remove(THEIRS)]);
    const block = await update((config) => (batchSize(config)['max_message_count'] = 8));
    await orderTransaction();
    await network.stopNode(LEADER);
    expect(await join(OURS, block)).toEqual(await join(THEIRS, block));
    await network.stopNode(OURS, 'SIGKILL');
    await network.startNode(OURS);
    await until('it says why it waits', async () => (await info(OURS)).reason !== undefined);
    expect(await info(OURS)).toEqual({
      ...(await info(THEIRS)),
      reason: expect.stringContaining('cannot pull block 0 from any orderer'),
    });
    await network.startNode(LEADER);
    await reaches(OURS, 'follower active');
    expect(blockFile(OURS).equals(blockFile(LEADER))).toBe(true);
    // Go's orderer serves other orderers at once, and clients only after it has elected itself.
    await until('it serves clients', async () => (await currentConfig(network, network.ordererAdmin)) !== undefined);
  });

  it('becomes a consenter, a follower, and a consenter again without a restart', async () => {
    for (let round = 0; round < 2; round++) {
      await update(addOurs);
      await reaches(OURS, 'consenter active');
      // With two consenters, both are needed for a quorum.
      await orderTransaction(OURS);
      await update((config) => consentersOf(config).pop());
      await orderTransaction();
      await reaches(OURS, 'follower active');
    }
    expect((await info(OURS)).height).toBe(14);
  });

  it('onboards as a consenter from the block that adds it', async () => {
    await remove(OURS);
    const answer = await join(OURS, await update(addOurs));
    expect(answer).toMatchObject({ consensusRelation: 'consenter', status: 'onboarding', height: 0 });
    await reaches(OURS, 'consenter active');
    await orderTransaction(OURS);
  });

  it("lets a Go orderer onboard with FTL's orderer as its only source", async () => {
    await remove(THEIRS);
    const block = await update((config) => (batchSize(config)['max_message_count'] = 9));
    await reaches(OURS, 'consenter active');
    const { height } = await info(OURS);
    await network.stopNode(LEADER);
    await join(THEIRS, block);
    await until('it has all blocks', async () => (await info(THEIRS)).height === height);
    expect(blockFile(THEIRS).equals(blockFile(OURS))).toBe(true);
  });
});

interface RaftProfile {
  readonly Orderer: { readonly EtcdRaft: { Consenters: object[]; Options?: object } };
}

function consentersOf(config: ConfigJson): object[] {
  const type = group(config.channel_group, 'Orderer').values['ConsensusType'] as { value: Record<string, unknown> };
  return (type.value['metadata'] as { consenters: object[] }).consenters;
}
