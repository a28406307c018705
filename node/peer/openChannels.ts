import { refusedInForce } from '#fabric/validation/ruleSets.ts';
import type { PeerSettings } from '#node/settings/peerSettings.ts';
import type { ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import type { BlockSources } from '#node/deliver/blockSource.ts';
import type { StoreOptions } from '#node/ledger/ledgerStores.ts';
import type { CheckpointOptions } from '#node/ledger/state/checkpointSchedule.ts';
import type { PeerMetrics } from '#node/operations/nodeMetrics.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { ChannelHealth } from './channelHealth.ts';
import type { JoinedChannel, JoinedChannelModules } from './joinedChannel.ts';
import { JoinedChannels } from './joinedChannels.ts';
import { LedgerFolders } from './ledgerFolders.ts';
import { logIncompleteBlock, purgeLog } from './privateDataLog.ts';
import type { Takeover } from './takeover/takeover.ts';

export interface OpenChannelsModules {
  readonly metrics: PeerMetrics;
  readonly state: NonNullable<StoreOptions['state']>;
  /** Null unless a Go peer has used the folder. */
  readonly takeover: Takeover | null;
  readonly validationPlugins: ValidationPlugins;
  readonly sources: BlockSources;
  readonly privateDataSource?: JoinedChannelModules['privateDataSource'];
  /** Called when a channel was added, and when its configuration has changed. */
  readonly onConfig: () => void;
}

/** Opens the channels that the peer has joined, with logs, metrics and health checks. They commit no blocks before `start`. */
export async function openChannels(
  settings: PeerSettings,
  context: NodeContext,
  { metrics, state, takeover, validationPlugins, sources, privateDataSource, onConfig }: OpenChannelsModules,
): Promise<JoinedChannels> {
  const { tracer, operations, shutdown } = context;
  const { localMspId: mspId, history, transientRetention, privateData: privateDataPull } = settings;
  const log = operations.logs.named('kvledger');
  const privateDataLog = operations.logs.named('gossip.privdata');
  const folders = new LedgerFolders(settings.fileSystemPath, settings.snapshotsPath);
  folders.make();
  const archive =
    settings.archive &&
    (await import('./openArchive.ts')).openArchive(settings.archive, context, {
      metrics: metrics.archive,
      snapshots: folders.snapshots,
    });
  const health = new ChannelHealth(context.problems);
  operations.health.register('channels', () => health.check());

  const opened = (channel: JoinedChannel): void => {
    const { channelId, height, joinedBy } = channel;
    onConfig();
    archive?.add(channel);
    if (archive === null && channel.ledger.blocks.files.hasArchived) {
      log.warn({ channel: channelId }, 'ftl.archive is not set, so block files that were dropped cannot be read');
    }
    if (health.opened(channel)) {
      log.info({ channel: channelId, height }, 'channel recovered');
    }
    if (channel.bundle.refusal !== null) {
      log.warn({ channel: channelId }, refusedInForce(channel.bundle.refusal));
    }
    metrics.blocks.height(channelId, height);
    metrics.state.height(channelId, height);
    if (joinedBy !== null) {
      metrics.commit.committed(joinedBy);
    }
    channel.onCommit((block) => {
      metrics.commit.committed(block);
      metrics.state.committed(block);
      log.info({ channel: channelId, block: block.number, transactions: block.transactions.length }, 'committed');
      if (block.isConfig) {
        onConfig();
      }
    });
  };
  const checkpoints: CheckpointOptions = {
    intervalMs: settings.checkpointIntervalMs,
    onCheckpoint: (channel, result) =>
      'error' in result
        ? log.warn({ channel, err: result.error }, 'failed to write state checkpoint, retrying')
        : log.info({ channel, ...result }, 'state checkpoint written'),
  };
  const ledgers = { folders, mspId, state, checkpoints, blockFiles: archive?.blockFiles, history };
  await takeover?.run(ledgers);
  for (const channel of await folders.paused()) {
    log.info({ channel }, 'channel is paused. `ftl peer node resume` resumes it');
  }
  const channels: JoinedChannels = await JoinedChannels.open(
    {
      ...ledgers,
      richQueries: settings.richQueries,
      maxReadWriteSetBytes: settings.maxReadWriteSetBytes,
      transientRetention,
      privateDataPull,
      purging: {
        purgeInterval: settings.purging.interval,
        audit: purgeLog(operations.logs.named('pvtdatastorage'), settings.purging.logsKeys),
      },
    },
    {
      tracer,
      validationPlugins,
      sources: (chain) => {
        const channel = channels.channel(chain.channelId);
        // An endorser does not validate, so it takes blocks only from its committer.
        return archive === null || channel === null || settings.role.name === 'endorser'
          ? sources(chain)
          : archive.catchUp(channel, sources(chain));
      },
      ...(privateDataSource === undefined ? {} : { privateDataSource }),
      onOpen: opened,
      onRecovery: (channel, { block, height }) => log.info({ channel, block, height }, 'recovering databases'),
      onFailure: (channel, error) => {
        health.failed(channel, error);
        log.error({ channel, err: error }, 'channel failed');
      },
      onMissingPrivateData: (channel, incomplete) => logIncompleteBlock(privateDataLog, channel, incomplete),
      onSnapshot: (channel, block, error) =>
        error === null || error === undefined
          ? log.info({ channel, block }, 'snapshot created')
          : log.error({ channel, block, err: error }, 'snapshot failed'),
    },
  );
  shutdown.add(() => channels.close());
  archive?.start();
  health.allOpen();
  return channels;
}
