import type { ArchiveSettings } from '#node/settings/archiveSettings.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import { StoreHealth, STORE } from '#node/ledger/storeHealth.ts';
import type { ArchiveMetrics } from '#node/ledger/archive/archiveMetrics.ts';
import { Archiver, type ChannelHoldings } from '#node/ledger/archive/archiver.ts';
import { blockHoldings } from '#node/ledger/archive/blockHoldings.ts';
import { ChunkReader } from '#node/ledger/archive/chunkReader.ts';
import { ArchiveError } from '#node/ledger/archive/objectStore.ts';
import { S3Store } from '#node/ledger/archive/s3Store.ts';
import { snapshotHoldings } from '#node/ledger/archive/snapshotHoldings.ts';
import type { StoreOptions } from '#node/ledger/ledgerStores.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { CatchUpSource } from './catchUpSource.ts';
import type { JoinedChannel } from './joinedChannel.ts';

const PROBLEM = { event: 'object_storage_failed' } as const;

export interface PeerArchive {
  /** The block file options for each ledger. */
  readonly blockFiles: NonNullable<StoreOptions['blockFiles']>;
  /** Call this for each channel that is opened. */
  add(channel: JoinedChannel): void;
  /** Adds the bucket as a source of blocks. Use it only for a channel that fully validates the blocks of its source. */
  catchUp(channel: JoinedChannel, network: BlockSource): BlockSource;
  /** Starts the archiver. Call this once the channels are open, so that the archiver stops before them. */
  start(): void;
}

/** A peer's object storage, with log, health check, metrics and records. Import this file lazily, because it loads S3's client. */
export function openArchive(
  settings: ArchiveSettings,
  { operations, problems, shutdown }: NodeContext,
  { metrics, snapshots }: { readonly metrics: ArchiveMetrics; readonly snapshots: string },
): PeerArchive {
  const log = operations.logs.named('ftl.archive');
  const store = new S3Store(settings);
  const archive = { store, prefix: settings.prefix };
  shutdown.add(() => store.close());

  const health = new StoreHealth({
    onFailure: (reason, isNew) => {
      metrics.failures.inc();
      problems.failed(PROBLEM.event, PROBLEM, reason);
      if (isNew) {
        log.warn({ reason }, 'object storage failed');
      }
    },
    onHealthy: (hadFailed) => {
      problems.works(PROBLEM.event, () => PROBLEM);
      if (hadFailed) {
        log.info({}, 'object storage recovered');
      }
    },
  });
  operations.health.register('archive', () => {
    const { reason } = health;
    return reason === null ? [] : [{ component: 'object storage', reason }];
  });

  const holdings = new Map<string, readonly ChannelHoldings[]>();
  const archiver = new Archiver(settings, {
    archive,
    health,
    clock: BACKGROUND_CLOCK,
    holdings: () => [...holdings.values()].flat(),
    onDone: (step, { path, size }, { channelId: channel, kind }) => {
      metrics.uploaded.inc({ channel, kind }, step === 'uploaded' ? size : 0);
      log.info({ channel, path, size }, step === 'uploaded' ? 'uploaded and verified' : 'dropped from the disk');
    },
    onSizes: ({ local, pending }, { channelId: channel, kind }) => {
      metrics.local.set({ channel, kind }, local);
      metrics.pending.set({ channel, kind }, pending);
    },
  });
  const reader = new ChunkReader(store, (chunk, error) => {
    if (error === null) {
      health.works(chunk);
    } else {
      // Blame an outage on the whole store, so that the next probe clears it. A lost or changed object is reported until it can be read.
      health.failed(error instanceof ArchiveError && error.code === 'unavailable' ? STORE : chunk, error);
    }
  });

  return {
    blockFiles: { archive: reader, maxFileBytes: settings.fileBytes },
    add({ channelId, ledger }) {
      holdings.set(channelId, [
        { channelId, kind: 'blocks', list: blockHoldings(ledger, archive) },
        { channelId, kind: 'snapshots', list: snapshotHoldings(snapshots, channelId, archive) },
      ]);
    },
    catchUp(joined, network) {
      const channel = joined.channelId;
      return settings.catchUp
        ? new CatchUpSource({
            channel: joined,
            archive,
            network,
            onCommitted: (key, first, last) => {
              metrics.caughtUp.inc({ channel }, last - first + 1);
              log.info({ channel, key, first, last }, 'committed blocks from object storage');
            },
            onSkipped: (key, reason) =>
              key === null
                ? log.warn({ channel, reason }, 'failed to catch up from object storage, using the network')
                : log.warn({ channel, key, reason }, 'skipped object'),
          })
        : network;
    },
    start() {
      archiver.start();
      shutdown.add(() => {
        const stopped = archiver.stop();
        store.close();
        return stopped;
      });
    },
  };
}
