import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { type Fault, sentFile } from '#test/perf/faults/recording.ts';
import { eventOf } from '#test/perf/faults/score/judgeSent.ts';
import { gradeSide, statedSides } from '#test/perf/faults/score/judgeSide.ts';
import { pageOf } from '#test/perf/faults/score/page.ts';
import { sentByServer, sentColumn } from '#test/perf/faults/score/printSent.ts';
import { sidesOf } from '#test/perf/faults/sides.ts';

type Strings = Record<string, string>;

const NODES = [
  { name: 'orderer1', mspId: 'OrderingMSP', log: '' },
  { name: 'peer0.bank', mspId: 'BankMSP', log: '' },
  { name: 'peer0.lab', mspId: 'LabMSP', log: '' },
];
const at = (second: number): string => new Date(second * 1000).toISOString();

const event = (second: number, node: string | null, words: string | null): Fault => ({
  kind: 'without_scenario',
  node,
  from: at(second),
  to: at(second + 40),
  until: at(second + 40),
  steps: [],
  quiet: words === null,
  harm: words !== null,
  words,
  seenBy: { BankMSP: words !== null },
  affected: {},
});

test.for([
  [{ kind: 'peer_killed', node: 'peer0.bank' }, ['own_node'], ['other_member:BankMSP']],
  [{ kind: 'link_cut', node: 'peer0.lab' }, ['other_member:LabMSP'], ['own_connection']],
  [{ kind: 'leader_killed', node: 'orderer1' }, ['ordering_service'], ['ordering_service']],
  [{ kind: 'batch_timeout_raised', node: null, party: 'OrdererMSP' }, ['ordering_service'], ['ordering_service']],
  [{ kind: 'wrong_client_key', node: null, party: 'BankMSP' }, ['own_application'], ['other_member:BankMSP']],
  [{ kind: 'failing_function', node: null }, ['own_application'], ['own_application']],
] as const)('gives each member its own side of %o', ([fault, bank, lab]) => {
  expect(['BankMSP', 'LabMSP'].map((member) => sidesOf(fault, member, NODES))).toEqual([bank, lab]);
});

const grade = (side: string, organizations = '') => {
  const page = pageOf({ labels: { msp: 'LabMSP' }, annotations: { side, side_organizations: organizations } });
  return gradeSide(statedSides(page, 'BankMSP'), ['other_member:LabMSP']);
};

test('grades another member as right only if it is named, and nobody else is', () => {
  expect(grade('other_member', 'LabMSP')).toBe('right');
  expect([grade('other_member', 'LabMSP,DepotMSP'), grade('own_node', 'LabMSP')]).toEqual(['wrong', 'wrong']);
  expect([grade('other_member'), grade('unknown')]).toEqual(['unknown', 'unknown']);
});

test.for<[Strings, string, string[]]>([
  [{ msp: 'OrderingMSP' }, 'ordering service', ['ordering_service']],
  [{ msp: 'BankMSP', node: 'peer0.bank' }, 'BankMSP, peer0.bank', ['own_node']],
  [{ msp: 'BankMSP', node: 'peer0.bank', kind: 'node_cut_off' }, 'BankMSP, peer0.bank', ['own_connection']],
  [{ msp: 'BankMSP' }, 'BankMSP, endorsement', ['own_application']],
  [{}, 'LabMSP (its logs are not read)', ['other_member:LabMSP']],
  [{}, 'endorsement', []],
])('derives the side of an earlier release from the labels %o and the place %s', ([labels, place, sides]) => {
  expect(statedSides(pageOf({ labels, annotations: { place } }), 'BankMSP')).toEqual(sides);
});

test('assigns a notification to one of two overlapping faults by its text, and then by its start', () => {
  const events = [event(100, 'peer0.bank', 'disk'), event(120, null, 'conflict')];
  const indexOf = (summary: string, from: number, labels: Strings = { incident: '1' }) => {
    const found = eventOf({ ...pageOf({ labels, annotations: { summary } }), from: from * 1000, at: 150_000 }, events);
    return found && events.indexOf(found);
  };
  expect([indexOf('Slow disk', 121), indexOf('Calls fail', 121), indexOf('Calls fail', 102)]).toEqual([0, 1, 0]);
  expect([indexOf('Calls fail', 50), indexOf('A certificate expires', 50, {})]).toEqual([1, null]);
});

const request = (from: number, sent: number, side: string, status = 'firing') => ({
  at: at(sent),
  alerts: [{ status, startsAt: at(from), labels: { incident: '1', severity: 'critical' }, annotations: { side } }],
});
const message = (text: string) => ({ at: at(0), blocks: [{ text: { type: 'plain_text', text } }] });

test('grades the sent notifications of two servers, and compares their delays on the faults that both notified', () => {
  using folder = temporaryFolder();
  const events = [event(100, 'peer0.bank', 'disk'), event(200, 'peer0.lab', 'down'), event(300, 'orderer1', null)];
  writeFileSync(join(folder.path, 'incidents.json'), JSON.stringify(events));
  writeFileSync(join(folder.path, 'expected.json'), JSON.stringify({ nodes: NODES }));
  mkdirSync(join(folder.path, 'sent'));
  const write = (file: string, bodies: readonly object[]) =>
    writeFileSync(join(folder.path, file), gzipSync(bodies.map((one) => JSON.stringify(one)).join('\n')));
  write(sentFile('a', 'webhook'), [request(100, 110, 'own_node'), request(100, 170, 'own_connection', 'resolved')]);
  write(sentFile('a', 'slack'), [
    message('[FTL] Critical: Slow disk\nCheck it.'),
    message('[FTL] Resolved: Slow disk'),
  ]);
  write(sentFile('b', 'webhook'), [
    request(100, 120, 'unknown'),
    request(200, 240, 'own_node'),
    request(305, 310, 'unknown'),
  ]);
  write(sentFile('b', 'slack'), []);

  const all = [...sentByServer([folder.path]).values()];
  expect(all.map((sent) => sentColumn(sent, all))).toMatchObject([
    {
      'right side in the first notification': '1 of 2 (50 %)',
      'faults with a notification that misleads by its text or its side': 0,
      'notifications for routine work': 0,
      'mean seconds for the faults that all servers notified': '10.00',
      'words of a chat message: mean, most': '6, 6',
      'words of a chat message about an end: mean, most': '4, 4',
    },
    {
      'right side in the first notification': '0 of 2 (0 %)',
      'faults with a notification that misleads by its text or its side': 1,
      'notifications for routine work': 1,
      'mean seconds until the first notification': '30.00',
      'mean seconds for the faults that all servers notified': '20.00',
      'notifications: critical, warning, info': '3, 0, 0',
    },
  ]);
});
