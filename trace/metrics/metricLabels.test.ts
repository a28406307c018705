import { expect, test } from 'vitest';
import type { NodeSummary } from '../topology/summaries.ts';
import { nodeOfTarget } from './metricLabels.ts';

const NODES = ['A/peer0.org1.example.com', 'B/peer0.org10.example.com', 'A/twin', 'B/twin'].map(
  (id) => ({ id, kind: 'peer', msp: id[0] }) as NodeSummary,
);

test.for<[Record<string, string>, string]>([
  [{ node: 'twin', msp: 'B' }, 'B/twin'],
  [{ node: 'worker-1', instance: 'peer0.org1.example.com:9443' }, NODES[0]!.id],
  [{ instance: '127.0.0.1:9443', job: 'peer0_org1' }, NODES[0]!.id],
  [{ instance: 'twin:9443' }, 'twin:9443'],
  [{ instance: '127.0.0.1:9443', job: 'peer0', msp: 'A' }, '127.0.0.1:9443'],
  [{ node: 'new', msp: 'C' }, 'C/new'],
])('identifies the target %j as %s', ([target, id]) => {
  expect(nodeOfTarget(target, NODES)).toBe(id);
});
