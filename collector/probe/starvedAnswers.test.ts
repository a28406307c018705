import { expect, it } from 'vitest';
import type { ProbeAnswer, ProbedNode } from '#trace/record/probe.ts';
import { withStarvation } from './starvedAnswers.ts';

const ANSWERS: ProbeAnswer[] = [
  { question: 'tls', outcome: 'ok' },
  { question: 'respond', outcome: 'ok' },
  { question: 'deliver', channel: 'c', outcome: 'ok' },
  { question: 'hash', channel: 'c', outcome: 'failed' },
];
const NODE: ProbedNode = {
  id: 'A/peer0',
  kind: 'peer',
  msp: 'A',
  address: 'peer0:7051',
  channels: ['c'],
  hasResponded: true,
  answers: ANSWERS.map((answer) => Object.assign({ at: 1, since: 1 }, answer)),
};

it('shows the handshake and the failures of a node that FTL was too busy to ask, but no other success', () => {
  expect(withStarvation(NODE, undefined)).toEqual(NODE);
  expect(withStarvation(NODE, 9).answers).toMatchObject([
    { question: 'tls', outcome: 'ok' },
    { question: 'hash', outcome: 'failed' },
    { question: 'respond', outcome: 'unknown', starved: true, at: 9 },
  ]);
});
