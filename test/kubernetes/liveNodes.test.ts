import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Cluster } from '../kit/kubernetes/cluster.ts';
import { BLOCK_READER, startOnCluster } from '../kit/kubernetes/ftlOnCluster.ts';
import { livePods } from '../kit/kubernetes/livePods.ts';
import { COUCHDB_PASSWORD } from '../kit/kubernetes/podShapes.ts';
import { CHANNEL, LiveNetwork } from '../kit/processes/liveNetwork.ts';

/** A connection passes four processes, so a busy machine may need several attempts. */
const SLOWLY = { interval: 250, timeout: 180_000 };

const stack = new AsyncDisposableStack();
const cluster = stack.use(new Cluster());
beforeAll(() => cluster.start());
afterAll(() => stack.disposeAsync());

it("traces live nodes behind pods, pulls their blocks through forwarded ports, blames none for a paused kubelet, and keeps no Secret's content", async () => {
  const network = stack.use(await LiveNetwork.start());
  const namespace = await cluster.namespace();
  stack.use(await livePods(namespace, network));
  const token = await namespace.account(BLOCK_READER);
  const ftl = await startOnCluster(namespace, cluster.kubeconfig(token), '--use-secrets', '--use-node-keys');
  const { txId } = await network.submit(['put', 'key', 'value']);

  await expect.poll(ftl.traces, SLOWLY).toContainEqual(expect.objectContaining({ txId, state: 'valid' }));
  await expect
    .poll(
      async () =>
        (await ftl.nodes())
          .filter(({ kind }) => kind === 'peer')
          .map(({ id, channels, lacks }) => ({ id, channels, lacks })),
      SLOWLY,
    )
    .toEqual([1, 2].map((org) => ({ id: `Org${org}MSP/peer0.org${org}.example.com`, channels: [CHANNEL], lacks: {} })));
  await expect
    .poll(() => ftl.count('delivered_blocks'), SLOWLY)
    .toBeGreaterThanOrEqual((await network.blocks()).length);
  const { operations } = (await ftl.nodes()).find(({ kind }) => kind === 'peer')!;
  expect(await (await fetch(`${operations}/metrics`)).text()).toContain('ledger_blockchain_height');

  const answer = async (path: string) => (await fetch(`${ftl.address}/api/v1/${path}`)).text();
  cluster.kubelet.pause();
  const unseen = await network.submit(['put', 'unseen', 'value']);
  await expect.poll(() => answer('status'), SLOWLY).toContain('Blind spot: FTL cannot see');
  expect(await answer('sources')).toContain('kubectl describe node');
  cluster.kubelet.resume();
  await expect.poll(() => answer('status'), SLOWLY).not.toContain('FTL cannot see');
  await expect.poll(ftl.traces, SLOWLY).toContainEqual(expect.objectContaining({ txId: unseen.txId, state: 'valid' }));
  expect(await answer('incidents')).not.toMatch(/"kind":"(node_|peer_behind)/);
  expect((await ftl.store.network()).events.filter(({ kind }) => kind === 'not_answering')).toEqual([]);

  const { status, stdout, stderr } = await ftl.end();
  expect(status).toBe(0);
  const files = readdirSync(ftl.folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const kept =
    stdout + stderr + files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')).join('');
  expect([token, COUCHDB_PASSWORD, 'PRIVATE KEY'].filter((secret) => kept.includes(secret))).toEqual([]);
});
