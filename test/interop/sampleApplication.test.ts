import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts, HOST } from '#localnet/ports.ts';
import type { ListedTrace } from '#server/traces/schemas.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { Link } from '../perf/faults/link.ts';
import { FaultNetwork } from '../perf/faults/network.ts';
import { CHANNEL, ORDERERS, PEERS } from '../perf/faults/topology.ts';
import { GoTools } from './goTools.ts';
import { buildApplication, deploySample, run } from './sampleApplication.ts';

const CREATOR = 'Org1MSP/User1@org1.example.com';
const POLL = { interval: 1000, timeout: 90_000 };

it('names the failed calls of fabric-samples’ application, and places a cut before its gateway', {
  ...needs('FABRIC_SAMPLES'),
  timeout: 900_000,
}, async () => {
  await using stack = new AsyncDisposableStack();
  const { path } = stack.use(temporaryFolder());
  const cwd = await buildApplication(path);
  await run(process.execPath, ['--input-type=module', '-e', "import { instrument } from 'fabric-gateway-otel'"], {
    cwd,
  });

  const go = (await GoTools.all())[0]!;
  const network = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
  await deploySample(network, 'assets');
  const { folder, connections } = network.context;
  const [otlpPort, linkPort] = await freePorts(2);
  const store = ['--store', `sqlite:${join(path, 'ftl.db')}`];
  const logs = [...PEERS, ...ORDERERS].map((host) => network.logOf(host));
  const sources = ['--logs', ...logs, '--deliver', folder.deliver, '--from', 'beginning'];
  const ftl = spawnServing(['start', ...store, ...sources, '--otlp', `${HOST}:${otlpPort}`]);
  stack.defer(async () => void (await ftl.end()));
  const url = await ftl.url;
  const list = async <T>(query: string) =>
    ((await (await fetch(`${url}/api/v1/${query}`)).json()) as { items: T[] }).items;
  const failed = () => list<ListedTrace>('traces?state=rejected,reported&order=asc');
  const cuts = async () =>
    (await list<{ kind: string }>('incidents')).filter(({ kind }) => kind === 'gateway_unreachable');

  const organization = connections.organization('Org1');
  const paths = folder.organization(organization);
  const { port } = organization.peers[0]!;
  const link = stack.use(new Link());
  const proxied = await link.forward(linkPort!, port);
  const runApplication = (address: string, user = 'User1') =>
    run(process.execPath, ['--require', './telemetry.js', 'dist/app.js'], {
      cwd,
      env: {
        CHANNEL_NAME: CHANNEL,
        CHAINCODE_NAME: 'assets',
        KEY_DIRECTORY_PATH: join(paths.user(user).msp, 'keystore'),
        CERT_DIRECTORY_PATH: join(paths.user(user).msp, 'signcerts'),
        TLS_CERT_PATH: paths.tlsCaCertificate,
        PEER_ENDPOINT: address,
        OTEL_SERVICE_NAME: 'asset-transfer',
        OTEL_EXPORTER_OTLP_ENDPOINT: `http://${HOST}:${otlpPort}`,
      },
    });

  await runApplication(proxied);
  link.cut();
  await expect(runApplication(proxied)).rejects.toThrow('UNAVAILABLE');
  await runApplication(`${HOST}:${port}`, 'Admin');
  for (let attempt = 0; attempt < 2; attempt++) {
    await expect(runApplication(proxied)).rejects.toThrow('UNAVAILABLE');
  }
  await expect.poll(cuts, POLL).toMatchObject([
    {
      to: null,
      nodes: [],
      place: { organization: null, nodes: ['Org1MSP/peer0.org1.example.com'] },
      cause: expect.stringContaining('between the application and this peer'),
      transactions: { rejected: 3 },
    },
  ]);
  link.heal();
  await runApplication(proxied);
  await expect.poll(cuts, POLL).toMatchObject([{ to: expect.any(String) }]);

  const calls = (await failed()).filter(({ chaincode }) => chaincode !== '_lifecycle');
  const [refused, cut] = [`rejected ${CREATOR} UpdateAsset`, `reported ${CREATOR} InitLedger`];
  expect(calls.map(({ state, application }) => `${state} ${application?.creator} ${application?.function}`)).toEqual([
    refused,
    cut,
    refused.replace('User1', 'Admin'),
    cut,
    cut,
    refused,
  ]);
  const { stdout } = await runFtl(['trace', calls[0]!.txId, ...store]);
  expect(stdout).toContain(`${CREATOR} called assets.UpdateAsset`);
  expect(stdout).toContain('(Org1MSP): chaincode response 500, The asset asset70 does not exist');
});
