import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { TraceList } from '#server/traces/schemas.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { INVENTORY_PREFIX, readInventories } from '#trace/checkpoints/savedInventories.ts';
import { english } from '#trace/texts/render.ts';
import { spawnServing } from '../processes/servingFtl.ts';
import type { Namespace } from './cluster.ts';

/** The rights that the manual names for a kubeconfig. */
export const READER = [
  { resources: ['pods'], verbs: ['list', 'watch'] },
  { resources: ['pods/log', 'configmaps'], verbs: ['get'] },
];
export const BLOCK_READER = [
  ...READER,
  { resources: ['pods/portforward'], verbs: ['get', 'create'] },
  { resources: ['secrets'], verbs: ['get'] },
];

/** Runs the real `ftl start --kubernetes` until the test ends. Each namespace has its own store. */
export async function startOnCluster(
  { cluster, name }: Pick<Namespace, 'cluster' | 'name'>,
  kubeconfig: string,
  ...more: readonly string[]
) {
  const folder = join(cluster.folder.path, name);
  const storeUrl = `sqlite:${join(folder, 'ftl.db')}`;
  const ftl = spawnServing(['start', '--kubernetes', '--namespace', name, '--store', storeUrl, ...more], {
    cwd: cluster.folder.path,
    environment: { KUBECONFIG: kubeconfig },
  });
  onTestFinished(async () => void (await ftl.end()));
  const url = await ftl.url;
  const store: TraceStore = await openStore(storeUrl);
  onTestFinished(() => store.close());
  const inventories = async () => readInventories(await store.checkpoints(INVENTORY_PREFIX), Date.now());
  const count = async (what: string) => {
    const metrics = await (await fetch(`${url}/metrics`)).text();
    return Number(new RegExp(String.raw`^ftl_collector_${what}_total\S* (\d+)`, 'm').exec(metrics)?.[1]);
  };
  return {
    ...ftl,
    address: url,
    folder,
    store,
    nodes: async () => (await inventories()).flatMap(({ nodes }) => nodes),
    problems: async () => (await inventories()).flatMap(({ problems }) => problems.map(english)),
    traces: async () => TraceList.parse(await (await fetch(`${url}/api/v1/traces?limit=1000`)).json()).items,
    count,
    lines: () => count('lines'),
  };
}
