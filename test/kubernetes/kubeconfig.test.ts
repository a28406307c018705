import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openKubernetes } from '#collector/kubernetes/kubernetesPlatform.ts';
import { issueTls } from '#fabric/crypto/issueCertificates.ts';
import { Cluster, type Namespace } from '../kit/kubernetes/cluster.ts';
import { startOnCluster } from '../kit/kubernetes/ftlOnCluster.ts';
import { bevel } from '../kit/kubernetes/podShapes.ts';
import { startProxy } from '../kit/monitoring/receivers.ts';

const EXEC_VERSION = 'client.authentication.k8s.io/v1';
const RBAC = 'rbac.authorization.k8s.io';
/** The number of containers in the namespace's only pod: the orderer and its gRPC-web proxy. */
const CONTAINERS = 2;

const cluster = new Cluster();
let namespace: Namespace;
beforeAll(() => cluster.start());
afterAll(() => cluster[Symbol.asyncDispose]());
beforeEach(async () => {
  namespace = await cluster.namespace();
  await namespace.run(bevel({ host: 'orderer1.example.com', mspId: 'OrdererMSP' }));
});

/** Its folder is not the working directory, and the CA is named by a relative path. */
function kubeconfig(user: object, server: object = {}): string {
  return cluster.write(
    randomUUID(),
    JSON.stringify({
      clusters: [{ name: 'c', cluster: { server: cluster.url, 'certificate-authority': 'ca.crt', ...server } }],
      users: [{ name: 'u', user }],
      contexts: [{ name: 'x', context: { cluster: 'c', user: 'u', namespace: namespace.name } }],
      'current-context': 'x',
    }),
  );
}

/** Returns a function that lists the pods and counts their containers. */
async function lister(...files: readonly string[]) {
  const platform = await openKubernetes({ location: { files } });
  onTestFinished(() => platform.close());
  return async () => {
    const { value } = await platform.watch(new AbortController().signal)[Symbol.asyncIterator]().next();
    return (value as unknown[]).length;
  };
}

const containersWith = async (user: object, server?: object) => (await lister(kubeconfig(user, server)))();

/** A shell script beside the kubeconfig, which keeps its files under its own name. */
function plugin(script: string, settings: object = {}) {
  const name = randomUUID();
  const path = cluster.write(name, `#!/bin/sh\necho $$ >>"$0.runs"\n${script}\n`);
  chmodSync(path, 0o755);
  return {
    user: { exec: { apiVersion: EXEC_VERSION, command: `./${name}`, interactiveMode: 'IfAvailable', ...settings } },
    read: (ending: string) => readFileSync(`${path}.${ending}`, 'utf8').trim(),
    write: (ending: string, text = '') => cluster.write(`${name}.${ending}`, text),
  };
}

const answer = (status: object) => JSON.stringify({ apiVersion: EXEC_VERSION, kind: 'ExecCredential', status });
const printsToken = () => `echo '${answer({ token: cluster.adminToken })}'`;

function isRunning(pid: string): boolean {
  const stat = join('/proc', pid, 'stat');
  return existsSync(stat) && !readFileSync(stat, 'utf8').includes(') Z');
}

const allow = (kind: 'User' | 'Group', name: string) =>
  namespace.create({
    apiVersion: `${RBAC}/v1`,
    kind: 'RoleBinding',
    metadata: { name: randomUUID() },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ apiGroup: RBAC, kind, name }],
  });

describe('the user of a kubeconfig', () => {
  it('reads a relative tokenFile for each request', async () => {
    cluster.write('rotated', 'expired');
    const list = await lister(kubeconfig({ tokenFile: 'rotated' }));
    await expect(list()).rejects.toThrow('has expired or is invalid');
    cluster.write('rotated', `${cluster.adminToken}\n`);
    expect(await list()).toBe(CONTAINERS);
    await expect(containersWith({ tokenFile: 'missing' })).rejects.toThrow(/cannot read a file.*missing.*its path/);
  });

  it('impersonates a user with its groups, and names a refused impersonation', async () => {
    await allow('Group', 'Prüfer 审计');
    const ann = { as: 'ann', 'as-uid': '7', 'as-user-extra': { 'example.org/reason': ['audit'] } };
    const asAuditor = { ...ann, 'as-groups': ['others', 'Prüfer 审计'] };
    await expect.poll(() => containersWith({ token: cluster.adminToken, ...asAuditor })).toBe(CONTAINERS);
    await expect(containersWith({ token: cluster.adminToken, ...ann })).rejects.toThrow('may not list pods');
    const token = await namespace.account([{ resources: ['pods'], verbs: ['list'] }]);
    await expect(containersWith({ token, ...asAuditor })).rejects.toThrow('refuses the impersonation');
  });

  it('skips an empty file among the kubeconfigs', async () => {
    expect(await (await lister(cluster.write('empty', ''), kubeconfig({ token: cluster.adminToken })))()).toBe(
      CONTAINERS,
    );
  });
});

describe('the server of a kubeconfig', () => {
  it('connects to an API server over plain HTTP, as for `kubectl proxy`, and then sends no credentials', async () => {
    const sent = new Set<string | undefined>();
    await using proxy = createServer((incoming, response) => {
      sent.add(incoming.headers.authorization);
      const options = {
        ca: cluster.authority.certificatePem,
        headers: { authorization: `Bearer ${cluster.adminToken}` },
      };
      request(cluster.url + incoming.url, options, (got) => got.pipe(response.writeHead(got.statusCode!))).end();
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const server = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    expect(await containersWith({ token: 'secret' }, { server })).toBe(CONTAINERS);
    expect([...sent]).toEqual([undefined]);
  });

  it('reaches the API server through HTTPS_PROXY, and names a refusing proxy without its password', async () => {
    const proxy = await startProxy();
    const server = { server: `https://api.cluster.invalid:${cluster.port}` };
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('https_proxy', '').stubEnv('no_proxy', '').stubEnv('NO_PROXY', '').stubEnv('HTTPS_PROXY', proxy.url);
    expect(await containersWith({ token: cluster.adminToken }, server)).toBe(CONTAINERS);
    expect(proxy.targets).toContain(`CONNECT api.cluster.invalid:${cluster.port}`);
    await expect(
      containersWith({}, { ...server, 'proxy-url': proxy.url.replace('p%40ss', 'hunter2') }),
    ).rejects.toThrow(/^(?!.*hunter2).*unreachable through the proxy 127\.0\.0\.1:\d+ .*407/);
  });
});

describe('a credential plugin', () => {
  it("finds a credential plugin beside the kubeconfig, gives it the cluster's data, and runs it once for all clients", async () => {
    const { user, read } = plugin(
      `echo "$KUBERNETES_EXEC_INFO" >"$0.info"; echo "$1 $TEAM" >"$0.given"; ${printsToken()}`,
      {
        provideClusterInfo: true,
        args: ['login'],
        env: [{ name: 'TEAM', value: 'audit' }],
      },
    );
    const extensions = [{ name: 'client.authentication.k8s.io/exec', extension: { audience: 'fabric' } }];
    await expect
      .poll(() => Promise.all([1, 2, 3].map(() => containersWith(user, { extensions }))))
      .toEqual([CONTAINERS, CONTAINERS, CONTAINERS]);
    expect(read('runs').split('\n')).toHaveLength(1);
    expect(read('given')).toBe('login audit');
    expect(JSON.parse(read('info'))).toEqual({
      apiVersion: EXEC_VERSION,
      kind: 'ExecCredential',
      spec: {
        interactive: false,
        cluster: {
          server: cluster.url,
          'certificate-authority-data': btoa(cluster.authority.certificatePem),
          config: { audience: 'fabric' },
        },
      },
    });
  });

  it('reruns a credential plugin when its certificate has expired, and uses the new certificate', async () => {
    const { user, write } = plugin('cat "$0.answer"');
    const offer = (name: string) => {
      const { certificatePem, keyPem } = issueTls(cluster.authority, name, [], new Date());
      const expirationTimestamp = new Date(0).toISOString();
      write('answer', answer({ clientCertificateData: certificatePem, clientKeyData: keyPem, expirationTimestamp }));
    };
    await allow('User', 'ann');
    const list = await lister(kubeconfig(user));
    offer('ann');
    await expect.poll(list).toBe(CONTAINERS);
    offer('zoe');
    await expect(list()).rejects.toThrow('may not list pods');
  });

  it.each([
    ['fails', 'echo "The SSO session has expired" >&2; exit 1', {}, /no credentials.*The SSO session has expired/],
    ['prints something else', 'echo hunter2', {}, /^(?!.*hunter2).*prints no ExecCredential/],
    [
      'is missing',
      '',
      { command: './missing', installHint: 'Run get-login.' },
      /cannot be started \(Run get-login\.\)/,
    ],
  ])('names the credential plugin as the cause when it %s', async (_, script, settings, message) => {
    await expect(containersWith(plugin(script, settings).user)).rejects.toThrow(message);
  });

  const DEVICE_CODE = 'echo "Open https://login.invalid/device and enter WDJB-MJHT" >&2';

  it("shows a credential plugin's device code, and continues after the sign-in", async () => {
    const waiting = plugin(`${DEVICE_CODE}; until [ -e "$0.done" ]; do sleep 0.2; done; ${printsToken()}`);
    const ftl = await startOnCluster(namespace, kubeconfig(waiting.user));
    await expect.poll(ftl.printed).toContain('https://login.invalid/device and enter WDJB-MJHT');
    waiting.write('done');
    await expect.poll(ftl.nodes).toMatchObject([{ kind: 'orderer' }]);
    expect(waiting.read('runs').split('\n')).toHaveLength(1);
  });

  it('ends a credential plugin and its children when FTL is interrupted', async () => {
    const waiting = plugin(`sleep 600 & echo $! >"$0.child"; ${DEVICE_CODE}; wait`);
    const ftl = await startOnCluster(namespace, kubeconfig(waiting.user));
    await expect.poll(ftl.printed).toContain('WDJB-MJHT');
    expect((await ftl.end('SIGINT')).status).toBe(0);
    await expect.poll(() => [waiting.read('runs'), waiting.read('child')].filter(isRunning)).toEqual([]);
  });
});
