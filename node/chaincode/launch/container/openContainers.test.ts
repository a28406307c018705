import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { textOfError } from '#base/errorText.ts';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { containerSettingsOf } from '#test/chaincode/containerSettings.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { type TemporaryFolder, temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { NO_LOG } from '../../chaincodeLog.ts';
import { NO_CHAINCODE_METRICS } from '../../chaincodeMetrics.ts';
import { buildInto } from '../buildFolder.ts';
import { openContainers } from './openContainers.ts';
import { namesOf } from './platforms.ts';

let folder: TemporaryFolder;
let warnings: string[];

beforeEach(() => {
  folder = temporaryFolder();
  warnings = [];
});
afterEach(() => {
  vi.unstubAllEnvs();
  folder.remove();
});

/** An engine without containers. */
const answer: RequestListener = (_, response) => void response.setHeader('Connection', 'close').end('[]');
/** This path ends like the Docker socket path in Fabric's sample files. */
const sampleSocket = (): string => join(folder.path, 'var/run/docker.sock');

async function listen(socket: string): Promise<Server> {
  mkdirSync(dirname(socket), { recursive: true });
  const server = createServer(answer).listen(socket);
  await once(server, 'listening');
  return server;
}

function open(keys: Readonly<Record<string, string>> = {}): ReturnType<typeof openContainers> {
  return openContainers(
    containerSettingsOf({ 'vm.endpoint': `unix://${sampleSocket()}`, ...keys }) as ContainerSettings,
    { buildsFolder: join(folder.path, 'builds'), mspId: 'Org1MSP', environment: {} },
    { log: { ...NO_LOG, warn: (_, message) => void warnings.push(message) }, metrics: NO_CHAINCODE_METRICS },
  );
}

describe("with the endpoint of Fabric's sample files", needs('posix'), () => {
  it('does not run chaincode as processes if the socket is missing, and names the setting that would', async () => {
    await expect((await open()).ping()).rejects.toThrow(/connect ENOENT.*set ftl\.chaincode\.runAs to process/);
    await expect.poll(() => warnings).toEqual(['container engine is unavailable']);
  });

  it('uses containers although the peer has built chaincode as a process before', async () => {
    await using _ = await listen(sampleSocket());
    await buildInto(join(folder.path, 'builds/basic'), 'ftl node', async () => true);
    await expect((await open()).ping()).resolves.toBeUndefined();
  });

  it('never falls back to processes once it has found a container engine', async () => {
    {
      await using _ = await listen(sampleSocket());
      await expect((await open()).ping()).resolves.toBeUndefined();
    }
    await expect((await open()).ping()).rejects.toThrow('failed to ping to Docker daemon');
  });
});

it('says what to do if another endpoint is unreachable, and ignores DOCKER_HOST', needs('posix'), async () => {
  await using other = createServer(answer).listen(0, '127.0.0.1');
  await once(other, 'listening');
  vi.stubEnv('DOCKER_HOST', `tcp://127.0.0.1:${(other.address() as AddressInfo).port}`);
  const containers = await open({ 'vm.endpoint': `unix://${folder.path}/absent.sock` });
  const empty = new Uint8Array(0);
  const one = { packageId: 'a:1', metadata: { type: 'node', path: '', label: 'a' }, metadataBytes: empty, code: empty };
  const message = await containers.launchable(one, new AbortController().signal).then(String, textOfError);
  expect(message).toMatch(/cannot connect to Docker endpoint \S+absent.sock: connect ENOENT.*Start the engine/);
  expect(findCause(message)?.id).toBe('docker_unreachable');
});

it('reaches an engine with the certificates of vm.docker.tls, and refuses an engine whose certificate is from another CA', async () => {
  const { ca, server, client } = tlsMaterial();
  await using engine = createTlsServer({ ...server, ca, requestCert: true }, answer).listen(0, '127.0.0.1');
  await once(engine, 'listening');
  const ping = async (root: string): Promise<void> => {
    const files = Object.entries({ ca: root, ...client }).map(([name, pem]) => {
      writeFileSync(join(folder.path, name), pem);
      return [`vm.docker.tls.${name}.file`, join(folder.path, name)] as const;
    });
    const endpoint = `tcp://127.0.0.1:${(engine.address() as AddressInfo).port}`;
    return (
      await open({ 'vm.endpoint': endpoint, 'vm.docker.tls.enabled': 'true', ...Object.fromEntries(files) })
    ).ping();
  };
  await expect(ping(ca)).resolves.toBeUndefined();
  await expect(ping(tlsMaterial().ca)).rejects.toThrow(/certificate.*vm\.docker\.tls/);
});

/** The addresses that `call` requests from an engine with this API version. */
async function requestsTo(version: string, call: () => Promise<unknown>): Promise<unknown[]> {
  await using engine = await listen(sampleSocket());
  const urls: unknown[] = [];
  engine.prependListener('request', ({ url }, response) => {
    urls.push(url);
    response.setHeader('Api-Version', version);
  });
  await call();
  return urls;
}

it("sends the engine's API version, and asks for it again after a failure", needs('posix'), async () => {
  const containers = await open();
  expect(await requestsTo('1.41', () => containers.ping())).toEqual(['/_ping', '/v1.41/_ping']);
  await expect(containers.ping()).rejects.toThrow('failed to ping');
  expect(await requestsTo('1.52', () => containers.ping())).toEqual(['/_ping', '/v1.52/_ping']);
});

it('refuses a label that Docker does not allow in the name of an image', () => {
  expect(namesOf('dev-peer0', 'a+b:1').container).toBe('dev-peer0-a-b-1');
  expect(() => namesOf('dev-peer0', 'a_:1')).toThrow("breaks Docker's repository naming rules");
});

it(
  'distinguishes its own containers from those of a peer with the same settings but another disk',
  needs('posix'),
  async () => {
    await using engine = await listen(sampleSocket());
    const searches: unknown[] = [];
    engine.on('request', ({ url }) => searches.push(url));
    const start = async (): Promise<unknown> => {
      await (await open()).removeLeftovers();
      return searches.at(-1);
    };
    const first = await start();
    expect(await start()).toBe(first);
    rmSync(join(folder.path, 'builds'), { recursive: true });
    expect(await start()).not.toBe(first);
  },
);
