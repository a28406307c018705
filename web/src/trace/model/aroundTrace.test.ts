import { expect, test } from 'vitest';
import type { NodeMetrics } from '../../shared/api/types.ts';
import { validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { nodesOf, panelsOfNodes, timeOfTrace } from './aroundTrace.ts';

const panel = (id: string, lines: NodeMetrics['panels'][number]['lines']): NodeMetrics['panels'][number] => ({
  id,
  title: id,
  unit: 'count',
  metric: id,
  lines,
  more: 0,
});
const metricsOf = (panels: NodeMetrics['panels']): NodeMetrics => ({
  node: '',
  source: 'scraper',
  from: '',
  to: '',
  stepMs: 5000,
  since: null,
  problem: null,
  panels,
});
const points = [[1, 1]] as [number, number | null][];

test('lists all peers and orderers of a trace, including missing peers, but no clients', () => {
  const ids = nodesOf(validMissingPeer);
  expect(ids).toContain('Org3MSP/peer0.org3.example.com');
  expect(ids).toContain('OrdererMSP/orderer1.example.com');
  expect(ids.some((id) => id.includes('User1'))).toBe(false);
});

test('makes one panel per metric and one line per node, only for the trace’s channel and chaincode', () => {
  const trace = { channel: 'mychannel', chaincode: 'basic' };
  const peer = (extra: string) =>
    metricsOf([
      panel('cpu', [{ name: '', points }]),
      panel('height', [
        { name: 'mychannel', points },
        { name: 'other', points },
      ]),
      panel('endorse', [
        { name: '_lifecycle:syscc', points },
        { name: 'basic:1.0', points },
      ]),
      panel('codes', [
        { name: 'VALID', points },
        { name: extra, points: [[1, null]] },
      ]),
    ]);
  const panels = panelsOfNodes(trace, [
    { name: 'peer0', metrics: peer('MVCC_READ_CONFLICT') },
    { name: 'peer1', metrics: peer('PHANTOM_READ_CONFLICT') },
    { name: 'orderer1', metrics: metricsOf([panel('cpu', [{ name: '', points }]), panel('enqueue', [])]) },
  ]);
  expect(panels[3]?.lines.map((line) => line.look)).toEqual([0, 1]);
  expect(panels.map(({ id, of, lines }) => [id, of, lines.map((line) => line.name)])).toEqual([
    ['cpu', undefined, ['peer0', 'peer1', 'orderer1']],
    ['height', 'mychannel', ['peer0', 'peer1']],
    ['endorse', 'basic', ['peer0', 'peer1']],
    ['codes', undefined, ['peer0 VALID', 'peer1 VALID']],
    ['enqueue', undefined, []],
  ]);
});

test('extends the time window by five minutes on either side of the transaction', () => {
  const time = timeOfTrace({ startedAt: '2026-11-21T00:20:42.882500Z', endedAt: '2026-11-21T00:20:43.538Z' });
  const start = Date.parse('2026-11-21T00:20:42.882Z');
  expect(time).toEqual({
    span: { from: start, to: start + 656 },
    window: { from: start - 300_000, to: start + 656 + 300_000 },
  });
  expect(timeOfTrace({ startedAt: null, endedAt: null })).toBeNull();
});
