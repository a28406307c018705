import { Counter, Gauge, type Registry } from 'prom-client';

/** Metrics of blocks and snapshots in object storage. `kind` is `blocks` or `snapshots`. */
export function archiveMetrics(registry: Registry) {
  const registers = [registry];
  const labelNames = ['channel', 'kind'] as const;
  return {
    local: new Gauge({
      name: 'ftl_archive_local_bytes',
      help: 'Size of the closed block files or the snapshots on the disk of a peer with object storage.',
      labelNames,
      registers,
    }),
    pending: new Gauge({
      name: 'ftl_archive_pending_bytes',
      help: 'Size of the closed block files or the snapshots without a verified copy in object storage.',
      labelNames,
      registers,
    }),
    uploaded: new Counter({
      name: 'ftl_archive_uploaded_bytes_total',
      help: 'Size of the block files or snapshots that got a verified copy in object storage.',
      labelNames,
      registers,
    }),
    caughtUp: new Counter({
      name: 'ftl_archive_caught_up_blocks_total',
      help: 'Blocks that the peer took from object storage, validated and committed.',
      labelNames: ['channel'],
      registers,
    }),
    failures: new Counter({
      name: 'ftl_archive_failures_total',
      help: 'Failed attempts to list, write, read or verify objects.',
      registers,
    }),
  };
}

export type ArchiveMetrics = ReturnType<typeof archiveMetrics>;
