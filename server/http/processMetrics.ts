import { createHistogram, type Histogram } from 'node:perf_hooks';
import { collectDefaultMetrics, type Registry } from 'prom-client';
import { BACKGROUND_CLOCK, MAX_TIMEOUT_MS } from '#base/clock.ts';
import { metricFactory } from '#base/metricFactory.ts';
import { ROUND_MS, untilTick } from '#base/ticks.ts';

const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;

/** What each gauge `nodejs_eventloop_lag_…_seconds` reports, in nanoseconds. */
const LAG_STATISTICS: Readonly<Record<string, (lags: Histogram) => number>> = {
  min: (lags) => lags.min,
  max: (lags) => lags.max,
  mean: (lags) => lags.mean,
  stddev: (lags) => lags.stddev,
  p50: (lags) => lags.percentile(50),
  p90: (lags) => lags.percentile(90),
  p99: (lags) => lags.percentile(99),
};

/**
 * Declares prom-client's default metrics. Its monitor of the event loop would wake an idle process 100 times a second and cannot be turned
 * off. So that monitor gets an interval of weeks, and the lag is sampled on the shared ticks instead.
 */
export function declareProcessMetrics(registry: Registry): void {
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: MAX_TIMEOUT_MS });
  const lags = createHistogram();
  let wasScraped = false;
  sampleLag((lagMs) => {
    // The samples are kept until the next one, so that a second scrape in between gets values too.
    if (wasScraped) {
      lags.reset();
      wasScraped = false;
    }
    lags.record(Math.max(1, Math.round(lagMs * NS_PER_MS)));
  });
  for (const [statistic, read] of Object.entries(LAG_STATISTICS)) {
    const name = `nodejs_eventloop_lag_${statistic}_seconds`;
    registry.removeSingleMetric(name);
    metricFactory(registry).gauge(name, `Delay of the event loop since the last scrape (${statistic}).`, () => {
      wasScraped = true;
      return lags.count === 0 ? Number.NaN : read(lags) / NS_PER_SECOND;
    });
  }
}

/** Measures the time from a tick to the end of the event loop's next turn, which includes the periodic work that begins on this tick. */
function sampleLag(onSample: (lagMs: number) => void): void {
  const pauseMs = untilTick(ROUND_MS);
  const dueAt = performance.now() + pauseMs;
  BACKGROUND_CLOCK.after(pauseMs, () => {
    setImmediate(() => onSample(performance.now() - dueAt));
    sampleLag(onSample);
  });
}
