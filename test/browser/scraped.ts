import { vi } from 'vitest';
import type { RunningPrometheus } from '#test/kit/monitoring/prometheus.ts';

/** Resolves when Prometheus has scraped this many nodes twice, which it needs to compute rates. */
export async function scraped(prometheus: RunningPrometheus, nodes: number): Promise<void> {
  const told = async () => (await prometheus.query('rate(process_cpu_seconds_total[1m])')).length >= nodes;
  await vi.waitUntil(told, { timeout: 30_000, interval: 250 });
}
