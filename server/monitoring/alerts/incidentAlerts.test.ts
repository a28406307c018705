import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { describeAsAlert } from './incidentAlerts.ts';

const NONE = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };

test.each<[string, Partial<Incident>]>([
  ['FTL has found no affected transaction.', {}],
  ['Missing or waiting calls are not counted yet.', { hasUncountedHarm: true }],
  ['Transactions so far: 2 lost, 1 delayed.', { transactions: { ...NONE, lost: 2, delayed: 1 } }],
  ['Transactions: 2 lost.', { transactions: { ...NONE, lost: 2 }, to: '2026-11-21T00:00:30.000000Z' }],
])('states the cost of an incident in its alert: %s', (cost, incident) => {
  expect(
    describeAsAlert(sampleIncident({ kind: 'disk_full', transactions: NONE, ...incident })).annotations,
  ).toMatchObject({ cost });
});

test.each([
  ['other', 'FTL has found no affected transaction. Clients’ calls to a peer that is down leave no record there.'],
  ['ordering', 'FTL has found no affected transaction.'],
] as const)(
  'warns that affected transactions may be missing only if the node that is down is a peer (party: %s)',
  (party, cost) => {
    const down = sampleIncident({ kind: 'node_down', transactions: NONE });
    expect(describeAsAlert({ ...down, place: { ...down.place, party } }).annotations).toMatchObject({ cost });
  },
);
