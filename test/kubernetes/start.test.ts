import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Trace } from '#trace/trace.ts';
import { Cluster } from '../kit/kubernetes/cluster.ts';
import { BLOCK_READER, READER, startOnCluster } from '../kit/kubernetes/ftlOnCluster.ts';
import { bevel, bevelOperator, fabricOperator } from '../kit/kubernetes/podShapes.ts';
import { allTraces, recordingFolder, traceRecording } from '../truth/measure.ts';

const RECORDING = recordingFolder('fabric-v2.5.9');
const NODES = [
  ['peer0.org1', 'Org1MSP', bevel],
  ['peer1.org1', 'Org1MSP', bevelOperator],
  ['peer0.org2', 'Org2MSP', fabricOperator],
  ['peer1.org2', 'Org2MSP', bevel],
  ['orderer1', 'OrdererMSP', bevelOperator],
] as const;
const PARTS = 6;
const SLOWLY = { interval: 250, timeout: 120_000 };

const cluster = new Cluster();
beforeAll(() => cluster.start());
afterAll(() => cluster[Symbol.asyncDispose]());

const recordedLines = (name: string) =>
  gunzipSync(readFileSync(join(RECORDING, 'logs', `${name}.log.gz`)))
    .toString()
    .split('\n')
    .slice(0, -1);

const committed = (traces: readonly Pick<Trace, 'code'>[]) => traces.filter(({ code }) => code !== null).length;

const comparable = (traces: readonly Trace[]) =>
  traces
    .map(({ txId, state, code, block, stages, edges, commits, endorsers }) => ({
      txId,
      state,
      code,
      block,
      stages,
      edges,
      commits,
      endorsers,
    }))
    .toSorted((a, b) => a.txId.localeCompare(b.txId));

it('reads each line once through crashes and restarts of the API server and of FTL, and gives the same traces as files', async () => {
  const namespace = await cluster.namespace();
  const kubeconfig = cluster.kubeconfig(await namespace.account(BLOCK_READER));
  const nodes = await Promise.all(
    NODES.map(async ([name, mspId, shape]) => ({
      lines: recordedLines(name),
      pod: await namespace.run(shape({ host: `${name}.example.com`, mspId })),
    })),
  );
  let written = 0;
  let part = 0;
  const write = () => {
    part++;
    for (const { lines, pod } of nodes) {
      const some = lines.slice((lines.length * (part - 1)) / PARTS, (lines.length * part) / PARTS);
      pod.log.write(some);
      written += some.length;
    }
  };
  const restart = async (index: number) => {
    await nodes[index]!.pod.crash(137, 'OOMKilled');
    await nodes[index]!.pod.start();
  };
  const start = () => startOnCluster(namespace, kubeconfig, '--blocks', join(RECORDING, 'blocks'));

  write();
  await restart(0);
  write();
  const first = await start();
  await expect.poll(first.lines, SLOWLY).toBe(written);
  await restart(1);
  write();
  await expect.poll(first.lines, SLOWLY).toBe(written);

  const monitored = async () =>
    (await first.nodes()).filter(({ operations, isCut }) => operations !== undefined && isCut !== true);
  await expect.poll(monitored, SLOWLY).toHaveLength(NODES.length);
  await cluster.kill();
  write();
  await expect.poll(first.problems, SLOWLY).toEqual([expect.stringContaining('is unreachable')]);
  expect(await monitored()).toEqual([]);
  await cluster.startApiServer();
  await expect.poll(first.lines, SLOWLY).toBe(written);

  expect((await first.end()).status).toBe(0);
  written = 0;
  write();
  await restart(2);
  write();
  const second = await start();
  await expect.poll(second.lines, SLOWLY).toBe(written);
  await expect
    .poll(
      async () =>
        (await second.nodes())
          .map(({ kind }) => kind)
          .toSorted()
          .join(' '),
      SLOWLY,
    )
    .toBe('couchdb couchdb couchdb couchdb orderer peer peer peer peer');
  expect(await second.problems()).toEqual([]);

  const { traces } = await traceRecording(RECORDING, { logs: 'all', blocks: true });
  expect(traces.length).toBeGreaterThan(10);
  // Poll, because block files are read independently of the logs.
  await expect.poll(async () => committed(await second.traces()), SLOWLY).toBe(committed(traces));
  await second.end();
  expect(comparable(await allTraces(second.store))).toEqual(comparable(traces));
});

it('names a missing kubeconfig, an invalid token and a missing role, and recovers from each without a restart', async () => {
  const namespace = await cluster.namespace();
  await namespace.run(bevel({ host: 'orderer1.example.com', mspId: 'OrdererMSP' }));
  const ftl = await startOnCluster(namespace, join(cluster.folder.path, 'later'));
  const says = async (words: string) => {
    await expect.poll(ftl.problems, SLOWLY).toEqual([expect.stringContaining(words)]);
  };
  await says('There is no kubeconfig');
  // The terminal follows the store at intervals, so it would miss a problem that is mended at once.
  await expect.poll(ftl.printed, SLOWLY).toContain('There is no kubeconfig');
  cluster.kubeconfig('expired', 'later');
  await says('has expired or is invalid');
  cluster.kubeconfig(await (await cluster.namespace()).account(READER), 'later');
  await says(`may not list pods in the namespace ${namespace.name}`);
  cluster.kubeconfig(await namespace.account(READER.slice(0, 1)), 'later');
  await says('may not get configmaps');
  expect(await ftl.nodes()).toMatchObject([{ kind: 'orderer' }]);
});

it('reads several namespaces, separates pods of the same name, and continues if a namespace does not exist', async () => {
  const names: string[] = [];
  for (const mspId of ['Org1MSP', 'Org2MSP']) {
    const namespace = await cluster.namespace();
    (await namespace.run(bevel({ host: 'orderer1', mspId }))).log.write(['starting']);
    names.push(namespace.name);
  }
  const ftl = await startOnCluster({ cluster, name: [...names, 'fabrik'].join(',') }, cluster.kubeconfig());
  await expect
    .poll(async () => (await ftl.nodes()).map(({ id }) => id).toSorted(), SLOWLY)
    .toEqual([`Org1MSP/orderer1-0.${names[0]}`, `Org2MSP/orderer1-0.${names[1]}`]);
  await expect.poll(ftl.lines, SLOWLY).toBe(2);
  await expect.poll(ftl.problems, SLOWLY).toEqual([expect.stringContaining('fabrik does not exist')]);
});
