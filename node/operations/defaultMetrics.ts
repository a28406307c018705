import { readdirSync, statSync } from 'node:fs';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { collectDefaultMetrics, Gauge, Histogram, type Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';

const OPEN_FILES = '/proc/self/fd';
const COLLECTIONS: Readonly<Record<number, string>> = {
  [constants.NODE_PERFORMANCE_GC_MAJOR]: 'major',
  [constants.NODE_PERFORMANCE_GC_MINOR]: 'minor',
  [constants.NODE_PERFORMANCE_GC_INCREMENTAL]: 'incremental',
  [constants.NODE_PERFORMANCE_GC_WEAKCB]: 'weakcb',
};

/** A garbage collection, as Node reports it. */
interface Collection {
  readonly detail: { readonly kind: number };
  /** Milliseconds. */
  readonly duration: number;
}

/** Node has this function, but its types do not declare it. */
const activeHandles = (process as unknown as Readonly<Record<string, () => readonly object[]>>)[
  '_getActiveHandles'
]!.bind(process);

/**
 * prom-client's default metrics, with faster replacements for some of them under the same names. Garbage collections are counted once per
 * turn of the event loop. prom-client itself lists all open files and, twice, all handles, which takes most of the time with a thousand
 * connections.
 */
export function declareDefaultMetrics(registry: Registry): void {
  collectDefaultMetrics({ register: registry });
  garbageCollection(registry);
  if (process.platform === 'linux') {
    openFiles(registry);
  }
  byType(registry, 'handles', 'active libuv handles grouped by handle type. Every handle type is C++ class name.', () =>
    activeHandles().map(({ constructor }) => constructor),
  );
  byType(
    registry,
    'resources',
    'active resources that are currently keeping the event loop alive, grouped by async resource type.',
    () => process.getActiveResourcesInfo(),
  );
}

function garbageCollection(registry: Registry): void {
  const name = 'nodejs_gc_duration_seconds';
  registry.removeSingleMetric(name);
  const duration = new Histogram({
    name,
    help: 'Garbage collection duration by kind, one of major, minor, incremental or weakcb.',
    labelNames: ['kind'],
    buckets: [0.001, 0.01, 0.1, 1, 2, 5],
    registers: [registry],
  });
  new PerformanceObserver((list) => {
    for (const { detail, duration: ms } of list.getEntries() as unknown as readonly Collection[]) {
      duration.observe({ kind: COLLECTIONS[detail.kind] ?? 'other' }, ms / 1000);
    }
  }).observe({ entryTypes: ['gc'] });
}

function openFiles(registry: Registry): Gauge {
  const name = 'process_open_fds';
  registry.removeSingleMetric(name);
  return metricFactory(registry).gauge(name, 'Number of open file descriptors.', () => {
    // From 6.2 on, Linux reports the number of open files as the folder's size. Before, they must be listed, and one of them is the
    // listing's own.
    const { size } = statSync(OPEN_FILES);
    return size > 0 ? size : readdirSync(OPEN_FILES).length - 1;
  });
}

/** A gauge by type, and one for the total. */
function byType(
  registry: Registry,
  what: string,
  about: string,
  list: () => readonly (string | Function)[],
): readonly Gauge<'type'>[] {
  const name = `nodejs_active_${what}`;
  for (const known of [name, `${name}_total`]) {
    registry.removeSingleMetric(known);
  }
  const registers = [registry];
  const kinds = new Gauge({
    name,
    help: `Number of ${about}`,
    labelNames: ['type'],
    registers,
    collect() {
      const counts = new Map<string | Function, number>();
      const all = list();
      for (const type of all) {
        counts.set(type, (counts.get(type) ?? 0) + 1);
      }
      this.reset();
      for (const [type, count] of counts) {
        // Reading a class's name is the slowest part, so it is read once per type.
        this.set({ type: typeof type === 'string' ? type : type.name }, count);
      }
      total.set(all.length);
    },
  });
  // Register the total after the gauge by type, because that gauge's `collect` also sets the total.
  const total = new Gauge({ name: `${name}_total`, help: `Total number of active ${what}.`, registers });
  return [kinds, total];
}
