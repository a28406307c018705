import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Outage } from '../../outages/outage.ts';
import { couldHaveOrdered } from './leftOut.ts';

const away = (node: string, fields: object = {}) =>
  stub<Outage>({ node, from: 0, to: null, starts: [], signals: [], ...fields });
const restarted = (node: string, at: number, by: string) =>
  away(node, {
    starts: [1000, 5000],
    signals: [
      { type: 'own', at: 0 },
      { type: 'failed_contact', at, by },
    ],
  });

test.for<[string, boolean, Sketch & { claim?: object; outages?: Outage[] }]>([
  ['it was silent for less than half of the wait', true, { claim: { silent_us: 9_999_000 } }],
  ['it was silent for half of the wait', false, { claim: { silent_us: 10e6 } }],
  ['it was clearing a backlog', false, { blocks: [[90_001]] }],
  ['its last block is older', true, { blocks: [[90_000]] }],
  ['later requests overtook it', true, { blocks: [[98_001]], claim: { overtaken: true, number: 0 } }],
  ['the reporter was behind', false, { blocks: [[10], [98_000]], claim: { overtaken: true, number: 1 } }],
  ['it was away', false, { outages: [away('o1', { to: 80_000 })] }],
  ['it was back before the wait', true, { outages: [away('o1', { to: 79_999 })] }],
  ['a quorum was left', true, { outages: [away('o3')] }],
  ['no quorum was left', false, { outages: [away('o3'), away('o4')] }],
  [
    'only a majority was left',
    false,
    { outages: [away('o3'), away('o4')], consenters: ['o1', 'o2', 'o3', 'o4', 'o5'] },
  ],
  ['it restarted during the wait', false, { starts: { o1: [0, 100_000] } }],
  ['it restarted outside the wait', true, { starts: { o1: [0, 80_000, 100_001] } }],
  ['it first started during the wait', true, { starts: { o1: [90_000] } }],
  ['no consenter missed it after its restart', true, { outages: [restarted('o1', 5000, 'o3')] }],
  ['a consenter missed it after its restart', false, { outages: [restarted('o1', 5001, 'o3')] }],
  ['a peer missed it after its restart', true, { outages: [restarted('o1', 5001, 'p')] }],
  ['the reporter has not worked since its restart', false, { outages: [restarted('o2', 0, 'p')] }],
])('whether the leader could have ordered a request if %s: %s', ([, expected, { claim, outages = [], ...sketch }]) => {
  const timeline = stubTimeline({ consenters: ['o1', 'o2', 'o3', 'o4'], ...sketch });
  const misbehaviour = { waited_us: 20e6, silent_us: 0, number: 9, ...claim };
  expect(
    couldHaveOrdered(
      timeline,
      outages,
      stub({ at: 100_000, channel: 'c', reporter: 'o2', suspect: 'o1', misbehaviour }),
    ),
  ).toBe(expected);
});
