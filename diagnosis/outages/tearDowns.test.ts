import { expect, test } from 'vitest';
import { containerOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { tearDownsOf, wasStoppedAlone } from './tearDowns.ts';

const exit = (at: number, node: string, exit_code = 0) => containerOf(at, node, 'exited', { exit_code });
const start = (at: number, node: string, fields = {}) => containerOf(at, node, 'started', fields);
const BOTH = [exit(10_000, 'p'), exit(25_000, 'o')];

test.for<[string, Sketch, (number | null)[]]>([
  ['stops within 15 s are a shutdown', {}, [null]],
  ['stops further apart are none', { containers: [exit(10_000, 'p'), exit(25_001, 'o')] }, []],
  ['it needs an orderer', { containers: [exit(10_000, 'p'), exit(11_000, 'q')] }, []],
  ['a crash is not a stop', { containers: [exit(10_000, 'p', 2), exit(11_000, 'o')] }, []],
  ['a rolling restart is none', { containers: [...BOTH, start(24_999, 'p')] }, []],
  ['the first start ends it', { containers: [...BOTH, start(25_000, 'p')] }, [25_000]],
  ['a record of a new node ends it', { life: { q: [40_001] } }, [40_001]],
  ['a node that was not stopped refutes it', { life: { p: [9500], q: [9500] } }, []],
  ['a node of an earlier network does not', { life: { p: [9500], q: [9000] } }, [null]],
  ['a block refutes it', { blocks: [[30_001]] }, []],
  ['blocks at its edges do not', { blocks: [[30_000], [55_000]], life: { p: [60_000] } }, [60_000]],
])('%s', ([, sketch, ends]) => {
  expect(tearDownsOf(stubTimeline({ containers: BOTH, ...sketch }))).toMatchObject(
    ends.map((to) => ({ from: 10_000, to })),
  );
});

test.for<[string, object[], boolean]>([
  ['another keeps running', [start(5000, 'o')], true],
  ['only a database keeps running', [start(5000, 'q', { role: 'couchdb' })], false],
  ['another starts later', [start(11_000, 'o')], false],
  ['the other stops within 15 s', [start(5000, 'o'), exit(25_000, 'o')], false],
  ['the other stops later', [start(5000, 'o'), exit(25_001, 'o')], true],
  ['the other had been restarted', [exit(4000, 'o'), start(5000, 'o')], true],
  ['it is back within 15 s', [start(5000, 'o'), start(24_999, 'p')], false],
  ['it is back later', [start(5000, 'o'), start(25_000, 'p')], true],
])('whether a node was stopped alone if %s', ([, others, expected]) => {
  const timeline = stubTimeline({ containers: [start(9000, 'p'), exit(10_000, 'p'), ...others] });
  expect(['p', 'r'].map((id) => wasStoppedAlone(timeline, id, 10_000))).toEqual([expected, false]);
});
