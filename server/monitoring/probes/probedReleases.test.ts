import { expect, onTestFinished, test } from 'vitest';
import { peer, record } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import { ProbedReleases } from './probedReleases.ts';

test('records a release only if the store knows the node, and has another release for it', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  const name = 'peer0.org1.example.com';
  await store.append([record({ node: name, point: 'node.start', sender: peer(name), node_version: '3.1.5' })]);
  const nodes = await store.nodes();
  const node = { id: nodes[0]!.id, node: name, msp: 'Org1MSP', kind: 'peer' } as const;
  for (const [step, release] of ['3.1.5', '3.1.6', '3.1.6', '<b>'].entries()) {
    // Each new instance stands for a restart of FTL.
    await new ProbedReleases(store).add(node, release, Date.UTC(2100, 0, step + 1));
  }
  await new ProbedReleases(store).add({ ...node, id: 'Org1MSP/other' }, '3.1.6', Date.UTC(2100, 1));
  expect((await store.network()).facts.map((one) => one.record.ftl.node_version)).toEqual(['3.1.5', '3.1.6']);
  expect((await store.nodes()).map(({ id, starts }) => [id, starts])).toEqual([[node.id, nodes[0]!.starts]]);
});
