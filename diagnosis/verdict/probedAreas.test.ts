import { expect, it } from 'vitest';
import type { ProbeAnswer, ProbedCollection, ProbedNode } from '#trace/record/probe.ts';
import { english } from '#trace/texts/render.ts';
import { judgeProbed } from './probedAreas.ts';

it.for<[ProbedCollection['outcome'], string]>([
  ['failed', 'too few peers to write to collection terms of lots'],
  ['unknown', 'the endorsement policy of lots lacks peers'],
])('names what lacks peers if the outcome for a collection is %s', ([outcome, summary]) => {
  const collections = [{ name: 'terms', outcome }];
  const node: ProbedNode = {
    id: 'Mill/p0.mill',
    kind: 'peer',
    msp: 'Mill',
    address: 'p0.mill:7051',
    channels: ['trade'],
    hasResponded: true,
    answers: [{ question: 'endorsers', chaincode: 'lots', outcome: 'failed', collections, at: 1, since: 1 }],
  };
  expect(english(judgeProbed('chaincode', [node])!.summary)).toBe(summary);
});

const orderer = (id: string, answer: ProbeAnswer): ProbedNode => ({
  id,
  kind: 'orderer',
  msp: 'O',
  address: `${id}:7050`,
  channels: ['trade'],
  hasResponded: true,
  answers: [{ ...answer, at: 1, since: 1 }],
});

it('says that FTL was too busy, even if other nodes of the area answered', () => {
  const nodes = [
    orderer('o1', { question: 'deliver', channel: 'trade', outcome: 'ok' }),
    orderer('o2', { question: 'respond', outcome: 'unknown', starved: true }),
  ];
  const { state, summary, hint } = judgeProbed('ordering', nodes)!;
  expect([state, english(summary), english(hint!)]).toEqual([
    'unknown',
    'FTL’s own machine was too busy to tell the state of o2',
    expect.stringContaining('Check the load'),
  ]);
  expect(judgeProbed('peers', nodes)).toBeNull();
});
