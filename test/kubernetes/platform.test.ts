import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Container, LogRequest, Platform } from '#collector/containers/platform.ts';
import { type KubernetesOptions, openKubernetes } from '#collector/kubernetes/kubernetesPlatform.ts';
import { english } from '#trace/texts/render.ts';
import { Cluster, type Namespace } from '../kit/kubernetes/cluster.ts';
import { bevel, bevelOperator, COUCHDB_PASSWORD, type PodShape } from '../kit/kubernetes/podShapes.ts';
import { renderChart } from '../kit/kubernetes/renderChart.ts';

const PEER = { host: 'peer0.org1.example.com', mspId: 'Org1MSP' };
const PASSWORD = 'CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD';
const { signal } = new AbortController();

const cluster = new Cluster();
let namespace: Namespace;
beforeAll(() => cluster.start());
afterAll(() => cluster[Symbol.asyncDispose]());
beforeEach(async () => {
  namespace = await cluster.namespace();
});

const withToken = (token?: string) => ({ location: { files: [cluster.kubeconfig(token)] } });

async function open(options: KubernetesOptions = {}): Promise<Platform> {
  const platform = await openKubernetes({ namespace: namespace.name, ...withToken(), ...options });
  onTestFinished(() => platform.close());
  return platform;
}

/** Watches a platform. Each call of the returned function gives the next list of containers. */
function watching(platform: Platform) {
  const lists = platform.watch(signal)[Symbol.asyncIterator]();
  return async () => (await lists.next()).value as [Container, ...Container[]];
}

async function linesOf(platform: Platform, container: Container, request: Partial<LogRequest> = {}) {
  const chunks = await Array.fromAsync(platform.logs(container, { since: null, signal, ...request }));
  return chunks.flat().map((line) => line.text);
}

async function filesOf(path: string, useSecrets: boolean) {
  const platform = await open({ useSecrets });
  const [peer] = await watching(platform)();
  return Array.fromAsync(platform.files(peer, path), async (file) => `${file.path}=${await text(file.content)}`);
}

const dial = (address: string) => connect(Number(address.split(':')[1]), '127.0.0.1');

describe('the containers of a namespace', () => {
  it('follows a container through an out-of-memory kill, a restart, an eviction and its deletion', async () => {
    const pod = await namespace.run(bevelOperator(PEER));
    const next = watching(await open());
    expect((await next())[0]).toMatchObject({
      workload: 'peer0-org1/peer',
      memoryLimitBytes: 512 * 2 ** 20,
      run: { exit: null },
    });
    const killed = { exit: { code: 137, reason: 'out_of_memory' } };
    await pod.crash(137, 'OOMKilled');
    expect((await next())[0]).toMatchObject({ restarts: 0, run: killed, previousRun: null });
    await pod.start();
    expect((await next())[0]).toMatchObject({ restarts: 1, run: { exit: null }, previousRun: killed });
    const message = 'The node was low on resource: memory.';
    await pod.evict(message);
    expect((await next())[0]).toMatchObject({ run: { exit: { reason: 'evicted', message } }, previousRun: killed });
    await pod.delete();
    await expect.poll(next).toEqual([]);
  });

  it('reports when a pod was deleted, even after its process was killed', async () => {
    const pod = await namespace.run(bevelOperator(PEER));
    const next = watching(await open());
    await next();
    const before = Date.now() - 1000;
    await pod.terminate();
    const { stopRequestedAt } = (await next())[0].run!;
    expect([stopRequestedAt! >= before, stopRequestedAt! <= Date.now()]).toEqual([true, true]);
    await pod.crash(137, 'Error');
    expect((await next())[0].run).toMatchObject({ exit: { code: 137 }, stopRequestedAt: expect.any(Number) });
  });

  it("takes variables from Secrets only with useSecrets, and only for Fabric's containers", async () => {
    await namespace.run(bevel(PEER));
    const [without] = await watching(await open())();
    expect([without.variable('CORE_PEER_ID'), without.variable(PASSWORD)]).toEqual([PEER.host, undefined]);
    const [peer, proxy] = await watching(await open({ useSecrets: true }))();
    expect([peer.variable(PASSWORD), proxy?.variable('PASSWORD')]).toEqual([COUCHDB_PASSWORD, undefined]);
    expect(JSON.stringify(peer)).not.toContain(COUCHDB_PASSWORD);
  });

  it('expands variables, and reads mounted files of ConfigMaps and of allowed Secrets', async () => {
    const container = {
      name: 'peer',
      image: 'peer',
      env: [
        { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
        { name: 'ID', value: '$(POD).$(OTHER).$$(POD)' },
      ],
      volumeMounts: [
        { name: 'config', mountPath: '/fabric/core.yaml', subPath: 'core' },
        { name: 'key', mountPath: '/fabric/keystore' },
      ],
    };
    const shape: PodShape = {
      metadata: { name: 'peer0' },
      spec: {
        containers: [container],
        volumes: [
          { name: 'config', configMap: { name: 'config' } },
          { name: 'key', secret: { secretName: 'key', items: [{ key: 'key', path: 'priv_sk' }] } },
        ],
      },
      objects: [
        { kind: 'ConfigMap', metadata: { name: 'config' }, data: { core: 'settings', other: 'not mounted' } },
        { kind: 'Secret', metadata: { name: 'key' }, stringData: { key: 'private' } },
      ],
    };
    await namespace.run(shape);
    const [peer] = await watching(await open())();
    expect(peer.variable('ID')).toBe('peer0.$(OTHER).$(POD)');
    expect(await filesOf('/fabric', false)).toEqual(['core.yaml=settings']);
    expect(await filesOf('/fabric', true)).toEqual(['core.yaml=settings', 'keystore/priv_sk=private']);
    expect(await filesOf('/fabric/core.yaml', true)).toEqual(['=settings']);
  });
});

describe('the log of a container', () => {
  it('keeps the lines of a crashed run separate, and drops an incomplete line of a running process', async () => {
    const pod = await namespace.run(bevel(PEER));
    pod.log.write(['panic: 界'.repeat(10_000)]);
    await pod.crash(2, 'Error');
    await pod.start();
    pod.log.write(['started']);
    pod.log.end('2026-01-01T00:00:00.000000000Z half a li');
    const platform = await open();
    const [peer] = await watching(platform)();
    expect(await linesOf(platform, peer, { previous: true })).toEqual(['panic: 界'.repeat(10_000)]);
    expect(await linesOf(platform, peer)).toEqual(['started']);
    expect(await linesOf(platform, peer, { since: '2999-01-01T00:00:00.000000000Z' })).toEqual([]);
  });

  it('ends the log stream without an error when the kubelet has removed an evicted container', async () => {
    const pod = await namespace.run(bevel(PEER));
    const platform = await open();
    const next = watching(platform);
    await next();
    await pod.evict('The node was low on resource: memory.');
    expect(await linesOf(platform, (await next())[0])).toEqual([]);
  });

  it('ends the log stream when the kubelet stalls, so that the next request gets the remaining lines', async () => {
    const pod = await namespace.run(bevel(PEER));
    pod.log.write(['before']);
    const platform = await open({ silence: { afterLinesMs: 50, idleMs: 600_000 } });
    const [peer] = await watching(platform)();
    for await (const _ of platform.logs(peer, { since: null, signal })) {
      pod.log.stall();
      pod.log.write(['after']);
    }
    await expect.poll(() => linesOf(platform, peer)).toEqual(['before', 'after']);
  });

  it('reports a kubelet error at the end of the log as a problem', async () => {
    (await namespace.run(bevel(PEER))).log.end('failed to create fsnotify watcher: too many open files');
    const platform = await open();
    const [peer] = await watching(platform)();
    await expect(linesOf(platform, peer)).rejects.toThrow(/cannot serve pods\/log.*too many open files/);
  });
});

it('forwards a port of a pod from outside the cluster, until the pod is deleted', async () => {
  const sent = randomBytes(500_000);
  await using server = createServer((socket) => socket.once('data', () => socket.end(sent)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const pod = await namespace.run(bevel(PEER));
  pod.listen(7051, (server.address() as AddressInfo).port);
  const platform = await open();
  const next = watching(platform);
  const [peer] = await next();
  const address = await platform.addressOf(peer, 7051);
  const socket = dial(address);
  socket.write('?');
  expect((await buffer(socket)).equals(sent)).toBe(true);
  expect(await platform.addressOf(peer, 7051)).toBe(address);
  expect(await text(dial(await platform.addressOf(peer, 9443)))).toBe('');
  await pod.delete();
  await expect.poll(next).toEqual([]);
  await expect(text(dial(address))).rejects.toThrow('ECONNREFUSED');
});

it('times out a ping and reports failed port forwarding to the pod while the kubelet is paused', async () => {
  await namespace.run(bevel(PEER));
  const platform = await open();
  const [peer] = await watching(platform)();
  const address = await platform.addressOf(peer, 9443);
  const tunnel = platform.tunnelOf!(peer, 9443)!;
  await platform.ping(peer, signal);
  onTestFinished(() => cluster.kubelet.resume());
  cluster.kubelet.pause();
  const answer = text(dial(address));
  await expect(platform.ping(peer, AbortSignal.timeout(500))).rejects.toThrow(/timeout/);
  await expect.poll(() => tunnel.problem && english(tunnel.problem)).toContain('Port forwarding to peer0');
  cluster.kubelet.resume();
  await answer;
  // The pod refuses the connection, which is no fault of the tunnel.
  await expect.poll(() => text(dial(address)).then(() => tunnel.problem)).toBeUndefined();
  expect(tunnel.to).toBe(`${peer.name.split('/')[0]}:9443`);
});

describe('problems', () => {
  it('names a namespace that does not exist', async () => {
    await expect(watching(await open({ namespace: 'fabrik' }))()).rejects.toThrow(
      'The namespace fabrik does not exist',
    );
  });

  it('reports an invalid token, and reads a new token from the kubeconfig', async () => {
    const platform = await open({ location: { files: [cluster.kubeconfig('expired', 'renewed')] } });
    await expect(watching(platform)()).rejects.toThrow('has expired or is invalid. Sign in to the cluster again.');
    cluster.kubeconfig(cluster.adminToken, 'renewed');
    expect(await watching(platform)()).toEqual([]);
  });

  it('names each missing right, and lists pods without their ConfigMaps', async () => {
    await namespace.run(bevel(PEER));
    const platform = await open(withToken(await namespace.account([{ resources: ['pods'], verbs: ['list'] }])));
    const next = watching(platform);
    const [peer] = await next();
    expect(platform.problems?.map(english)).toEqual([expect.stringContaining('may not get configmaps')]);
    expect(await platform.usage(peer)).toBeNull();
    await expect(linesOf(platform, peer)).rejects.toThrow(`may not get pods/log in the namespace ${namespace.name}`);
    await expect(platform.addressOf(peer, 7051)).rejects.toThrow('may not get pods/portforward');
    const stop = new AbortController();
    const lists = Array.fromAsync(platform.watch(stop.signal));
    await expect
      .poll(() => platform.problems?.map(english))
      .toContainEqual(expect.stringContaining('may not watch pods'));
    stop.abort();
    expect(await lists).toHaveLength(1);
  });
});

describe("the chart's Role", () => {
  it('lets FTL watch pods and read settings and logs from inside the cluster', async () => {
    await namespace.create(...renderChart({}, namespace.name));
    const account = 'var/run/secrets/kubernetes.io/serviceaccount';
    mkdirSync(join(cluster.folder.path, account), { recursive: true });
    cluster.write(`${account}/token`, await namespace.token());
    cluster.write(`${account}/ca.crt`, cluster.authority.certificatePem);
    cluster.write(`${account}/namespace`, namespace.name);
    vi.stubEnv('KUBERNETES_SERVICE_HOST', '127.0.0.1').stubEnv('KUBERNETES_SERVICE_PORT', String(cluster.port));
    onTestFinished(() => void vi.unstubAllEnvs());
    const pod = await namespace.run(bevel(PEER));
    const platform = await open({ namespace: '', location: { root: cluster.folder.path } });
    const next = watching(platform);
    await next();
    pod.log.write(['panic']);
    await pod.crash(2, 'Error');
    const [peer] = await next();
    expect(peer.variable('CORE_PEER_ID')).toBe(PEER.host);
    expect(await linesOf(platform, peer)).toEqual(['panic']);
    expect(await platform.addressOf(peer, 7051)).toBe('127.0.0.1:7051');
    expect(platform.problems).toEqual([]);
  });

  it.each([false, true])(
    "grants only the required permissions in the chart's Role, and none in other namespaces (useSecrets: %s)",
    async (useSecrets) => {
      await namespace.create(...renderChart({ config: { useSecrets } }, namespace.name));
      await namespace.token();
      const allowed: string[] = [];
      for (const resource of ['pods', 'pods/log', 'pods/exec', 'pods/portforward', 'configmaps', 'secrets']) {
        for (const verb of ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete']) {
          allowed.push(...((await namespace.allows(verb, resource)) ? [`${verb} ${resource}`] : []));
        }
      }
      expect(allowed).toEqual([
        'list pods',
        'watch pods',
        'get pods/log',
        'get configmaps',
        ...(useSecrets ? ['get secrets'] : []),
      ]);
      expect(await namespace.allows('list', 'pods', 'default')).toBe(false);
    },
  );
});
