import { expect, test } from 'vitest';
import { allReports, isExplained, oneForEachFault } from './inboxItems.ts';

const NONE = {
  incidents: [],
  alerts: [],
  networkFindings: [],
  kinds: [],
  rules: [],
  acknowledgements: new Map(),
  silencedIds: [],
  followUps: [],
};
const incident = {
  id: 'i',
  kind: 'certificate_expired',
  severity: 'error',
  to: null,
  acknowledgement: null,
  nodes: ['A/p'],
};
const alert = { name: 'FtlPeerDown', severity: 'critical', labels: {}, incident: 'i', nodes: [] };
const finding = { id: 'f', code: 'certificate_expired', severity: 'warning', identities: ['A/p'] };
const kind = { code: 'mvcc_conflict', severity: 'warning', count: 2, open: 2, explained: 0 };
const followUp = (state: string, id = 'i') => ({ state, subject: { type: 'incident', id } });

function itemsOf(sources: object) {
  const reports = allReports({ ...NONE, ...sources });
  return oneForEachFault(reports.filter((report) => !isExplained(report)));
}

test.each<[string, object, string]>([
  ['its alert and finding', { alerts: [alert], networkFindings: [finding] }, 'i needed'],
  ['a finding of another node', { networkFindings: [{ ...finding, identities: [] }] }, 'i needed,f needed'],
  [
    'an end, while its finding remains',
    { incidents: [{ ...incident, to: 't' }], networkFindings: [finding] },
    'f needed,i over',
  ],
  [
    'an acknowledged critical finding',
    { kinds: [{ ...kind, code: 'records_altered', severity: 'critical', open: 0 }, kind] },
    'i needed,mvcc_conflict review,records_altered over',
  ],
  ['a silence', { alerts: [{ ...alert, silenced: true }] }, 'i handled'],
  ['a silence in FTL', { alerts: [alert], silencedIds: ['i'] }, 'i handled'],
  ['a follow-up in progress', { followUps: [followUp('in_progress')] }, 'i handled'],
  ['closed follow-ups', { followUps: [followUp('closed'), followUp('closed', 'j')] }, 'i needed,incident/j over'],
  ['a finding that it explains fully', { kinds: [{ ...kind, explained: 2 }] }, 'i needed'],
  ['a finding that it explains partly', { kinds: [{ ...kind, explained: 1 }] }, 'i needed,mvcc_conflict review'],
])('lists each fault once, in its group, for an incident with %s', (_, sources, expected) => {
  const rows = itemsOf({ incidents: [incident], ...sources });
  expect(rows.map(({ id, group }) => `${id} ${group}`).join()).toBe(expected);
});

test.each<[string, object, number]>([
  ['its channel and chaincode', {}, 1],
  ['another channel', { channel: 'other' }, 2],
  ['another chaincode', { chaincode: 'other' }, 2],
  ['another cause', { code: 'collection_lacks_peers' }, 2],
])('compares a misconfiguration with a configuration check of %s', (_, fields, count) => {
  const place = { chaincode: 'basic' };
  const incidents = [{ ...incident, kind: 'misconfiguration', causeId: 'no_peer_combination', channel: 'c', place }];
  const check = { ...finding, code: 'policy_unsatisfiable', subject: 'basic', channel: 'c', ...place, ...fields };
  expect(itemsOf({ incidents, networkFindings: [check] })).toHaveLength(count);
});

const onNode = (name: string, node: string) => ({ name, severity: 'warning', labels: { alertname: name, node } });

test('nests an alert under the alert that causes it, if both concern the same node', () => {
  const alerts = [onNode('FtlDiskFull', 'a'), onNode('FtlDiskFilling', 'a'), onNode('FtlDiskFilling', 'b')];
  expect(itemsOf({ alerts })).toMatchObject([
    { alert: alerts[0], repeats: [{ alert: alerts[1] }] },
    { alert: alerts[2], repeats: [] },
  ]);
});

test('lists indirect duplicates under the item of their incident', () => {
  const conflicts = { ...alert, name: 'FtlConflicts' };
  const sources = { incidents: [{ ...incident, kind: 'conflict_storm' }], alerts: [conflicts], kinds: [kind] };
  expect(itemsOf(sources)).toMatchObject([{ id: 'i', repeats: [{ alert: conflicts }, { kind }] }]);
});
