import { expect, test } from 'vitest';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { containerOf } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../../../signals/time.ts';
import { hash } from 'node:crypto';
import { unknownIdentity } from '#trace/topology/nodeDirectory.ts';
import type { StoredIncident } from '../storedIncident.ts';
import { recoverUnstoredIncidents } from './unstoredIncidents.ts';

const CALLED = { kind: 'peer', name: 'called' } as const;
const CLIENT = { kind: 'client', name: 'app' } as const;
const call = (txId: string, details: object, code = 'MVCC_READ_CONFLICT') => ({
  at: 1,
  summary: { channel: 'c', chaincode: 'basic', txId, code },
  details: { steps: [], ...details },
});
const on = (key: string) => ({ conflictKeys: [{ namespace: 'basic', key }] });
const EVIDENCE = {
  nodes: [{ id: 'p' }],
  blocks: new Map([['c', [{ steps: [{ at: 7000 }] }]]]),
  network: {
    events: [{ kind: 'refused' }],
    facts: [containerOf(5000, 'p', 'exited')],
    resolve: () => ({ id: 'known' }),
  },
  transactions: [
    ...times(19, (n) => call('', on(n < 10 ? 'hot' : 'warm'))),
    call('', on('warm'), 'BAD_RWSET'),
    call('near', {
      steps: [
        { at: 2, error: null },
        { at: 5999, error: 'failed', called: CALLED },
      ],
    }),
    call('far', {
      steps: [
        { at: 5000, error: null },
        { at: 6000, error: 'failed', called: CLIENT },
      ],
    }),
  ],
};

const idOf = (subject: string, from = 5000) => hash('sha256', `${subject}\0${from}`).slice(0, 12);
const rowOf = (id: string, createdAt: number) =>
  stub<StoredIncident>({ incident: exampleIncident(id), derivedId: id, createdAt });

async function recover(ids: string[], stored: StoredIncident[] = [], derived: StoredIncident[] = []) {
  const entries = ids.map((id, n) => ({ seq: n + 1, subject: `incident/${id}` }));
  const journal = (after: number) => Promise.resolve(entries.slice(after, after + 2));
  const rows = new Map(stored.map((one) => [one.incident.id, one]));
  return [...(await recoverUnstoredIncidents({ journal }, rows, stub(EVIDENCE), derived)).values()];
}

test.for([
  ['no_leader c undefined', 'no_leader c'],
  ['peer_behind null p', 'peer_behind p'],
  ['refused p c', 'misconfiguration c p'],
  ['misbehaviour c p ', 'invalid_proposal c'],
  ['misbehaviour c null p', 'invalid_proposal c'],
  ['p', 'node_unreachable p'],
  ['limit_reached p', 'limit_reached p'],
  ['state_database_unavailable p', 'state_database_unavailable p'],
  [unknownIdentity(CALLED).id, 'node_unreachable known'],
  [unknownIdentity(CLIENT).id, ''],
  ['cut', 'node_cut_off'],
  ['misconfiguration peers', 'misconfiguration'],
  ['misconfiguration', ''],
  ['disk_full', 'disk_full'],
  ['chaincode_unavailable basic', 'chaincode_unavailable'],
  ['basic', 'policy_changed'],
  ['["c","basic","hot"]', 'conflict_storm'],
  ['["c","basic","warm"]', ''],
] as const)('recovers the subject %s as “%s”', async ([subject, expected]) => {
  const found = await recover([idOf(subject)]);
  expect(found.flatMap(({ incident: { kind, channel, nodes } }) => [kind, channel ?? [], nodes].flat()).join(' ')).toBe(
    expected,
  );
});

test('tries the times of transactions, steps, facts and blocks', async () => {
  const starts = [1, 2, 5000, 7000];
  const found = await recover(starts.map((at) => idOf('p', at)));
  expect(found.map(({ incident }) => incident.from).toSorted()).toEqual(starts.map(isoOf));
});

test('gives a placeholder the calls that failed within a second, but counts nothing', async () => {
  const { relapses, transactions } = exampleIncident('');
  expect(await recover([idOf('p')])).toMatchObject([
    { createdAt: 0, affected: [{ txId: 'near' }], incident: { relapses, transactions } },
  ]);
});

test('takes a derived incident that still has the ID', async () => {
  expect(await recover([idOf('p')], [], [rowOf(idOf('p'), 9), rowOf('other', 9)])).toEqual([rowOf(idOf('p'), 0)]);
});

test('resumes until the store has an incident of a later release', async () => {
  expect(await recover([idOf('p')], [rowOf('a', 0)])).toHaveLength(2);
  expect(await recover([idOf('p')], [rowOf('a', 0), rowOf('b', 1)])).toEqual([rowOf('a', 0), rowOf('b', 1)]);
});
