import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../kit/container/hostImage.ts';
import type { RealCluster } from '../kit/kubernetes/realCluster.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';

/** A running FTL that reads a namespace, and pulls blocks with the peers' keys. */
export interface ClusterFtl extends AsyncDisposable {
  readonly name: string;
  readonly url: string;
  /** The output of `ftl status` on its store. */
  readonly status: () => Promise<string>;
  /** Returns what FTL has written to its terminal or log. */
  readonly printed: () => Promise<string>;
}

/** `ftl start --kubernetes` with a kubeconfig, in `folder`. */
export async function startOutside(
  cluster: RealCluster,
  namespace: string,
  folder: string,
  launcher = join(CHECKOUT, 'dist/bin/ftl.js'),
): Promise<ClusterFtl> {
  const options = { command: join(folder, 'ftl'), cwd: folder };
  const kubeconfig = `KUBECONFIG=${await cluster.loopbackKubeconfig()}`;
  const command = [cluster.script, 'enter', cluster.folder, 'env', kubeconfig, process.execPath, launcher].map(
    (word) => `'${word}'`,
  );
  writeFileSync(options.command, `#!/bin/sh\nexec ${command.join(' ')} "$@"\n`, { mode: 0o755 });
  const ftl = spawnServing(
    ['start', '--kubernetes', '--namespace', namespace, '--use-secrets', '--use-node-keys'],
    options,
  );
  return {
    name: 'outside',
    url: `http://${await cluster.forward(new URL(await ftl.url).port)}`,
    status: async () => (await runFtl(['status'], options)).stdout,
    printed: async () => ftl.printed(),
    [Symbol.asyncDispose]: async () => void (await ftl.end()),
  };
}

/** Installs or upgrades the chart in the namespace `NAMESPACE-ftl`, with the image of this tag. */
export async function startFromChart(
  cluster: RealCluster,
  namespace: string,
  tag: string,
  values: object = {},
): Promise<ClusterFtl> {
  const own = `${namespace}-ftl`;
  const kubectl = (...args: readonly string[]) => cluster.kubectl('--namespace', own, ...args);
  await cluster.apply(
    own,
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: own } },
    cluster.volumeFor(own, 'data-ftl-0'),
  );
  await cluster.install(own, 'ftl', join(CHECKOUT, 'deploy/helm/ftl'), {
    image: { tag },
    kubernetes: { namespace },
    config: { signIn: 'auto', allowAnonymousReaders: true, useSecrets: true, useNodeKeys: true },
    ...values,
  });
  await kubectl('rollout', 'status', 'statefulset/ftl', '--timeout=300s');
  return {
    name: 'chart',
    url: `http://${await cluster.publish(`ftl.${own}`, 3850, `fabric-ftl:${tag}`)}`,
    status: () => kubectl('exec', 'ftl-0', '--', 'sh', '-c', 'node /app/bin/ftl.js status || [ $? = 1 ]'),
    printed: () => kubectl('logs', 'ftl-0'),
    [Symbol.asyncDispose]: async () => void (await kubectl('scale', '--replicas=0', 'statefulset/ftl')),
  };
}
