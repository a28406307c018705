import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import {
  answerOf,
  candidateOf,
  exampleOutage,
  observationOf,
  signalsOf,
  textOf,
  titled,
} from '#test/kit/trace/exampleObservation.ts';
import { logLine } from '#test/kit/trace/stubTimeline.ts';
import { english } from '#trace/texts/render.ts';
import type { Candidate } from '../checks/candidate.ts';
import type { Answer } from '../clues/clue.ts';
import { type Group, withMember } from '../observations/group.ts';
import { judge } from '../proofs/judge.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { isoOf } from '../signals/time.ts';
import { incidentOf, withoutRepetitions } from './incidentOf.ts';

const SIGNALS = signalsOf(timelineOf());
const slow = (fields: object = {}) => titled('Slow', 'transactions_slow', { nodes: [P01.id], from: 10_000, ...fields });

function incidentFor(group: Group, offered: Candidate[] = [], harmed: ReadTransaction[] = [], clues: Answer[] = []) {
  const examined = { group, ties: { harmed, related: [] }, clues };
  const signals = { ...SIGNALS, transactions: group.harm?.transactions ?? [] };
  return incidentOf(signals, examined, judge(signals, examined, offered)).incident;
}

test.for<[string, object, object, ReadTransaction[]?]>([
  ['its own period', {}, { from: isoOf(10_000), to: isoOf(60_000), relapses: 0, severity: 'error' }, [callOf(1000)]],
  ['the time for which it is held open', { openUntil: 70_000 }, { to: isoOf(70_000) }],
  ['no end while it is held open', { openUntil: null }, { to: null }],
  ['no end before its start', { to: 9000 }, { to: isoOf(10_000) }],
  ['the start of a wait', { waitingSince: 5000 }, { from: isoOf(5000) }],
  ['the start of the first call that waited', { waitingSince: 5000 }, { from: isoOf(1000) }, [callOf(1000)]],
  ['a warning for harmless maintenance', { ifHarmless: 'warn' }, { severity: 'warning' }],
  ['an error for harmful maintenance', { ifHarmless: 'warn' }, { severity: 'error' }, [callOf(1000)]],
])('gives an incident %s', ([, fields, expected, harmed]) => {
  expect(incidentFor(slow(fields), [], harmed)).toMatchObject(expected);
});

test.for<[string, object, true?]>([
  ['an open error with a harm', {}, true],
  ['an ended error', { to: 60_000 }],
  ['a warning', { severity: 'warning' }],
  ['maintenance', { ifHarmless: 'warn' }],
  ['an error without a harm', { harm: undefined }],
])('decides whether calls are uncounted for %s', ([, fields, expected]) => {
  expect(incidentFor(slow({ to: null, harm: harmWith([]), ...fields })).hasUncountedHarm).toBe(expected);
});

test('has uncounted calls if it explains why gateways refuse calls', () => {
  const errors = [{ at: 0, kind: 'transactions_failing', cause: null, report: logLine(0, 'no peers available') }];
  const refusals = observationOf('transactions_failing', [], {
    type: 'errors',
    fact: stub({ errors }),
    affectedNodes: [P01.id],
  });
  expect(incidentFor(withMember(slow({ to: null }), refusals, 'needs')).hasUncountedHarm).toBe(true);
});

test.for<[string, Group, Group, number]>([
  ['two states of an outage', exampleOutage(P01.id), exampleOutage(P01.id, { kind: 'node_frozen' }), 1],
  ['outages of two nodes', exampleOutage(P01.id), exampleOutage(P02.id), 2],
  ['two kinds with one subject', slow({ subject: 'a' }), slow({ subject: 'a', kind: 'overload' }), 1],
  ['two kinds', slow(), slow({ kind: 'overload' }), 2],
  ['two starts', slow(), slow({ from: 10_001 }), 2],
])('counts the IDs of %s', ([, first, next, count]) => {
  expect(new Set([first, next].map((one) => incidentFor(one).id)).size).toBe(count);
});

test('moves the place and the area to a suspect only with a proof', () => {
  const cause = candidateOf('chaincode_slow', { suspects: [P02.id] });
  const transactions = [callOf(0, undefined, { simulations: [{ node: P02.id, at: 1000, ms: 900, record: '1000' }] })];
  const group = slow({ harm: harmWith([], {}, { transactions }) });
  expect(incidentFor(group, [cause])).toMatchObject({
    area: 'chaincode',
    nodes: [P02.id],
    place: { nodes: [P02.id] },
    proof: { kind: 'measurement', records: ['1000'] },
  });
  expect(incidentFor(group, [{ ...cause, against: textOf('Doubt.') }])).toMatchObject({
    kind: 'chaincode_slow',
    area: 'peers',
    nodes: [P02.id],
    place: { nodes: [P01.id] },
  });
});

test('names the nodes and the channel of the suspect of a symptom', () => {
  const change = answerOf('change', 0.9, 'Y');
  const clues = [{ ...change, suspicion: { ...change.suspicion!, suspects: [P02.id], channel: 'd' } }];
  expect(incidentFor(slow({ kind: 'peer_behind' }), [], [], clues)).toMatchObject({
    nodes: [P02.id],
    channel: 'd',
    place: { nodes: [P01.id] },
  });
});

test('lists six candidates by their name or first reason, and no mere doubt', () => {
  const [against, step, remedy, reason] = [textOf('Doubt.'), textOf('Test.'), textOf('Repair.'), textOf('Reason.')];
  const { candidates } = incidentFor(slow(), [
    { name: null, reasons: [], against },
    candidateOf('node_slow', { against, test: step, remedy }),
    ...times(6, () => ({ name: null, reasons: [reason] })),
  ]);
  expect(candidates).toEqual([
    { text: textOf('node_slow'), against, test: step, remedy },
    ...times(5, () => ({ text: reason, against: null, test: null, remedy: null })),
  ]);
});

test('lists the first eight other observations, one for each type and place', () => {
  const members = times(10, (n) =>
    titled('Other', 'peer_behind', { from: 9 - n, nodes: [`p${Math.min(n, 8)}`], channel: 'd' }),
  );
  const { observations } = incidentFor(members.reduce((all, one) => withMember(all, one, 'needs'), slow()));
  expect(observations!.map(({ node }) => node).join()).toBe('p8,p7,p6,p5,p4,p3,p2,p1');
  expect(observations![0]).toEqual({
    key: 'peer_behind,d,p8,',
    type: 'idle',
    relation: 'needs',
    at: isoOf(0),
    node: 'p8',
    text: textOf('Other'),
    records: ['1000'],
    about: { channel: 'd' },
  });
});

test('leaves out empty lists and a missing proof', () => {
  expect(
    ['errors', 'observations', 'candidates', 'proof', 'accusation'].filter((key) => key in incidentFor(slow())),
  ).toEqual([]);
});

test('asks to submit transactions again only if some were lost', () => {
  const remedies = [[], [callOf(0, summaryOf(1, { state: 'lost' }))]].map(
    (calls) => incidentFor(slow(), [], calls).remedy,
  );
  expect(remedies.map((text) => english(text).endsWith('Submit the lost transactions again.'))).toEqual([false, true]);
});

test('keeps further statements as evidence, unless they are the words of a clue', () => {
  const reasons = ['A.', 'B.', 'C.', 'D.', 'Clue.'].map(textOf);
  const { evidence } = incidentFor(slow(), [candidateOf('node_slow', { reasons })], [], [answerOf('link', 1)]);
  expect(evidence.map(({ text }) => english(text))).toEqual([
    'Slow',
    'D.',
    expect.stringMatching(/^After the restart/),
  ]);
});

test('keeps two observations with the same wording, and the first 14 and last 6 of a long list', () => {
  expect(withoutRepetitions(times(3, () => ({ node: 'p', text: textOf('Seen.') })))).toHaveLength(2);
  const all = times(21, (n) => ({ node: `p${n}`, text: textOf('Seen.') }));
  expect(withoutRepetitions(all)).toEqual(all.toSpliced(14, 1));
});
