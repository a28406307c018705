import { expect, test } from 'vitest';
import { paceOf, reachedNodes, stepBeside, stepsOf } from './steps.ts';

const at = (ms: number) => new Date(Date.UTC(2026, 0, 1) + ms).toISOString();
const step = (seq: number, ms: number | null) => ({ seq, at: ms === null ? null : at(ms), respondedAt: null });

test('does not count redundant copies of the block as steps', () => {
  const edges = [{ seq: 2 }, { seq: 1 }, { seq: 3, redundant: true }] as never[];
  expect(stepsOf({ edges }).map(({ seq }) => seq)).toEqual([1, 2]);
});

test('finds the previous and the next step, even if step numbers have gaps', () => {
  const steps = [step(1, 0), step(2, 1), step(5, 2)];
  expect(stepBeside(steps, null, 1)).toBe(1);
  expect(stepBeside(steps, null, -1)).toBe(1);
  expect(stepBeside(steps, 2, 1)).toBe(5);
  expect(stepBeside(steps, 5, -1)).toBe(2);
  expect(stepBeside(steps, 5, 1)).toBeNull();
  expect(stepBeside(steps, 1, -1)).toBeNull();
  expect(stepBeside([], null, 1)).toBeNull();
});

test('plays steps to scale, even with a long pause or simultaneous steps', () => {
  const { scaleUs, delays } = paceOf([
    step(1, 0),
    step(2, 100),
    step(3, 100),
    step(4, 400),
    step(5, 70_000),
    step(6, 70_400),
  ]);
  expect(scaleUs).toBe(100_000);
  expect([...delays.values()]).toEqual([1000, 400, 2000, 2000, 2000, 400]);
});

test('steps without times are shown for the shortest time', () => {
  const { scaleUs, delays } = paceOf([step(1, null), step(2, null)]);
  expect(scaleUs).toBeNull();
  expect([...delays.values()]).toEqual([400, 400]);
});

test('playback of hundreds of steps takes at most a minute', () => {
  const { delays } = paceOf(Array.from({ length: 600 }, (_, n) => step(n + 1, 0)));
  expect([...delays.values()].reduce((sum, ms) => sum + ms, 0)).toBeLessThanOrEqual(60_000);
});

test('returns the participants of the steps so far', () => {
  const steps = [
    { seq: 1, from: 'client', to: 'peer' },
    { seq: 2, from: null, to: 'orderer' },
    { seq: 3, from: 'orderer', to: 'late' },
  ];
  expect([...reachedNodes(steps, 2)]).toEqual(['client', 'peer', 'orderer']);
});
