import { performance } from 'node:perf_hooks';

/**
 * Milliseconds on a clock that runs while this thread computes or waits for input, and stands still while it waits for a core. Use it to
 * measure work whose duration decides the next pause. The wall clock would multiply the delays of an overloaded machine.
 */
export function workClock(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000 + performance.nodeTiming.idleTime;
}
