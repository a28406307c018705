import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { exampleIncident } from '#test/kit/server/exampleIncident.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { decodeIncident, encodeIncident } from '../storedIncident.ts';
import { withTypedFacts } from './untypedIncidents.ts';

const ROWS = JSON.parse(gunzipSync(readFileSync(vectorPath('stores/untyped-incidents.json.gz'))).toString()) as Record<
  string,
  string[]
>;

test.for([
  ['0e3809c3', 'was_leaderless', 26_154],
  ['3c343ffc5', 'saw_no_block', 15_158],
] as const)('reads the facts of the incidents that commit %s stored', ([commit, state, ms]) => {
  const stored = ROWS[commit]!.map((row) => decodeIncident(row)!);
  const ofKind = (kind: string) => stored.find(({ incident }) => incident.kind === kind)!.incident;
  expect(stored).toHaveLength(9);
  expect(ofKind('conflict_storm').subject).toEqual({ type: 'conflict', details: { chaincode: 'basic', key: 'hot' } });
  expect(ofKind('node_frozen').standstills).toEqual([{ channel: 'trade', state, ms }]);
  expect(ofKind('policy_changed').blamedBlocks).toEqual([13]);
  expect(ofKind('state_database_unavailable').standstills).toBeUndefined();
  expect(stored.map((one) => decodeIncident(encodeIncident(one).json))).toEqual(stored);
});

const text = (id: string, values: Text['values'] = {}): Text => ({ id, values });
const subjectOf = (title: Text) => withTypedFacts(exampleIncident('a', { kind: 'misconfiguration', title })).subject;
const ANCHORS = text('cause.no_anchor_peers.title');

test.for([
  ANCHORS,
  text('cause.no_anchor_peers.title.earlier.earlier'),
  text('incident.suspicion.title', { title: ANCHORS }),
  text('incident.suspicion.more', { title: ANCHORS, count: 2 }),
])('finds the cause in the title $id', (title) => {
  expect(subjectOf(title)).toEqual({ type: 'error', cause: 'no_anchor_peers' });
});

test.for<[Text, true?]>([
  [text('incident.suspicion.afterObservation'), true],
  [text('incident.suspicion.title.earlier'), true],
  [text('incident.suspicion.more', { title: text('incident.suspicion.afterObservation') }), true],
  [text('incident.suspicion.more', { title: { quote: 'Most likely: a quote' } })],
])('recognises a guess in the title %j', ([title, expected]) => {
  expect(withTypedFacts(exampleIncident('a', { title })).hasGuessInTitle).toBe(expected);
});

const clue = (id: string) =>
  ({ type: 'change', at: '', node: null, text: paragraph(text(id, { block: 7 })), records: [] }) as const;

test('finds the block of a change in a clue', () => {
  const { clues } = withTypedFacts(exampleIncident('a', { clues: ['networkChanges.byUpdate', 'other'].map(clue) }));
  expect(clues!.map(({ block }) => block)).toEqual([7, undefined]);
});

test('tells the loss of FTL’s own link from a missing log', () => {
  expect(subjectOf(text('incident.probe.own_link'))).toMatchObject({ type: 'probe', topic: 'own_link' });
});

test('gives other incidents of a general kind equal subjects only if their titles are equal', () => {
  const [a, again, b] = ['a', 'a', 'b'].map((node) => subjectOf(text('incident.cause.errors', { nodes: { node } })));
  expect(a).toEqual(again);
  expect(a).not.toEqual(b);
});

test('finds a standstill in the cause or else in the evidence, also in an earlier wording', () => {
  const stood = text('incident.stall.stood.earlier', { channel: 'c', time: { durationUs: 3e6 } });
  const evidence = [{ at: '', node: null, text: stood, records: [] }];
  const cause = paragraph(text('incident.noLeader.never'), text('other', stood.values));
  expect([{ cause }, { evidence }].map((fields) => withTypedFacts(exampleIncident('a', fields)).standstills)).toEqual([
    [{ channel: 'mychannel', state: 'never_led' }],
    [{ channel: 'c', state: 'ordered_nothing', ms: 3000 }],
  ]);
});

test('does not read the texts of an incident that this release stored', () => {
  const incident = exampleIncident('a', { kind: 'misconfiguration', title: ANCHORS });
  const { json } = encodeIncident({ incident, affected: [], related: [], derivedId: 'a', createdAt: 0 });
  expect(decodeIncident(json)?.incident).toEqual(incident);
});
