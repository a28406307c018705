import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { NodeProblems } from './nodeProblems.ts';

const PROBLEM = { event: 'peer_unreachable' } as const;
let written: string[];
let problems: NodeProblems;

beforeEach(() => {
  vi.useFakeTimers();
  written = [];
  problems = new NodeProblems({
    nodeEvent: ({ event }, stage, error) => void written.push([event, stage, error].join(' ').trim()),
  });
});
afterEach(() => {
  problems.close();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

function afterFirstSuccess(): void {
  problems.works('b', () => PROBLEM);
  vi.advanceTimersByTime(1000);
  written.length = 0;
}

test('records the first success once, to end a problem that an earlier process reported', () => {
  problems.works('b', () => PROBLEM);
  problems.works('b', () => PROBLEM);
  expect(written).toEqual(['peer_unreachable ended']);
});

test('records a persistent failure when it begins, every minute, and when it ends', () => {
  afterFirstSuccess();
  for (let second = 0; second < 130; second += 5) {
    problems.failed('b', PROBLEM, 'refused');
    vi.advanceTimersByTime(5000);
  }
  problems.works('b', () => PROBLEM);
  expect(written).toEqual([
    'peer_unreachable began refused',
    'peer_unreachable lasts refused',
    'peer_unreachable lasts refused',
    'peer_unreachable ended',
  ]);
});

test('does not report a problem again unless a new attempt fails', () => {
  afterFirstSuccess();
  problems.failed('b', PROBLEM, 'refused');
  vi.advanceTimersByTime(200_000);
  expect(written).toEqual(['peer_unreachable began refused']);
});

test('ignores a reconnect, and a timeout during which another attempt succeeded', () => {
  afterFirstSuccess();
  problems.failed('b', PROBLEM, 'reset');
  vi.advanceTimersByTime(2000);
  problems.works('b', () => PROBLEM);
  vi.advanceTimersByTime(2000);
  problems.failed('b', PROBLEM, 'timed out', 5000);
  vi.advanceTimersByTime(20_000);
  expect(written).toEqual([]);
});

test('gives a node that has never responded time to start', () => {
  problems.failed('b', PROBLEM, 'refused');
  vi.advanceTimersByTime(14_000);
  expect(written).toEqual([]);
  vi.advanceTimersByTime(1000);
  expect(written).toEqual(['peer_unreachable began refused']);
});

test('does not blame another node for a timeout while this process was frozen', () => {
  afterFirstSuccess();
  const running = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => running() + 30_000);
  problems.failed('b', PROBLEM, 'timed out', 5000);
  vi.advanceTimersByTime(1000);
  problems.failed('b', PROBLEM, 'timed out', 5000);
  vi.advanceTimersByTime(20_000);
  expect(written).toEqual([]);
});

test('records an orderly stop and none of the failures that come with it', () => {
  afterFirstSuccess();
  problems.failed('b', PROBLEM, 'refused');
  problems.stopping();
  vi.advanceTimersByTime(20_000);
  expect(written).toEqual(['stopped began']);
});
