import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { isFaultOf } from '#diagnosis/incidents/isFaultOf.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { matchesIncident } from '../../silences/matching.ts';
import { alertOfIncident, describeAsAlert } from './incidentAlerts.ts';

const NONE = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };

test.each<[string, Partial<Incident>, isComplete: boolean]>([
  ['Not known yet.', {}, false],
  ['FTL has found no affected transaction.', {}, true],
  ['Unknown, because FTL does not see all calls.', { isCountPartial: true }, true],
  ['Transactions: at least 2 lost.', { transactions: { ...NONE, lost: 2 }, isCountPartial: true }, true],
  ['Transactions: at least 2 lost, 1 delayed.', { transactions: { ...NONE, lost: 2, delayed: 1 } }, false],
  ['Transactions: 2 lost.', { transactions: { ...NONE, lost: 2 } }, true],
])('states the cost of an incident in its alert: %s', (cost, incident, isComplete) => {
  expect(
    describeAsAlert(sampleIncident({ kind: 'disk_full', transactions: NONE, ...incident }), { isComplete }).annotations,
  ).toMatchObject({ cost });
});

const OBSERVED = { stage: 'endorse', party: 'own', organization: 'A', nodes: ['A/seen'], chaincode: null } as const;

test.each([
  ['established', OBSERVED, 'B', 'suspect'],
  ['suspected', OBSERVED, 'A', 'seen'],
  ['unknown', { ...OBSERVED, nodes: [] }, 'A', undefined],
  ['suspected', { ...OBSERVED, organization: null, nodes: [] }, undefined, undefined],
] as const)(
  'routes and silences an incident by its place unless its cause is established (%s, %j)',
  (certainty, place, msp, node) => {
    const incident = sampleIncident({ certainty, place, nodes: ['B/suspect'] });
    const { labels, nodes } = alertOfIncident(incident);
    expect([labels['msp'], labels['node']]).toEqual([msp, node]);
    expect(nodes).toEqual(node === undefined ? [] : [`${msp}/${node}`]);
    expect(['A', 'B'].find((one) => matchesIncident({ organization: [one] }, incident, {}))).toBe(msp);
    expect(['seen', 'suspect'].find((one) => matchesIncident({ node: [one] }, incident, {}))).toBe(node);
    expect(isFaultOf(incident, 'B')).toBe(certainty === 'established');
  },
);
