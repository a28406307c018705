import { expect, it } from 'vitest';
import { identityRecord } from '#collector/nodesFile.ts';
import { foundPeer, inventoryOf } from '#test/kit/server/inventories.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import { withTracedIds } from './tracedIds.ts';

it("gives a pod its certificate's ID, unless that ID is unknown or shared with another pod", async () => {
  const facts = Object.entries({ a: 'own', b: 'shared', c: 'shared' }).map(([name, commonName]) =>
    identityRecord({ kind: 'peer', msp: 'Org1MSP', name, id: `Org1MSP/${commonName}` }, '2026-01-01T00:00:00.000000Z'),
  );
  const pods = ['a', 'b', 'c', 'd'].map((name) => foundPeer(1, { id: `Org1MSP/${name}`, name }));
  const [inventory] = await withTracedIds([inventoryOf(pods, { source: 'kubernetes' })], {
    network: () => Promise.resolve(buildNetwork(facts)),
  });
  expect(inventory?.nodes.map(({ id }) => id)).toEqual(['Org1MSP/own', 'Org1MSP/b', 'Org1MSP/c', 'Org1MSP/d']);
});
