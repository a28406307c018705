import type { Usage } from '../containers/platform.ts';

/** The fields of `GET /containers/ID/stats` that FTL reads. */
export interface Stats {
  readonly read: string;
  readonly cpu_stats?: {
    readonly cpu_usage?: { readonly total_usage: number };
    readonly throttling_data?: { readonly periods: number; readonly throttled_periods: number };
  };
  readonly memory_stats?: { readonly usage?: number; readonly stats?: Readonly<Record<string, number>> };
}

/** Null for a stopped container, whose statistics have no time. */
export function usageOf({ read, cpu_stats: cpu, memory_stats: memory }: Stats): Usage | null {
  const at = Date.parse(read);
  if (!(at > 0)) {
    return null;
  }
  // As in `docker stats`, without the cache that the kernel can drop. The names are those of cgroup v1 and v2.
  const cache = memory?.stats?.['total_inactive_file'] ?? memory?.stats?.['inactive_file'] ?? 0;
  const { periods = 0, throttled_periods: throttledPeriods = 0 } = cpu?.throttling_data ?? {};
  return {
    at,
    ...(cpu?.cpu_usage && { cpuSeconds: cpu.cpu_usage.total_usage / 1e9 }),
    ...(periods > 0 && { cpuPeriods: periods, throttledPeriods }),
    ...(memory?.usage !== undefined && { memoryBytes: Math.max(0, memory.usage - cache) }),
  };
}
