import { expect, it } from 'vitest';
import type { ProbedCollection, ProbedNode } from '#trace/record/probe.ts';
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
