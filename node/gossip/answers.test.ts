import { expect, it } from 'vitest';
import { Answers } from './answers.ts';

function setUp() {
  const timers = new Set<() => void>();
  const after = (_: number, run: () => void) => {
    timers.add(run);
    return { cancel: () => void timers.delete(run) };
  };
  return { timers, answers: new Answers<number, string>({ now: () => 0, after }) };
}

it('takes only the first answer to a waiting request', async () => {
  const { answers, timers } = setUp();
  const answer = answers.wait(1, 100);
  expect([answers.give(2, 'other'), answers.give(1, 'first'), answers.give(1, 'second')]).toEqual([false, true, false]);
  expect(await answer).toBe('first');
  expect(timers.size).toBe(0);
});

it('ignores an answer after the timeout', async () => {
  const { answers, timers } = setUp();
  const answer = answers.wait(1, 100);
  timers.forEach((run) => run());
  expect(answers.give(1, 'late')).toBe(false);
  expect(await answer).toBeNull();
});

it('gives up when the signal aborts, or has aborted already', async () => {
  const { answers, timers } = setUp();
  const stop = new AbortController();
  const answer = answers.wait(1, 100, stop.signal);
  stop.abort();
  expect([await answer, await answers.wait(2, 100, stop.signal)]).toEqual([null, null]);
  expect(timers.size).toBe(0);
});
