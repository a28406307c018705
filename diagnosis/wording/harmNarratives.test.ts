import { expect, it } from 'vitest';
import { callOf, harmWith, summaryOf, timelineOf } from '#test/kit/trace/exampleHarm.ts';
import { english } from '#trace/texts/render.ts';
import type { Harm, Located } from '../harm/harm.ts';
import { describeHarm } from './harmNarratives.ts';
import { described } from '#test/kit/trace/exampleObservation.ts';
import { observedHarm } from '../observations/ofCalls/harms.ts';

const inStages = (...stages: Located['stage'][]): Located[] =>
  stages.map((stage, at) => ({
    transaction: callOf(at, summaryOf(stage === 'endorse' ? 9000 : 4000)),
    stage,
    nodes: [],
    ms: 7000,
  }));
const TIMELINE = timelineOf();
const ONE = inStages('endorse');
const evidenceOf = (fields: Partial<Harm>) =>
  observedHarm(TIMELINE, harmWith(ONE, {}, fields)).evidence.map(({ text }) => english(text));

it.each([
  [1, ', compared with the usual 10 %'],
  [10, ''],
])(
  'mentions the usual share of failures only if it is lower than the current share (%i of 10 earlier calls failed)',
  (failed, end) => {
    const normal = { ...harmWith(ONE).normal, calls: 10, outcomes: new Map([['rejected', failed]]) };
    expect(evidenceOf({ effect: 'rejected', outcome: 'rejected', normal })).toContain(
      `About 100 % of the chaincode’s recorded calls on all peers were affected${end}`,
    );
  },
);

it('gives further observations as evidence only if they apply', () => {
  expect(evidenceOf({}).slice(3)).toEqual([]);
  expect(evidenceOf({ effect: 'rejected', missingFunction: 'Pay' }).slice(3)).toEqual([
    'The function Pay appeared in blocks far less often than usual',
    'Transactions were committed although their clients got an error',
  ]);
});

it.for<[string, Harm]>([
  [
    'A typical delayed call took 9 s instead of the usual 1 s, and spent 7 s in endorsement on A/peer0.',
    harmWith(inStages('endorse', 'order'), { stage: 'endorse', nodes: ['A/peer0'], organization: 'A' }),
  ],
  [
    'A typical delayed call took 4 s instead of the usual 1 s.',
    harmWith(inStages('endorse', 'order', 'commit'), { stage: 'endorse' }, { function: 'Pay' }),
  ],
  [
    'Calls from clients of A to the function Pay of basic failed.',
    harmWith(ONE, { organization: 'A', chaincode: 'basic' }, { effect: 'rejected', function: 'Pay' }),
  ],
  [
    'Calls failed with the code CODE, and have the key k in common.',
    harmWith(ONE, { chaincode: 'basic' }, { effect: 'invalid', outcome: 'CODE', key: { namespace: '', key: 'k' } }),
  ],
])('describes a harm in one sentence: %s', ([words, harm]) => {
  expect(english(describeHarm(harm))).toBe(words);
});

it.for<[Partial<Harm['place']>, string, RegExp]>([
  [{ stage: 'order', party: 'ordering' }, 'ordering', /^Compare the logs and metrics of the orderers/],
  [{ stage: 'endorse', chaincode: 'basic' }, 'chaincode', /^Read the logs of the endorsers/],
  [
    { nodes: ['B/peer0'], chaincode: 'basic', party: 'other', organization: 'B' },
    'peers',
    /^Read the logs of the clients/,
  ],
  [{}, 'peers', /^Read the logs of the clients/],
])('gives the area and the next step of the search for the place %j', ([place, area, step]) => {
  const observed = described({ timeline: TIMELINE }, observedHarm(TIMELINE, harmWith(ONE, place)));
  expect(observed).toMatchObject({ area, severity: 'error' });
  expect(english(observed.nextStep)).toMatch(step);
});
