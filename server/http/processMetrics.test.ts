import { collectDefaultMetrics, Registry } from 'prom-client';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { declareProcessMetrics } from './processMetrics.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'setImmediate', 'Date', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const namesOf = (registry: Registry) => new Set(registry.getMetricsAsArray().map(({ name }) => name));

function declared(declare: (register: Registry) => void): Registry {
  const registry = new Registry();
  declare(registry);
  return registry;
}

it('keeps the names of prom-client’s default metrics', () => {
  const original = declared((register) => collectDefaultMetrics({ register, eventLoopMonitoringPrecision: 1e9 }));
  expect(namesOf(declared(declareProcessMetrics))).toEqual(namesOf(original));
});

it('reports a stall of the event loop until the first sample after a scrape', async () => {
  const registry = declared(declareProcessMetrics);
  const scrape = async () =>
    (await registry.getSingleMetric('nodejs_eventloop_lag_max_seconds')!.get()).values[0]!.value;
  expect(await scrape()).toBeNaN();
  const now = performance.now.bind(performance);
  using clock = vi.spyOn(performance, 'now');
  clock.mockImplementation(() => now() + 3000);
  vi.advanceTimersByTime(2500);
  expect([await scrape(), await scrape()]).toEqual([expect.closeTo(3, 1), expect.closeTo(3, 1)]);
  vi.advanceTimersByTime(2000);
  expect(await scrape()).toBeCloseTo(0, 1);
});
