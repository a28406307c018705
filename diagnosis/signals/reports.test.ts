import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from './time.ts';
import { leaderComplaintsOf, leaderViewsOf, reportsOf } from './reports.ts';

const names = Object.assign(stubTimeline().names, { ofWriter: () => 'self' });
const factOf = (ftl: object, writer?: string) => ({
  id: 'r',
  record: { '@timestamp': isoOf(50_000), 'service.node.name': writer, ftl: { channel: 'c', ...ftl } },
});
const read = (ftl: object, context: object = {}, writer?: string) =>
  reportsOf([stub(factOf({ event: 'no_leader', ...ftl }, writer))], names, { views: [], complaints: [], ...context });
const TIMEOUT = 'Heartbeat timeout (10s) from 2 expired; last heartbeat was observed 10s ago';
const OWN = { orderer: 'self', channel: 'c', leader: 'o2' };

test('reads the source, the end, the wait and the count of a report', () => {
  expect(read({ source: 'log', duplicates: 2, duration_us: 5000, receiver: { name: 'q' } })).toMatchObject([
    { source: 'log', count: 3, waitedMs: 5, other: 'q', isEnd: false },
  ]);
  expect(read({ stage: 'ended' })).toMatchObject([{ source: 'probe', other: null, isEnd: true }]);
  expect(read({}, {}, 'self')).toMatchObject([{ source: 'node' }]);
  expect(read({})[0]).not.toHaveProperty('count');
  expect(read({ event: undefined })).toEqual([]);
});

test('takes no facts from the words that a failed call quotes', () => {
  expect(
    ['call_failed', 'panic'].map((event) => Array.from(read({ event, error: 'timeout: censorship' })[0]!.says)),
  ).toEqual([['timed_out'], ['censorship', 'timed_out']]);
});

test.for<[object, number]>([
  [{ at: 49_001 }, 7],
  [{ at: 51_000 }, 7],
  [{ at: 49_000 }, 10_000],
  [{ orderer: 'o3' }, 10_000],
  [{ channel: 'd' }, 10_000],
])('with the complaint %j, a heartbeat was awaited for %i ms', ([fields, waitedMs]) => {
  const complaints = [{ ...OWN, at: 50_000, waitedMs: 7, ...fields }];
  expect(read({ error: TIMEOUT }, { complaints })).toMatchObject([{ waitedMs }]);
  expect(read({ error: 'other' }, { complaints })).toMatchObject([{ waitedMs: null }]);
});

test.for<[object, number | null]>([
  [{}, null],
  [{ at: 45_000 }, 2],
  [{ at: 50_000 }, 2],
  [{ orderer: 'o3' }, 2],
  [{ channel: 'd' }, 2],
  [{ leader: 'o3' }, 2],
])('a timeout spares only a leader that the orderer has just learnt of (%j)', ([fields, leaderSeat]) => {
  expect(read({ error: TIMEOUT }, { views: [{ ...OWN, at: 45_001, ...fields }] })).toMatchObject([{ leaderSeat }]);
});

test.for<[object, object, ...object[]]>([
  [{ leader: 0 }, {}, { leader: null, isRotating: false, isHeard: true, bftView: null }],
  [{ leader: 1, rotation: 3 }, {}, { leader: 'self', isRotating: true }],
  [{ leader: 2, view: 4 }, {}, { leader: 'o2', isHeard: false, bftView: 4 }],
  [{ leader: 2, view: 4 }, { stage: 'view_change' }, { isHeard: true }],
  [{ leader: 2, view: 4 }, { source: 'log' }, { isHeard: true, bftView: null }],
  [{ leader: 2 }, { stage: 'rotation' }],
  [{ leader: 2 }, { channel: undefined }],
  [{}, {}],
])('reads the view of consenter 1 from %j and %j', ([consensus, ftl, ...views]) => {
  expect(
    leaderViewsOf(stub({ factsAt: () => [factOf({ consensus: { node: 1, ...consensus }, ...ftl })] }), names),
  ).toMatchObject(views);
});

test('reads the complaints that name a channel and a leader', () => {
  const facts = [{ duration_us: 5000 }, {}, { channel: undefined }, { consensus: {} }].map((ftl) =>
    factOf({ consensus: { leader: 2 }, ...ftl }),
  );
  expect(leaderComplaintsOf(stub({ factsAt: () => facts }), names)).toMatchObject([
    { ...OWN, waitedMs: 5 },
    { waitedMs: null },
  ]);
});
