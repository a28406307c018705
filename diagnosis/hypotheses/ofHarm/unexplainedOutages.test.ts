import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { unexplainedOutages } from './unexplainedOutages.ts';

const outageOf = (node: string, fields: object = {}) => ({
  node,
  from: 500_000,
  to: null,
  isBrief: true,
  starts: [1],
  own: [],
  lags: [],
  complaints: [],
  probes: [],
  symptoms: [{ type: 'lag' }],
  ...fields,
});

test.for<[string, object[], ...object[]]>([
  ['one brief outage needs harm', [outageOf('o')], { area: 'ordering', ifHarmless: 'drop' }],
  ['two starts are a warning', [outageOf('o', { starts: [1, 2] })], { ifHarmless: 'warn' }],
  ['an isolated node is explained', [outageOf('o', { isIsolated: true })]],
  [
    'simultaneous outages merge',
    [outageOf('o'), outageOf('p')],
    { area: 'peers', nodes: ['o', 'p'], ifHarmless: 'warn' },
  ],
  [
    'a node that only lags is not blamed',
    [outageOf('o', { symptoms: [{ type: 'lag' }, { type: 'own' }] }), outageOf('p')],
    { nodes: ['o'] },
  ],
])('%s', ([, outages, ...expected]) => {
  expect(unexplainedOutages(stub({ timeline: stubTimeline(), outages, harms: [] }), [])).toMatchObject(expected);
});
