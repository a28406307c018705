import { getHeapStatistics } from 'node:v8';
import { NODE_RELEASE } from './nodeRelease.ts';

/** The counterpart of Go's goroutine dump. Node's own report is not used: it contains the environment and waits for worker threads. */
export function diagnosticDump(): object {
  const { user, system } = process.cpuUsage();
  const resources = Map.groupBy(process.getActiveResourcesInfo(), (kind) => kind);
  return {
    pid: process.pid,
    release: NODE_RELEASE,
    nodeVersion: process.version,
    uptimeSeconds: process.uptime(),
    cpuSeconds: { user: user / 1e6, system: system / 1e6 },
    eventLoopUtilization: performance.eventLoopUtilization().utilization,
    memoryBytes: { ...process.memoryUsage(), heapLimit: getHeapStatistics().heap_size_limit },
    activeResources: Object.fromEntries(Array.from(resources, ([kind, all]) => [kind, all.length])),
  };
}
