import { expect, test } from 'vitest';
import { containerOf, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Report } from '../signals/reports.ts';
import { decidingSignals, recoveryOf } from './recovery.ts';
import type { OutageSignal } from './outageSignal.ts';

const own = (kind: Report['kind']) => ({ type: 'own', at: 1000, report: reportOf(1000, 'p', kind) }) as OutageSignal;
const lag = (until: number | null, isProved = true) =>
  ({ type: 'lag', at: 1000, lag: { until, isProved } }) as OutageSignal;
const FAILED_CONTACT = { type: 'failed_contact', at: 1000 } as OutageSignal;
const CALL = { ...FAILED_CONTACT, isOfCall: true } as OutageSignal;
const worked = (...all: number[]): Sketch => ({ blocks: all.map((at) => [at, { p: at }]) });
const REACHED = { contacts: { p: [5000, 6000] } };
const OWING: Sketch = { ...REACHED, blocks: [[0, { p: 0 }], [4000]] };
const paused = (at: number, node = 'p') => ({
  starts: { p: [3000, 4000] },
  containers: [containerOf(at, node, 'paused', {}, { stage: 'began' })],
});
const CALLS = { evidence: { firstSuccess: ({ hasResponded = false }) => (hasResponded ? 9000 : 8000) } };

test.for<[string, OutageSignal, Sketch, [at: number, holdsAt: number] | null, next?: number]>([
  ['a start is not a recovery', own('stopped'), { starts: { p: [5000] } }, null],
  ['work in the second after an exit does not count', own('panic'), worked(2000, 2001), [2001, 2001]],
  ['work of a new process counts at once', own('panic'), { ...worked(1600), starts: { p: [1500] } }, [1600, 1600]],
  ['a lag ends with its last block', lag(5000), worked(4000, 5000), [5000, 5000]],
  ['an open lag does not end', lag(null), worked(4000), null],
  ['an unproved lag does not delay the end', lag(null, false), worked(4000), [4000, 4000]],
  ['a logged contact holds after 5 s', own('stopped'), { ...REACHED, at: 10_000 }, [5000, 10_000]],
  ['a contact does not count before it holds', FAILED_CONTACT, { ...REACHED, at: 9999 }, null],
  ['a contact after a crash holds after 10 s', own('panic'), REACHED, [5000, 15_000]],
  ['a logged contact does not end an own fault', own('disk_full'), REACHED, null],
  ['a probe ends an own fault at once', own('disk_full'), { ...REACHED, contactSource: 'probe' }, [5000, 5000]],
  ['work wins until the contact holds', FAILED_CONTACT, { ...REACHED, ...worked(10_000) }, [10_000, 10_000]],
  ['later work does not win', FAILED_CONTACT, { ...REACHED, ...worked(10_001) }, [5000, 10_000]],
  ['a node whose log goes on owes its blocks', FAILED_CONTACT, { ...OWING, life: { p: [3001] } }, null],
  ['a node whose log ends owes none', FAILED_CONTACT, { ...OWING, life: { p: [3000] } }, [5000, 10_000]],
  ['a followed node owes its blocks', FAILED_CONTACT, { ...OWING, followedSince: 0 }, null],
  [
    'a followed node without any work owes none',
    FAILED_CONTACT,
    { ...REACHED, blocks: [[4000]], life: { p: [0] }, followedSince: 0 },
    [5000, 10_000],
  ],
  [
    'a log that has not begun owes none',
    FAILED_CONTACT,
    { ...REACHED, blocks: [[4000]], life: { p: [20_000] } },
    [5000, 10_000],
  ],
  ['a pause ends the outage at the last start', own('stopped'), paused(9999), [4000, 4000], 5000],
  ['a pause long after the next signal does not', own('stopped'), paused(10_000), null, 5000],
  ['a pause of another node does not', own('stopped'), paused(9000, 'q'), null],
  ['a pause before the start does not', own('stopped'), paused(2500), null],
  ['a pause does not end an own fault', own('disk_full'), paused(9000), null],
  ['a response proves a node without a log', FAILED_CONTACT, CALLS, [9000, 9000]],
  ['a response does not prove a node with a log', FAILED_CONTACT, { ...CALLS, life: { p: [2000] } }, null],
  ['15 s between signals are not searched', FAILED_CONTACT, CALLS, null, 16_000],
  ['a failed call needs a response for 40 s', CALL, CALLS, [9000, 9000], 41_000],
  ['after that any success is enough', CALL, CALLS, [8000, 8000], 41_001],
])('%s', ([, signal, sketch, expected, next]) => {
  const timeline = stubTimeline(sketch);
  const found = recoveryOf(timeline, timeline.node('p'), [signal], next);
  expect(found && [found.at, found.holdsAt]).toEqual(expected);
});

test('the first signal, every lag and the last of each sort decide', () => {
  const all = [own('panic'), own('panic'), lag(1), lag(2), own('panic'), own('stopped'), FAILED_CONTACT, CALL];
  expect(decidingSignals(all).map((one) => all.indexOf(one))).toEqual([0, 2, 3, 4, 5, 7]);
});
