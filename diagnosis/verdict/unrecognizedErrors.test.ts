import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../signals/time.ts';
import { unrecognizedErrors } from './unrecognizedErrors.ts';

const event = (at: number, fields: object = {}) => ({
  kind: 'unrecognised',
  message: 'odd',
  to: isoOf(at),
  records: ['a', 'b'],
  ...fields,
});
const incident = (to: number | null, records: string[] = [], kind = 'node_down') => ({
  kind,
  from: isoOf(0),
  to: to === null ? null : isoOf(to),
  evidence: [{ records }],
});
const nodeOf = (events: object[], seenAt = 200_000) => ({ events, lastSeenAt: isoOf(seenAt) });
const errorsOf = (nodes: object[], incidents: object[] = []) =>
  unrecognizedErrors(
    nodes.map((one) => stub(one)),
    isoOf(200_000),
    incidents.map((one) => stub(one)),
  );

test.for<[string, object, object[], ...boolean[]]>([
  ['a recent error is current', event(80_001), [], true],
  ['it is past after two minutes', event(80_000), [], false],
  ['it is past with an incident that ended 10 s before', event(100_000), [incident(90_000)], false],
  ['it outlasts an earlier incident that cites it', event(100_001), [incident(90_000, ['a'])], true],
  ['it outlasts a blind spot', event(100_000), [incident(100_000, [], 'blind_spot')], true],
  ['it is current in an open incident', event(100_000), [incident(null)], true],
  ['it is left to an incident that cites it', event(0), [incident(null, ['a'])]],
  ['a warning is left out', event(0, { message: 'WARN odd' }), []],
  ['a known event is left out', event(0, { kind: 'panic' }), []],
])('%s', ([, one, incidents, ...current]) => {
  expect(errorsOf([nodeOf([one])], incidents).map(({ isCurrent }) => isCurrent)).toEqual(current);
});

test('lists the last lines of nodes first, and then the latest errors', () => {
  const errors = errorsOf([nodeOf([event(1), event(2), event(100_000)]), nodeOf([event(0)], 0)]);
  expect(errors.map(({ to }) => Date.parse(to))).toEqual([0, 100_000, 2, 1]);
  expect(errors[0]).toMatchObject({ isLast: true, isCurrent: true, count: 1 });
});
