import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { textNames } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../signals/time.ts';
import { refusedUpdates } from './updateRefused.ts';

const organizations = [
  { msp: 'A', role: 'application' },
  { msp: 'B', role: 'application' },
  { msp: 'O', role: 'orderer' },
];
const refusal = (at: number, path = '', reason = '', fields: object = {}) => ({
  kind: 'request_refused',
  channel: 'c',
  node: 'o',
  from: isoOf(at),
  to: isoOf(at),
  message: `error validating DeltaSet: policy for [Group]  /Channel${path} not satisfied: ${reason}`,
  ...fields,
});
const findingsOf = (...events: object[]) =>
  refusedUpdates(
    stub({
      channel: 'c',
      nodes: [{ events }],
      history: { configs: [0, 10].map((at) => ({ at: isoOf(at), value: { organizations } })) },
    }),
  );
const counted = (count: number) =>
  `${count} sub-policies were satisfied, but this policy requires 2 of the 'Admins' sub-policies`;
const missing = (principals: string) => `; it is not satisfied: missing ${principals}`;

test.for([
  ['/Application/A', '', 'ofOrganization'],
  ['/Application/ACLs', '', 'signersUnknown'],
  ['/Application/A', missing('A.admin'), 'missing'],
  ['/Application', counted(0), 'counted eligible'],
  ['/Orderer', counted(1), 'counted eligible signersUnknown'],
  ['', counted(0), 'counted'],
  ['/Application', counted(1) + missing('B.admin, C.admin'), 'counted signed missing'],
  ['/Application', counted(0) + missing('B.admin'), 'counted missing'],
  ['/Application', counted(0) + missing('A.admin, B.admin'), 'counted missing'],
])('says what is known of the signers of /Channel%s after “%s”', ([path, reason, texts]) => {
  expect(textNames(findingsOf(refusal(20, path, reason))[0]!.sentences)).toBe(`refused ${texts} remedy`);
});

test('reports only the last refusal of an element since the channel’s last update', () => {
  const others = [{ channel: 'd' }, { kind: 'panic' }, { message: 'other' }].map((fields) =>
    refusal(50, '', '', fields),
  );
  expect(findingsOf(refusal(10, '/Orderer'), refusal(20), refusal(40), refusal(30), ...others)).toMatchObject([
    { lastSeenAt: isoOf(40) },
  ]);
});
