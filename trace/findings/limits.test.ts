import { describe, expect, test } from 'vitest';
import { P01, P02, P11, P12 } from '#test/kit/trace/exampleNetwork.ts';
import type { TraceWithoutFindings } from '../assemble/traceWithoutFindings.ts';
import type { STAGE_NAMES } from '../trace.ts';
import type { FindingCode } from './codes.ts';
import { findingsWith, gap, healthy } from '#test/kit/trace/traceWithoutFindings.ts';

const found = (changes: Partial<TraceWithoutFindings>) =>
  findingsWith(changes).map(({ code, severity }) => `${code} ${severity}`);

function message(code: FindingCode, changes: Partial<TraceWithoutFindings>): string {
  const one = findingsWith(changes).find((finding) => finding.code === code);
  expect(one, code).toBeDefined();
  return one!.message;
}

const stageOf = (name: (typeof STAGE_NAMES)[number], durationUs: number): Partial<TraceWithoutFindings> => ({
  stages: { ...healthy.stages, [name]: { ...healthy.stages[name], durationUs } },
});
const offset = (us: number): Partial<TraceWithoutFindings> => ({ clockOffsets: { [P01.id]: us } });
const delay = (delayUs: number): Partial<TraceWithoutFindings> => ({
  commits: healthy.commits.map((commit) => (commit.peer === P12.id ? Object.assign({}, commit, { delayUs }) : commit)),
});

describe('thresholds of findings', () => {
  test.for<[string, Partial<TraceWithoutFindings>, string[]]>([
    ['endorsing took 1 s', stageOf('endorse', 1_000_000), []],
    ['endorsing took more', stageOf('endorse', 1_000_001), ['slow_stage warning']],
    ['ordering took 5 s', stageOf('order', 5_000_000), []],
    ['ordering took more', stageOf('order', 5_000_001), ['slow_stage warning']],
    ['delivering took 1 s', stageOf('deliver', 1_000_000), []],
    ['delivering took more', stageOf('deliver', 1_000_001), ['slow_stage warning']],
    ['committing took 2 s', stageOf('commit', 2_000_000), []],
    ['committing took more', stageOf('commit', 2_000_001), ['slow_stage warning']],
    ['it is in doubt how long', { ...stageOf('order', 9_000_000), stagesInDoubt: ['order'] }, []],
    ['a clock off by less than 10 ms', offset(9999), []],
    ['a clock off by 10 ms', offset(10_000), ['clock_skew info']],
    ['a clock off by less than 1 s', offset(-999_999), ['clock_skew info']],
    ['a clock off by 1 s', offset(-1_000_000), ['clock_skew warning']],
    ['a commit less than 5 s after the first', delay(4_999_999), []],
    ['a commit 5 s after the first', delay(5_000_000), ['late_commit warning']],
    ['a late commit of a peer that joined later', { ...delay(60_000_000), joinedLater: [P12.id] }, []],
  ])('reports a finding only at or above its threshold: %s', ([, changes, expected]) => {
    expect(found(changes)).toEqual(expected);
  });
});

test('records_missing is a warning only if the node reported every gap', () => {
  expect(found({ streamBreaks: [gap(7), gap(9)] })).toEqual(['records_missing warning']);
  expect(found({ streamBreaks: [gap(7), gap(9, { told: false })] })).toEqual(['records_missing error']);
});

const many = <T>(count: number, one: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => one(at));
const readKeys = (count: number): Partial<TraceWithoutFindings> => ({
  code: 'MVCC_READ_CONFLICT',
  readWriteSets: [
    { namespace: '_lifecycle', reads: [{ key: 'definition' }], writes: [] },
    { namespace: 'basic', reads: many(count, (at) => ({ key: `asset${at}` })), writes: [] },
  ],
});

test.for<[FindingCode, number, (count: number) => Partial<TraceWithoutFindings>, string]>([
  ['records_missing', 3, (count) => ({ streamBreaks: many(count, (at) => gap(at)) }), ' And 1 more gaps.'],
  [
    'records_altered',
    3,
    (count) => ({ streamBreaks: many(count, (at) => gap(at, { kind: 'altered' })) }),
    ' And 1 more.',
  ],
  [
    'clock_skew',
    5,
    (count) => ({ clockOffsets: Object.fromEntries(many(count, (at) => [`Org1MSP/peer${at}`, 900_000 - at])) }),
    ', also Org1MSP/peer5.',
  ],
  ['mvcc_conflict', 3, readKeys, 'Keys read: asset0, asset1, asset2 and more.'],
])('%s names at most %i items, and says that there are more', ([code, most, changes, more]) => {
  expect(message(code, changes(most))).not.toMatch(/more|also/);
  expect(message(code, changes(most + 1))).toContain(more);
});

test('clock_skew names the worst clock first, and which way each is off', () => {
  const clockOffsets = { [P01.id]: 20_000, [P02.id]: -3_000_000, [P11.id]: 9000 };
  expect(message('clock_skew', { clockOffsets })).toBe(
    'Clock skew: peer0.org2.example.com is at least 3 s fast, peer0.org1.example.com is at least 20 ms slow. The times shown are corrected.',
  );
});
