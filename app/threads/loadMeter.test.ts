import { expect, it } from 'vitest';
import { LoadMeter } from './loadMeter.ts';

type Second = readonly [busy: number, written: number, cpu?: number];

function loadAfter(...phases: (readonly [seconds: number, second: Second])[]) {
  const meter = new LoadMeter();
  let usage = { at: 0, busyMs: 0, cpuMs: 0 };
  let load = meter.sample(0, usage);
  for (const [seconds, [busy, written, cpu = busy]] of phases) {
    for (let second = 0; second < seconds; second += 2) {
      usage = { at: usage.at + 2000, busyMs: usage.busyMs + busy * 2000, cpuMs: usage.cpuMs + cpu * 2000 };
      load = meter.sample(2 * written, usage);
    }
  }
  return load;
}

const FULL: Second = [1, 50_000];
const IDLE: Second = [0.02, 10];

it('reports high load after ten seconds of writing, and not for a short burst', () => {
  expect(loadAfter([10, IDLE], [6, FULL])).toBe('moderate');
  expect(loadAfter([10, IDLE], [10, FULL])).toBe('high');
});

it('reports moderate load while the main thread has time left, or is busy with something other than writing', () => {
  expect(loadAfter([200, [0.5, 20_000]])).toBe('moderate');
  expect(loadAfter([200, [1, 100]])).toBe('moderate');
});

it('reports moderate load when other threads use most of the CPU', () => {
  expect(loadAfter([200, [0.3, 20_000, 1]])).toBe('moderate');
});

it('reports low load only after about two quiet minutes', () => {
  expect(loadAfter([200, FULL], [60, IDLE])).toBe('moderate');
  expect(loadAfter([200, FULL], [120, IDLE])).toBe('low');
});
