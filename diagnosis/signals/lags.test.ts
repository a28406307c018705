import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { backlogsOf, lagsOf, workOutsideLog } from './lags.ts';

/** The node had block 0 in time. */
function lagsAfter(sketch: Sketch) {
  const timeline = stubTimeline({ ...sketch, blocks: [[0, { p: 0 }], ...(sketch.blocks ?? [[10_000]])] });
  return lagsOf(timeline, timeline.node('p'));
}
const GAP: Sketch = { blocks: [[10_000], [20_000], [50_000, { p: 50_000 }]] };
const missed = (at: number, waitedMs: number, node = 'p') => ({
  ...GAP,
  reports: [reportOf(at, node, 'no_leader', { waitedMs }, 'heartbeat_timeout')],
});

test.for<[string, Sketch, object?]>([
  ['30 s behind an orderer is in time', { blocks: [[1000, { o: 1000, p: 31_000 }]] }],
  [
    'further behind an orderer is late',
    { blocks: [[1000, { p: 31_001 }]] },
    { until: 31_001, isProved: true, isSilent: false },
  ],
  ['10 s behind a peer is in time', { blocks: [[1000, { q: 1000, p: 11_000 }]] }],
  ['the fastest peer sets the pace', { blocks: [[1000, { q: 1000, r: 5000, p: 11_001 }]] }, { until: 11_001 }],
  ['a block that is just due is not missing', { at: 40_000 }],
  ['a log that ends proves nothing', { at: 40_001 }, { until: null, isProved: false, isSilent: true }],
  ['a followed log proves the lack', { followedSince: 10_000 }, { isProved: true }],
  ['a record when the block is due proves nothing', { life: { p: [40_000] } }, { isProved: false }],
  ['a later record proves the lack', { life: { p: [40_001] } }, { isProved: true }],
  ['a record within 3 s keeps the silence', { life: { p: [13_000] } }, { isSilent: true }],
  ['a later record breaks the silence', { life: { p: [13_001] } }, { isSilent: false }],
  [
    'a gap proves nothing',
    GAP,
    { first: { number: 1 }, last: { number: 2 }, until: 50_000, isProved: false, isSilent: true },
  ],
  ['a record inside a gap breaks its silence', { ...GAP, life: { p: [17_000] } }, { isSilent: false }],
  ['a record at the end of a gap does not', { ...GAP, life: { p: [17_001] } }, { isSilent: true }],
  ['missed heartbeats prove a gap', missed(53_000, 40_000), { isProved: true, isSilent: false }],
  ['heartbeats must be missed from the start of the gap', missed(53_000, 39_999), { isProved: false }],
  ['missed heartbeats must be reported at once', missed(53_001, 50_000), { isProved: false }],
  ['the heartbeats of another node do not count', missed(53_000, 40_000, 'q'), { isProved: false }],
  ['catching up needs the newest block', { at: 60_000, blocks: [[1000, { p: 50_000 }], [59_000]] }, { until: null }],
  ['a proof lasts', { blocks: [[1000, { p: 50_000 }], [59_000]] }, { isProved: true, isSilent: false }],
])('%s', ([, sketch, lag]) => {
  expect(lagsAfter(sketch)).toMatchObject(lag ? [lag] : []);
});

test('a node that joins is not late with the old blocks', () => {
  const timeline = stubTimeline({ blocks: [[0, { p: 90_000 }]] });
  expect(lagsOf(timeline, timeline.node('p'))).toEqual([]);
});

test.for<[string, number[], boolean, Sketch?]>([
  ['three requests that gain 10 s', [10_000, 15_000, 20_002], true],
  ['a smaller gain', [10_000, 15_000, 20_001], false],
  ['two requests', [10_000, 50_000], false],
  ['a request from before the silence', [0, 15_000, 50_000], false],
  ['a request from after the start', [10_000, 15_000, 100_000], false],
  ['another log covers the time', [10_000, 15_000, 50_000], false, { life: { q: [0, 20_001] } }],
  ['another log ends too early', [10_000, 15_000, 50_000], true, { life: { q: [0, 20_000] } }],
])('a backlog after a start: %s', ([, requests, isBacklog, sketch]) => {
  const fetched = requests.map((requestedAt, n) => [101_000, { p: 101_000 + n }, { work: { requestedAt } }] as const);
  const timeline = stubTimeline({ starts: { p: [100_000] }, blocks: [[0, { p: 0 }], ...fetched], ...sketch });
  expect(backlogsOf(timeline, timeline.node('p'))).toMatchObject(
    isBacklog ? [{ first: { at: 10_000 }, until: 101_002, isSilent: false }] : [],
  );
});

test('work outside a log is the first signature or committed endorsement after 3 s', () => {
  const timeline = stubTimeline({
    blocks: [3000, 4000, 5000].map((at) => [at, {}, { signers: ['o'] }]),
    evidence: { firstSuccess: (query: object) => query },
  });
  expect(['o', 'p'].map((id) => workOutsideLog(timeline, id, stub({ first: { at: 0 } })))).toEqual([
    4000,
    { after: 3000, participant: 'p', isCommitted: true },
  ]);
});
