import { appendFileSync, chmodSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { submit } from '#fabric/client/submit.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { startChaincodeEngine } from '../kit/container/chaincodeEngine.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { JAVA_TOOL_OPTIONS } from '../kit/processes/javaChaincode.ts';
import { needs, requireProgram } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { makeGradleHome } from './gradleHome.ts';

const sample = (path: string): string => join(process.env['FABRIC_SAMPLES'] ?? '', path);

interface SampleNetwork extends AsyncDisposable {
  /** Submits a transaction, and returns the chaincode's result. */
  call(...args: readonly string[]): Promise<string>;
}

/** One peer that launches the chaincode, started with `ftl network up`. @param core further keys of its `core.yaml` */
async function startNetwork(
  path: string,
  core: Readonly<Record<string, string>>,
  environment: Readonly<Record<string, string>> = {},
): Promise<SampleNetwork> {
  await using stack = new AsyncDisposableStack();
  const temporary = stack.use(temporaryFolder()).path;
  chmodSync(temporary, 0o755);
  const folder = new NetworkFolder(join(temporary, 'network'));
  const organizations = [
    { name: 'Orderer', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ];
  const channels = [{ name: 'mychannel', batch: { timeout: '100ms' } }];
  const chaincodes = [{ name: 'sample', path, run: 'peer' }];
  const layout = await createNetwork(folder.path, JSON.stringify({ organizations, channels, chaincodes }));
  const connections = new NetworkConnections({ folder, layout }, { connect });
  const organization = connections.organization('Org1');
  const peer = organization.peers[0] as PeerLayout;
  const lines = Object.entries(core).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
  appendFileSync(join(folder.node(peer.host).folder, 'core.yaml'), lines.join(''));
  stack.defer(async () => {
    await connections.close();
    await runFtl(['network', 'down', '--dir', folder.path]);
  });
  const up = await runFtl(['network', 'up', '--dir', folder.path], { environment });
  expect(up.status, up.stderr).toBe(0);
  const modules = {
    signer: connections.signer(organization, 'User1'),
    endorsers: [connections.peer(organization, peer)],
    orderer: connections.broadcaster,
    commits: connections.watcher(organization, peer, 'mychannel'),
  };
  const owned = stack.move();
  return {
    async call(...args) {
      const request = { channelId: 'mychannel', chaincode: 'sample', args };
      return Buffer.from((await submit(request, modules, AbortSignal.timeout(120_000))).payload).toString();
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

it("builds the samples' Java asset-transfer with Gradle and runs it", {
  ...needs('FABRIC_SAMPLES'),
  timeout: 600_000,
}, async () => {
  const path = sample('asset-transfer-basic/chaincode-java');
  using home = temporaryFolder();
  await makeGradleHome(home.path, path);
  const PATH = [dirname(requireProgram('gradle')), process.env['PATH']].join(delimiter);
  await using network = await startNetwork(path, {}, { PATH, JAVA_TOOL_OPTIONS, GRADLE_USER_HOME: home.path });
  await network.call('InitLedger');
  await network.call('CreateAsset', 'asset7', 'green', '7', 'Ann', '700');
  expect(await network.call('TransferAsset', 'asset7', 'Bob')).toBe('Ann');
  await network.call('UpdateAsset', 'asset1', 'red', '1', 'Eve', '100');
  await network.call('DeleteAsset', 'asset2');
  expect(JSON.parse(await network.call('ReadAsset', 'asset7'))).toMatchObject({ owner: 'Bob', color: 'green' });
  expect(JSON.parse(await network.call('GetAllAssets'))).toHaveLength(6);
  await expect(network.call('ReadAsset', 'asset2')).rejects.toThrow('Asset asset2 does not exist');
});

it("runs the samples' Node asset-transfer-events in a container", needs('FABRIC_SAMPLES', 'containers'), async () => {
  await using engine = await startChaincodeEngine();
  {
    await using network = await startNetwork(sample('asset-transfer-events/chaincode-javascript'), engine.settings);
    await network.call('CreateAsset', 'asset7', 'green', '7', 'Ann', '700');
    await network.call('TransferAsset', 'asset7', 'Bob');
    expect(JSON.parse(await network.call('ReadAsset', 'asset7'))).toMatchObject({ Owner: 'Bob', Color: 'green' });
    const name = /^ftl-[0-9a-f]{8}-peer0\.org1\S+-sample_1\.0-[0-9a-f]{64}$/;
    expect(await engine.containers()).toEqual([expect.stringMatching(name)]);
  }
  expect(await engine.containers()).toEqual([]);
});
