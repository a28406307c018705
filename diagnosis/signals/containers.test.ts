import { expect, test } from 'vitest';
import { containerOf, logLine, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { containersOf, exitAt, observedUntil } from './containers.ts';

/** An event of the container that started at `since`. */
const event = (at: number, name: string, fields: object = {}, since = 0) =>
  containerOf(at, 'p', name, fields, { duration_us: (at - since) * 1000 });
const start = (at: number, fields: object = {}) => event(at, 'started', fields, at);
const stage = (at: number, name: string, value: string) => containerOf(at, 'p', name, {}, { stage: value });
const read = (containers: object[], sketch: Sketch = {}) => containersOf(stubTimeline({ containers, ...sketch }));
const AT = 1_000_000;
const KILL = event(AT, 'exited', { exit_code: 137 });
const stopped = (at: number, node = 'p') => ({ reports: [reportOf(at, node, 'stopped')] });
const block = (at: number): Sketch => ({ blocks: [[at, { p: at }]] });

test.for([
  [0, 'orderly'],
  [130, 'orderly'],
  [143, 'orderly'],
  [137, 'killed'],
  [1, 'failed'],
  [undefined, 'unknown'],
])('the exit code %s means %s', ([code, manner]) => {
  expect(read([event(AT, 'exited', { exit_code: code })]).exits).toMatchObject([{ manner }]);
});

test.for<[string, string, object[], Sketch?]>([
  ['with a later reason', 'failed', [KILL, event(AT + 1, 'out_of_memory')]],
  ['after a request', 'orderly', [event(100_001, 'stopping'), KILL]],
  ['a quarter of an hour after a request', 'killed', [event(100_000, 'stopping'), KILL]],
  ['after a request to another run', 'killed', [event(AT, 'stopping', {}, 5), KILL]],
  ['after a request to another node', 'killed', [event(AT, 'stopping', { node: 'q' }), KILL]],
  ['after a logged stop', 'orderly', [KILL], stopped(AT - 34_999)],
  ['35 s after it', 'killed', [KILL], stopped(AT - 35_000)],
  ['2 s before it', 'orderly', [KILL], stopped(AT + 2000)],
  ['longer before it', 'killed', [KILL], stopped(AT + 2001)],
  ['at the stop of another node', 'killed', [KILL], stopped(AT, 'q')],
])('a kill %s counts as %s', ([, manner, containers, sketch]) => {
  expect(read(containers, sketch).exits).toMatchObject([{ manner }]);
});

test.for<[string, number | null, object[], Sketch?]>([
  ['ends with the next start', AT + 5, [start(0), KILL, start(AT + 5)]],
  ['ends at once if the replacement runs', AT, [start(AT - 5), KILL]],
  ['ends with a later block', AT + 35_001, [KILL], block(AT + 35_001)],
  ['outlasts a block of the stopping process', null, [KILL], block(AT + 35_000)],
  ['of a chaincode outlasts blocks', null, [event(AT, 'exited', { role: 'chaincode' })], block(2 * AT)],
])('an exit %s', ([, to, containers, sketch]) => {
  expect(read(containers, sketch).exits).toMatchObject([{ from: AT, to }]);
});

const LOCKED = { node: 'p', message: 'panic: Error opening leveldb: resource temporarily unavailable' };

test.for<[string, number, number, number, object?, object?]>([
  ['failed on the lock is left out', 22_000, 24_000, 0],
  ['started after the handover counts', 22_001, 23_000, 1],
  ['failed after it counts', 11_000, 24_001, 1],
  ['ran out of memory counts', 11_000, 12_000, 1, { event: 'out_of_memory' }],
  ['belongs to another node counts', 11_000, 12_000, 1, { node: 'q' }],
  ['logged another error counts', 11_000, 12_000, 1, {}, { message: 'other' }],
  ['logged nothing itself counts', 11_000, 12_000, 1, {}, { node: 'q' }],
])('a replacement that %s', ([, since, at, count, fields, report]) => {
  const { starts, exits } = read(
    [event(10_000, 'stopping'), start(since), event(20_000, 'exited'), event(at, 'exited', fields, since)],
    { reports: [logLine(12_000, '', { ...LOCKED, ...report })] },
  );
  expect([starts.size, exits.length]).toEqual([count, count + 1]);
});

test('pairs the stages of each kind into periods', () => {
  const throttling = ['ended', 'began', 'lasts', 'ended', 'lasts'].map((value, at) =>
    stage(at, 'cpu_throttled', value),
  );
  expect(read([...throttling, stage(5, 'paused', 'began')], block(50_000))).toMatchObject({
    pressures: [
      { from: 1, to: 3 },
      { from: 4, to: null },
    ],
    pauses: [{ from: 5, to: 50_000 }],
    unobserved: [],
  });
});

test.for([
  ['p', 6, 29_999, 5],
  ['p', 6, 30_000, 30_000],
  ['p', 5, 30_000, 5],
  ['q', 5, 30_000, 30_000],
] as const)(
  'after a gap of p, the log of %s that is followed since %i is known at %i until %i',
  ([node, followedSince, at, until]) => {
    expect(
      observedUntil(
        stubTimeline({ at, followedSince, containers: [stage(5, 'unobserved', 'began')], ...block(20_000) }),
        node,
      ),
    ).toBe(until);
  },
);

test('finds the exit of the node’s own container up to 2 s ahead', () => {
  const timeline = stubTimeline({
    containers: [event(5, 'exited', { role: 'chaincode' }), event(6, 'exited', { node: 'q' }), KILL],
  });
  expect([2000, 2001].map((ms) => exitAt(timeline, 'p', AT - ms)?.at)).toEqual([AT, undefined]);
});
