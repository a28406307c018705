import { expect, test } from 'vitest';
import { described, observationOf, signalsOf } from '#test/kit/trace/exampleObservation.ts';
import { logLine, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { english } from '#trace/texts/render.ts';
import type { Observation } from '../observations/observation.ts';
import { judge } from '../proofs/judge.ts';
import type { Report } from '../signals/reports.ts';
import { seenIn } from '../signals/seen.ts';
import { isoOf } from '../signals/time.ts';

const REJECTED = logLine(100_000, 'remote error: tls: bad certificate (called from 10.0.0.2:1)');
const DENIED = logLine(100_000, 'received bad status FORBIDDEN from orderer');
const VAGUE = logLine(100_000, 'context canceled');

/** The line that `A/p` logs at its start. */
function loaded(role: string, end: number): Sketch {
  const trait = { name: 'expiry', of: role, value: isoOf(end).slice(0, 19).replace('T', ' ') };
  const facts = [{ id: 'loaded', record: { '@timestamp': isoOf(0), ftl: { trait } } }];
  return { starts: { 'A/p': [0] }, network: { factsAt: (point: string) => (point === 'node.identity' ? facts : []) } };
}

const seen = (fields: object): Sketch => ({
  life: { 'A/p': [0] },
  evidence: { certificates: [{ identity: null, newer: null, use: 'tls', notAfter: isoOf(90_000), ...fields }] },
});
const CONSENTER = {
  network: { configs: () => [{ at: isoOf(0), value: { consenters: [{ name: 'o1', not_after: isoOf(90_000) }] } }] },
};
const SUBSCRIBED = [{ record: { '@timestamp': isoOf(95_000), ftl: { sender: { name: 'o1' } } } }];
const RENEWED = {
  network: { ...CONSENTER.network, factsAt: (point: string) => (point === 'deliver.subscribe' ? SUBSCRIBED : []) },
};
const CLIENT = seen({ use: 'identity', identity: 'A/app' });

function verdictOf(error: Report, sketch: Sketch, fields: Partial<Observation> = {}): string {
  const timeline = stubTimeline({ reports: [error], ...sketch });
  Object.assign(timeline.names, { ofWriter: () => 'A/p' });
  const time = { channel: 'c', from: 100_000, to: 120_000, isAmbiguous: true };
  const group = observationOf('transactions_failing', [], {
    nodes: ['A/p'],
    evidence: [seenIn(error)],
    ...time,
    ...fields,
  });
  const { candidates } = described({ timeline }, group);
  const { proof, checked } = judge(
    signalsOf(timeline),
    { group, ties: { harmed: [], related: [] }, clues: [] },
    candidates,
  );
  return checked === undefined ? 'unexplained' : `${proof ? 'proved' : 'suspected'}: ${english(checked.name!)}`;
}

test.for<[string, Report, Sketch, RegExp, Partial<Observation>?]>([
  ['a rejected TLS certificate from the log', REJECTED, loaded('server TLS', 90_000), /^proved: The TLS .*p expired/],
  ['a denied enrolment certificate from the log', DENIED, loaded('enrollment', 90_000), /^proved: The enrolment/],
  ['a certificate that expired long before it was rejected', REJECTED, loaded('client TLS', -9e6), /^proved/],
  ['a certificate that is still valid', REJECTED, loaded('server TLS', 101_000), /^unexplained/],
  [
    'a certificate of an earlier process',
    REJECTED,
    { ...loaded('server TLS', 90_000), starts: { 'A/p': [0, 95_000] } },
    /^unexplained/,
  ],
  ['a vague error soon after the expiry', VAGUE, loaded('server TLS', 90_000), /^suspected: The TLS/],
  ['a vague error long after it', VAGUE, loaded('server TLS', -9e6), /^unexplained/],
  ['a vague error of another node', VAGUE, loaded('server TLS', 90_000), /^unexplained/, { nodes: ['A/q'] }],
  ['slow calls', VAGUE, loaded('server TLS', 90_000), /^unexplained/, { kind: 'transactions_slow' }],
  ['a certificate that a probe saw', REJECTED, seen({ presentedBy: 'A/p' }), /^suspected: The TLS/],
  [
    'a consenter’s certificate from a block',
    VAGUE,
    CONSENTER,
    /^suspected: .*o1 expired/,
    { kind: 'blocks_overdue', nodes: [] },
  ],
  [
    'a client’s certificate from a block',
    logLine(100_000, 'access denied', { refused: 'A/app' }),
    CLIENT,
    /^suspected: .*app expired/,
  ],
  ['a consenter that a peer has reached since', VAGUE, RENEWED, /^unexplained/, { kind: 'blocks_overdue', nodes: [] }],
  ['a client that was not refused', VAGUE, CLIENT, /^unexplained/],
])('judges %s', ([, error, sketch, expected, fields]) => {
  expect(verdictOf(error, sketch, fields)).toMatch(expected);
});
