import type { Registry } from 'prom-client';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

/** Metrics of blocks and snapshots in object storage. `kind` is `blocks` or `snapshots`. */
export function archiveMetrics(registry: Registry) {
  const byKind = labelledMetrics(registry, ['channel', 'kind']);
  const byChannel = labelledMetrics(registry, ['channel']);
  const total = labelledMetrics(registry, []);
  return {
    local: byKind.gauge(
      'ftl_archive_local_bytes',
      'Size of the closed block files or the snapshots on the disk of a peer with object storage.',
    ),
    pending: byKind.gauge(
      'ftl_archive_pending_bytes',
      'Size of the closed block files or the snapshots without a verified copy in object storage.',
    ),
    uploaded: byKind.counter(
      'ftl_archive_uploaded_bytes_total',
      'Size of the block files or snapshots that got a verified copy in object storage.',
    ),
    caughtUp: byChannel.counter(
      'ftl_archive_caught_up_blocks_total',
      'Blocks that the peer took from object storage, validated and committed.',
    ),
    failures: total.counter('ftl_archive_failures_total', 'Failed attempts to list, write, read or verify objects.'),
  };
}

export type ArchiveMetrics = ReturnType<typeof archiveMetrics>;
