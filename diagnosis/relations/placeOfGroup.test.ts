import { expect, test } from 'vitest';
import { callOf, harmWith, summaryOf, timelineOf } from '#test/kit/trace/exampleHarm.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { observationOf } from '#test/kit/trace/exampleObservation.ts';
import { locatedAt } from '../harm/locate.ts';
import { placeOfGroup } from './placeOfGroup.ts';

const OF_ORG = { element: { organization: P01.msp } };
const OF_CODE = { nodes: [P01.id], harm: harmWith([], { stage: 'endorse', chaincode: 'basic' }) };

test.for<[string, object, object]>([
  ['a policy that stops delivery', { ...OF_ORG, harm: harmWith([], { stage: 'deliver' }) }, { stage: 'deliver' }],
  [
    'a policy that stops submissions',
    { ...OF_ORG, harm: harmWith([], { stage: 'order' }) },
    { stage: 'order', party: 'own' },
  ],
  ['a policy without harm', OF_ORG, { stage: null, organization: P01.msp }],
  ['an endorsement policy', { ...OF_ORG, kind: 'policy_changed' }, { stage: 'endorse' }],
  ['an absent organisation', { ...OF_ORG, kind: 'organization_absent' }, { stage: 'endorse' }],
  ['a fault of ordering', { area: 'ordering' }, { stage: 'order' }],
  ['a peer’s fault of ordering', { area: 'ordering', nodes: [P01.id, 'stranger'] }, { stage: null, nodes: [P01.id] }],
  [
    'a fault of ordering that one peer felt',
    { area: 'ordering', harm: harmWith([], { nodes: [P02.id] }) },
    { nodes: [] },
  ],
  ['a setting of a chaincode', OF_CODE, { nodes: [P01.id], chaincode: 'basic' }],
  ['a whole node', { ...OF_CODE, kind: 'node_slow' }, { chaincode: null }],
  ['a state database', { ...OF_CODE, kind: 'state_database_slow' }, { chaincode: null }],
  ['a harm without a node at fault', { harm: harmWith([], { nodes: [P02.id] }) }, { nodes: [P02.id] }],
])('locates %s', ([, fields, place]) => {
  expect(placeOfGroup(timelineOf(), observationOf('misconfiguration', [], fields))).toMatchObject(place);
});

const lostBy = (...members: string[]) => {
  const calls = members.map((msp) => locatedAt(callOf(0, summaryOf(1, { creator: `${msp}/User1` })), 'commit'));
  const harm = harmWith(calls, { organization: P01.msp }, { key: { namespace: 'basic', key: 'counter' } });
  return placeOfGroup(timelineOf(), observationOf('conflict_storm', [], { harm })).organization;
};

test('names the organisation that loses the race for a key only if no other one loses it too', () => {
  expect([lostBy(P01.msp, P01.msp), lostBy(P01.msp, P02.msp)]).toEqual([P01.msp, null]);
});
