import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../../signals/time.ts';
import { likeness } from './likeness.ts';
import type { StoredIncident } from './storedIncident.ts';

const incidentOf = (fields: object, txIds: string[] = []) =>
  stub<StoredIncident>({
    incident: {
      kind: 'node_down',
      area: 'peers',
      channel: 'c',
      from: isoOf(10_000),
      to: isoOf(30_000),
      nodes: [],
      place: { nodes: [] },
      evidence: [],
      ...fields,
    },
    affected: txIds.map((txId) => ({ txId })),
  });

test.for<[string, object, number]>([
  ['the same kind', {}, 1.5],
  ['no channel', { channel: null }, 1.5],
  ['another channel', { channel: 'd' }, 0],
  ['the same host', { nodes: ['p.example:7051'] }, 2.5],
  ['half of the nodes', { nodes: ['A/p.example', 'A/q'] }, 2],
  ['another node', { nodes: ['A/q'] }, 0],
  ['the same record', { evidence: [{ records: ['r'] }] }, 2.5],
  ['a start 10 s after the end', { from: isoOf(40_000), to: null }, 0.75],
  ['a later start', { from: isoOf(40_001), to: null }, 0],
  ['another kind within 10 s', { kind: 'node_frozen', from: isoOf(20_000) }, 1],
  ['another kind later', { kind: 'node_frozen', from: isoOf(20_001) }, 0],
  ['another kind and area', { kind: 'no_leader', area: 'ordering' }, 0],
])('scores %s in both directions', ([, fields, score]) => {
  const [a, b] = [incidentOf({ nodes: ['A/p.example'], evidence: [{ records: ['r'] }] }), incidentOf(fields)];
  expect([likeness(a, b), likeness(b, a)]).toEqual([score, score]);
});

test('transactions count twice, and are compared by their first eight characters', () => {
  expect(likeness(incidentOf({}, ['12345678', 'a1']), incidentOf({}, ['12345678ff', 'b1']))).toBe(2.5);
});
