import { expect, test } from 'vitest';
import { reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../signals/time.ts';
import { isExcused } from './excuses.ts';

const failed = (at: number, failure = 'refused', other = 'o') => ({
  reports: [reportOf(at, 'p', 'orderer_unreachable', { other, failure })],
});
const configured = (...all: number[]) => ({
  network: { configs: () => all.map((at) => ({ at: isoOf(at), value: {} })) },
});

test.for<[string, Sketch, boolean, number?, string?]>([
  ['a refusal during the wait', failed(50_000), true],
  ['an earlier refusal', failed(49_999), false],
  ['a later refusal', failed(60_001), false],
  ['a timeout within 30 s', failed(90_000, 'silent'), true],
  ['a later timeout', failed(90_001, 'silent'), false],
  ['a link to another orderer', failed(50_000, 'refused', 'o2'), false],
  ['a refusal that a contact follows at once', failed(50_000), false, 53_000],
  ['a refusal with a later contact', failed(50_000), true, 53_001],
  ['a refusal with the contact of another peer', failed(50_000), true, 53_000, 'q'],
  ['a timeout with a contact', failed(50_000, 'silent'), true, 53_000],
  ['an update', configured(0, 1, 50_000), true],
  ['the first configuration', configured(50_000), false],
])('whether %s excuses an orderer', ([, sketch, expected, at = 0, by = 'p']) => {
  const timeline = stubTimeline({ ...sketch, life: { o: [0] } });
  Object.assign(timeline.node('o'), { contacts: [{ at, by }] });
  expect(isExcused(timeline, 'c', ['p', 'o'], { from: 50_000, to: 60_000 })).toBe(expected);
});
