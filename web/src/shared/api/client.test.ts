import { expect, test } from 'vitest';
import { nodeIdOf, nodePath, paths, tracePath } from './client.ts';

test.each(['Org1MSP/peer0.org1.example.com', 'peer0', 'A MSP/p/0?#é'])('gives the node %s its own page', (id) => {
  const [, nodes, msp = '', name = ''] = nodePath(id).split('/');
  expect(nodes).toBe('nodes');
  expect(nodeIdOf(decodeURIComponent(msp), decodeURIComponent(name))).toBe(id);
});

test('builds the API URLs for a node and a time', () => {
  expect(paths.nodeMetrics('Org1MSP/p', { from: 0, to: 1000 })).toBe(
    '/api/v1/nodes/Org1MSP/p/metrics?from=1970-01-01T00%3A00%3A00.000Z&to=1970-01-01T00%3A00%3A01.000Z',
  );
  expect(paths.nodeHealth('p')).toBe('/api/v1/nodes/-/p/health');
  expect(paths.alerts('Org1MSP/p')).toBe('/api/v1/alerts?node=Org1MSP%2Fp&strict=true');
});

test('gives a transaction without a channel its own page and API URL', () => {
  expect(tracePath('', 'ab')).toBe('/trace/-/ab');
  expect(tracePath('mychannel', 'ab')).toBe('/trace/mychannel/ab');
  expect(paths.trace('ab', '')).toBe('/api/v1/traces/ab?channel=-');
  expect(paths.trace('ab', undefined)).toBe('/api/v1/traces/ab');
  expect(paths.records('ab', '')).toBe('/api/v1/traces/ab/records?channel=-');
});
