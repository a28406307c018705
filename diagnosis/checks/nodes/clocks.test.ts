import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, type Sketch, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import { clockSkew } from './clocks.ts';

const OFFSET = {
  node: 'p',
  comparedWith: null,
  channel: 'c',
  offset: 5000,
  first: 10,
  last: 20,
  from: 100_000,
  to: 200_000,
};
const faultsOf = (offsets: object[], sketch: Sketch = {}) =>
  clockSkew(
    stub({
      timeline: Object.assign(stubTimeline(sketch), { clockOffsets: offsets.map((one) => ({ ...OFFSET, ...one })) }),
    }),
  );
const waited = (at: number, node = 'p', says = 'timed_out') => ({
  reports: [reportOf(at, node, 'chaincode_unavailable', {}, says)],
});

test.for<[string, object[], string, Sketch?]>([
  ['a fast clock may be a late delivery', [{}], 'fast orLate'],
  ['a proof on one channel settles it', [{}, { isProved: true }], 'fast'],
  ['a slow clock needs no proof', [{ offset: -5000 }], 'slow'],
  ['two clocks only differ', [{ offset: -5000, comparedWith: 'q' }], 'differ'],
  ['an unknown time zone is not a fault', [{ isZoneUnknown: true }], ''],
  ['a wait for a chaincode explains the offset', [{}], '', waited(40_000)],
  ['an earlier wait does not', [{}], 'fast orLate', waited(39_999)],
  ['nor does the wait of another peer', [{}], 'fast orLate', waited(100_000, 'q')],
  ['nor does another error', [{}], 'fast orLate', waited(100_000, 'p', 'tls')],
  ['a proof outweighs a wait', [{ isProved: true }], 'fast', waited(100_000)],
])('%s', ([, offsets, texts, sketch]) => {
  expect(textNames(faultsOf(offsets, sketch).map(({ title, wouldTell }) => [title, wouldTell]))).toBe(texts);
});

test('ends with the busiest channel, and reports a later offset separately', () => {
  const offsets = [{ from: 300_000, to: null }, {}, { first: 1, last: 12, to: 150_000 }, { first: 50, last: 61 }];
  expect(faultsOf(offsets)).toMatchObject([
    { from: 100_000, to: 150_000 },
    { from: 300_000, to: null },
  ]);
});
