import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { described, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { reportOf, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import type { FactType } from '../observations/facts.ts';

const timeline = stubTimeline({ consenters: ['o1', 'o2', 'o3', 'o4'] });

/** The texts of an open observation of the node `p`, then those of its candidates. */
function wordsOf(type: FactType, fact: object | null, fields: object = {}): string {
  const evidence = [{ text: { id: 'example.seen' } }];
  const observed = observationOf('node_down', [], stub({ type, fact, nodes: ['p'], to: null, evidence, ...fields }));
  const { title, statements, nextStep, candidates } = described({ timeline }, observed);
  return [[title, statements, nextStep], ...candidates].map(textNames).join(' | ');
}

test.for<[FactType, object | null, object, string]>([
  ['stops', null, {}, 'title cause remedy'],
  ['silence', null, {}, 'noRecords silent reach | outage wouldTell'],
  ['teardown', null, {}, 'tornDown together start'],
  ['teardown', null, { to: 1 }, 'wasTornDown together start'],
  ['unobserved', null, {}, 'title cause remedy'],
  ['idle', null, {}, 'seen unused client'],
  ['withheld', null, { accusation: { suspect: null, reporters: ['p'] } }, 'title someOrderer cause someOrderer remedy'],
  ['untraced', { gateways: ['p'], example: reportOf(0, 'p', 'call_failed') }, {}, 'rejected place quote cause client'],
  [
    'untraced',
    { gateways: ['p'], example: reportOf(0, 'p', 'call_failed') },
    { kind: 'transactions_slow' },
    'slow place quote cause client',
  ],
])('describes an observation of the type %s (%#)', ([type, fact, fields, texts]) => {
  expect(wordsOf(type, fact, fields)).toBe(texts);
});

test.for<[string, object, string]>([
  ['own_link', {}, 'own_link measured running checkLink'],
  ['own_link', { all_silent: true }, 'own_link measured allSilent checkLink'],
  ['expired', { error: 'e' }, 'expired measured error checkDates'],
  ['untrusted', {}, 'untrusted measured replace'],
  ['hash', {}, 'hash measured compare'],
  ['deliver', {}, 'deliver measured readLogs | mayLackLeader'],
  ['endorsers', {}, 'endorsers measured findEndorsers'],
  ['endorsers', { collections: [{ name: 'x', outcome: 'failed' }] }, 'collection measured findMembers'],
])('describes a failed probe with the topic %s and the answer %j', ([topic, answer, texts]) => {
  expect(wordsOf('probe', { failure: { topic, answer, node: 'p' }, asked: ['p'] })).toBe(texts);
});

const PROOF = { proof: { consenter: 1, view: 0, number: 9 } };

test.for<[string, string, { misbehaviour?: object; accusation?: object; fact?: object; fields?: object }, string]>([
  ['a refuted proof', 'conflicting_commits', { fields: { kind: 'invalid_proof' } }, 'refuted refuted refuted'],
  [
    'a proof against a Go orderer',
    'conflicting_commits',
    { accusation: PROOF, fact: { proofs: 1 } },
    'proved proved misled proved',
  ],
  [
    'several proofs',
    'conflicting_commits',
    { accusation: PROOF, fact: { proofs: 2 } },
    'proved proved misled again proved',
  ],
  ['unchecked signatures', 'conflicting_commits', {}, 'signatures signatures tooFew signatures'],
  ['differing votes', 'differing_digest', {}, 'proposals differing tooFew proposal'],
  ['enough reports', 'second_proposal', { fact: { isEnough: true } }, 'proposals second unsigned enough proposal'],
  [
    'reports without a configuration',
    'invalid_proposal',
    { accusation: { toleratedFaults: null } },
    'invalid invalid unsigned unknownCount proposal',
  ],
  ['a waiting transaction', 'request_not_ordered', {}, 'censored censored stalled unsigned tooFew censored'],
  [
    'an overtaken transaction',
    'request_not_ordered',
    { misbehaviour: { overtaken: true } },
    'censored censored overtaken unsigned tooFew censored',
  ],
])('describes the misbehaviour shown by %s', ([, kind, { misbehaviour, fact, fields, ...more }, texts]) => {
  const claim = {
    at: 0,
    channel: 'c',
    reporter: 'o2',
    suspect: 'o1',
    misbehaviour: { kind, voter: 3, ...misbehaviour },
  };
  const accusation = { suspect: 'o1', reporters: ['o2'], toleratedFaults: 1, proof: null, ...more.accusation };
  expect(wordsOf('claims', { claim, ...fact }, { accusation, ...fields })).toBe(texts);
});

test.for<[string, object, string]>([
  ['batching', {}, 'slow changed batching undo'],
  ['undone', {}, 'failing changed undone undo'],
  ['oldPolicy', {}, 'failing changed oldPolicy endorseAgain'],
  ['oldPolicy', { isMinor: true }, 'failing changed undo'],
])('describes a change with the sign %s and %j', ([sign, fact, texts]) => {
  const change = { text: { id: 'example.changed' }, element: '/Channel/Readers', channel: 'c' };
  const blames = [{ change, sign, calls: [{ summary: { state: 'rejected' } }] }];
  const kind = sign === 'oldPolicy' ? 'policy_changed' : 'misconfiguration';
  expect(wordsOf('change', { blames, ...fact }, { kind })).toBe(texts);
});

test.for<[object, object, string]>([
  [{}, { channel: null }, 'failures atMost start | ofAll'],
  [{}, { channel: null, to: 1 }, 'failures responded lookAt | endedOfAll'],
  [{}, { isAmbiguous: true }, 'failures atMost start | title onlyProbed'],
  [{ unstarted: ['o4'] }, { to: 1 }, 'failures responded added startFirst | ended'],
])('describes a lost quorum with %j and %j', ([fact, fields, texts]) => {
  expect(wordsOf('quorum', { away: [], unstarted: [], cuts: [], oneSide: [], ...fact }, fields)).toBe(texts);
});

test.for([
  [null, 'stillFailing reported unknownWhy unanswered remedy'],
  [9000, 'ended reported unknownWhy unanswered remedy'],
] as const)('says that submissions still fail after an election only while they do (%#)', ([openUntil, texts]) => {
  const fact = { reporters: ['o1'], loner: null, complaint: null, failingUntil: 9000 };
  expect(wordsOf('leaderless', fact, { to: 1, openUntil })).toBe(texts);
});
