import { expect, test } from 'vitest';
import { P1, peer, record } from '#store/conformance/exampleRecords.ts';
import { timeOf } from './chains.ts';
import { NewRecords } from './newRecords.ts';

test('carries the last settings of a node over to the new network, if the node started with the same ones', () => {
  const identity = { node: P1, point: 'node.identity', source: 'log', sender: peer(P1) } as const;
  const dumps = [1, 2].map((ms) => record({ ...identity, ms, settings: [`peer.a=${ms}`] }));
  const restart = record({ ...identity, ms: 9000, trait: { name: 'ready', of: '', value: '' } });
  const records = new NewRecords(timeOf(restart.record), new Set());
  expect([...dumps, restart].map((one) => records.claims(one))).toEqual([false, false, true]);
  expect(records.sharedFacts()).toEqual([dumps[1]]);
});
