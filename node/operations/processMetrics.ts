import { statfs } from 'node:fs/promises';
import { performance } from 'node:perf_hooks';
import { Counter, Gauge, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { verificationLoad } from '#fabric/crypto/verify.ts';
import { declareDefaultMetrics } from './defaultMetrics.ts';

/**
 * Metrics of a node's process: `process_…` and `nodejs_…` as in prom-client (memory, processor, files, event loop delay, garbage
 * collection, sockets), and some that it lacks.
 * @param folder the node's ledgers
 */
export function declareProcessMetrics(registry: Registry, folder: string): void {
  const { gauge } = metricFactory(registry);
  declareDefaultMetrics(registry);
  activeTime(registry);
  gauge('ftl_worker_threads', 'Threads that verify signatures.', () => verificationLoad().threads);
  gauge('ftl_worker_waiting_signatures', 'Signatures waiting for verification.', () => verificationLoad().waiting);
  freeDisk(registry, folder);
}

function activeTime(registry: Registry): Counter {
  return new Counter({
    name: 'ftl_event_loop_active_seconds_total',
    help: 'Time for which the event loop was busy. At one second per second it is saturated.',
    registers: [registry],
    collect() {
      this.reset();
      this.inc(performance.eventLoopUtilization().active / 1000);
    },
  });
}

function freeDisk(registry: Registry, folder: string): Gauge {
  return new Gauge({
    name: 'ftl_disk_free_bytes',
    help: 'Free bytes on the file system of the ledgers.',
    registers: [registry],
    async collect() {
      try {
        const { bavail, bsize } = await statfs(folder);
        this.set(bavail * bsize);
      } catch {
        // Drop the metric's value. `/healthz` reports a missing folder.
        this.remove();
      }
    },
  });
}
