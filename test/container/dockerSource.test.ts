import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ordererChannels } from '#fabric/client/participation.ts';
import { submit } from '#fabric/client/submit.ts';
import { approveRequest } from '#fabric/client/systemChaincodes.ts';
import { definitionRequest } from '#localnet/deployChaincode.ts';
import { joinPeers } from '#localnet/joinPeers.ts';
import { PORTS_VARIABLE } from '#localnet/ports.ts';
import { CHECKOUT, HOST_MOUNTS, importHostImage } from '../kit/container/hostImage.ts';
import { dockerPlatformCompliance } from '../kit/container/platform.compliance.ts';
import { Podman } from '../kit/container/podman.ts';
import { LocalNodes } from '../kit/processes/localNodes.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { tracesAt } from '../kit/processes/tracesAt.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/** A very long timeout, because the suite may get hardly any CPU time. */
const PATIENT = { timeout: 1_800_000, interval: 500 };
/** These ports are above the ports of the suites that run at the same time, and below the ephemeral range. */
const PORTS = '32000-32699';
const [ORDERER, PEER] = ['orderer.example.com', 'peer0.org1.example.com'];
const LAYOUT = {
  gossip: false,
  organizations: [
    {
      name: 'Orderer',
      domain: 'example.com',
      orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }],
    },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ],
  channels: ['first', 'second'].map((name) => ({ name, batch: { maxMessageCount: 1 } })),
  chaincodes: [{ name: 'assets', port: 0 }],
};

describe("Podman's API", { ...needs('containers'), timeout: PATIENT.timeout }, () => {
  const stack = new AsyncDisposableStack();
  let folder: string;
  let podman: Podman;
  let service: AsyncDisposable;
  const socket = () => join(folder, 'api.sock');
  const environment = () => ({ DOCKER_HOST: `unix://${socket()}`, DOCKER_CONFIG: folder });

  beforeAll(async () => {
    folder = stack.use(temporaryFolder()).path;
    podman = new Podman(folder);
    stack.defer(async () => {
      await podman.attempt('rm', '--all', '--force', '--time=0');
      await podman.attempt('rmi', '--all', '--force');
    });
    service = await podman.serve(socket());
    stack.defer(() => service[Symbol.asyncDispose]());
  }, PATIENT.timeout);
  afterAll(() => stack.disposeAsync(), PATIENT.timeout);

  describe('as a container platform', () => {
    dockerPlatformCompliance(() => ({ engine: podman, folder, environment: environment() }));
  });

  it('lets ftl start --docker trace later nodes and channels, also through a restart of the API and of FTL', async () => {
    vi.stubEnv(PORTS_VARIABLE, PORTS);
    const nodes = stack.adopt(await LocalNodes.create(join(folder, 'network'), LAYOUT), (one) => one.stop());
    const startFtl = () =>
      stack.adopt(
        spawnServing(['start', '--docker'], { cwd: folder, environment: environment() }),
        async (one) => void (await one.end()),
      );
    const startNode = (host: string, ...command: string[]) => {
      const files = [
        ...HOST_MOUNTS,
        `--volume=${nodes.folder.path}:${nodes.folder.path}`,
        `--env=FABRIC_CFG_PATH=${nodes.folder.node(host).folder}`,
      ];
      return podman.run(
        'run',
        '--detach',
        `--name=${host}`,
        '--network=host',
        ...files,
        'localhost/ftl',
        'node',
        `${CHECKOUT}/bin/ftl.js`,
        ...command,
      );
    };
    const expectTraced = async (txId: string, channel: string) => {
      await expect
        .poll(async () => (await tracesAt(await ftl.url)).filter((one) => one.txId === txId), PATIENT)
        .toMatchObject([
          { channel, state: 'valid', committed: 1, stages: { endorse: expect.any(Number), order: expect.any(Number) } },
        ]);
    };

    await importHostImage(podman, folder, 'localhost/ftl');
    await startNode(ORDERER, 'orderer', 'start');
    let ftl = startFtl();
    await expect.poll(ftl.printed, PATIENT).toContain(ORDERER);
    await startNode(PEER, 'peer', 'node', 'start');
    await joinChannel(nodes, 'first');
    await expectTraced(await transact(nodes, 'first'), 'first');

    await service[Symbol.asyncDispose]();
    await joinChannel(nodes, 'second');
    const withoutApi = await transact(nodes, 'second');
    service = await podman.serve(socket());
    await expectTraced(withoutApi, 'second');

    await ftl.end();
    const withoutFtl = await transact(nodes, 'first');
    ftl = startFtl();
    await expectTraced(withoutFtl, 'first');
  });
});

async function joinChannel(nodes: LocalNodes, channel: string): Promise<void> {
  const { connections, ordering, folder } = nodes;
  const orderer = ordering.orderers[0]!;
  await vi.waitFor(async () => {
    if (!(await ordererChannels(connections.participation(ordering, orderer))).includes(channel)) {
      await nodes.joinOrderer(orderer, channel);
    }
    await joinPeers(connections.organization('Org1'), channel, readFileSync(folder.genesisBlock(channel)), connections);
  }, PATIENT);
}

/** An approval is a transaction that needs no chaincode process. Returns its ID. */
function transact({ connections, layout }: LocalNodes, channel: string): Promise<string> {
  const org = connections.organization('Org1');
  const modules = {
    signer: connections.signer(org, 'Admin'),
    endorsers: [connections.peer(org, org.peers[0]!)],
    orderer: connections.broadcaster,
    commits: connections.watcher(org, org.peers[0]!, channel),
  };
  return vi.waitFor(async () => {
    const request = approveRequest(definitionRequest(channel, layout.chaincodes[0]!, [org]), `assets:${randomUUID()}`);
    return (await submit(request, modules, AbortSignal.timeout(60_000))).txId;
  }, PATIENT);
}
