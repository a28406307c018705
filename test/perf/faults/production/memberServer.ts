import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { HOST } from '#localnet/ports.ts';
import { spawnServing } from '../../../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../../../kit/temporaryFolder.ts';
import type { FaultNetwork } from '../network.ts';
import { now, sentFile } from '../recording.ts';
import { ORGANIZATIONS } from '../topology.ts';

const FORMATS = ['webhook', 'slack'] as const;

/** Saves what a server has sent so far in the folder of a recording. */
export type SaveSent = (folder: string) => void;

/**
 * Runs `ftl start` of a checkout as the first organisation would: with the logs, blocks and operations services of its own peers, and
 * without probes.
 */
export async function startMemberServer(
  [name, checkout]: readonly [string, string],
  network: FaultNetwork,
  stack: AsyncDisposableStack,
): Promise<SaveSent> {
  const mocks = await Promise.all(FORMATS.map((format) => startReceiver(format, stack)));
  const { path } = stack.use(temporaryFolder());
  const { targets, ...sources } = sourcesOf(network);
  const operations = join(path, 'operations.json');
  const receivers = mocks.map(({ format, url }) => ({ format, url }));
  writeFileSync(operations, JSON.stringify(targets));
  writeFileSync(join(path, 'ftl.yaml'), JSON.stringify({ ...sources, operations: [operations], receivers }));
  const ftl = spawnServing(['start'], { command: join(checkout, 'bin/ftl.js'), cwd: path });
  stack.defer(async () => {
    const { signal, stderr } = await ftl.end('SIGKILL');
    console.log(`${now()} ${name} ${signal === 'SIGKILL' ? 'ran to the end' : 'ENDED EARLY'}. Its log:\n${stderr}`);
  });
  console.log(`${now()} ${name} watches from ${checkout}, at ${await ftl.url}`);
  return (folder) => {
    for (const { format, requests } of mocks) {
      const file = join(folder, sentFile(name, format));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, gzipSync(requests.map((one) => `${JSON.stringify(one)}\n`).join('')));
    }
  };
}

function sourcesOf(network: FaultNetwork) {
  const { folder, layout, connections } = network.context;
  const organization = connections.organization(ORGANIZATIONS[0]!);
  const { mspId, peers } = organization;
  const paths = folder.organization(organization);
  const addressOf = (host: string, port: number): string => `${network.hosts.addressOf(host)}:${port}`;
  const [first, ...fallbacks] = peers.map(({ host, port }) => ({
    address: addressOf(host, port),
    serverName: host,
    tlsRoots: paths.tlsCaCertificate,
  }));
  const channels = layout.channels.map(({ name }) => name);
  return {
    logs: peers.map(({ host }) => network.logOf(host)),
    deliver: [{ ...first, mspId, msp: paths.user('User1').msp, channels, fallbacks }],
    targets: peers.map(({ host, operationsPort }) => ({
      targets: [addressOf(host, operationsPort)],
      labels: { node: host, msp: mspId, kind: 'peer' },
    })),
  };
}

/** Answers as Slack does, and keeps the body of each request with the time of its arrival. */
async function startReceiver(format: (typeof FORMATS)[number], stack: AsyncDisposableStack) {
  const requests: object[] = [];
  const server = createServer((request, response) => {
    json(request)
      .then((body) => requests.push({ at: now(), ...(body as object) }))
      .then(() => response.end('ok'))
      .catch(() => response.destroy());
  });
  await once(server.listen(0, HOST), 'listening');
  stack.defer(() => server.close().closeAllConnections());
  return { format, url: `http://${HOST}:${(server.address() as AddressInfo).port}/`, requests };
}
