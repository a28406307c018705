import { join } from 'node:path';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { readBootstrapInfo } from '#fabric/blockFiles/bootstrapInfo.ts';
import { LevelBlockIndex } from '#node/ledger/blocks/levelBlockIndex.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import { type BlockCut, ChannelFiles } from './blockCut.ts';
import { inUse, lockLedgers } from './ledgerLock.ts';
import { MaintenanceError } from './maintenanceError.ts';
import { completePlan, type PlanModules, runPlan, type Step } from './plan.ts';

/** A command of `peer node` for a stopped peer. */
export type Maintenance =
  | { readonly name: 'reset' | 'rebuild-dbs' | 'upgrade-dbs' }
  | { readonly name: 'pause' | 'resume' | 'unjoin'; readonly channelId: string }
  | { readonly name: 'rollback'; readonly channelId: string; readonly block: number };

export interface MaintenanceModules extends PlanModules {
  /** Whether the peer can read block files that are only in object storage. */
  readonly hasArchive: boolean;
}

/**
 * Runs a command. A refusal always comes before the first change.
 * @throws MaintenanceError, BlockStoreError, file system errors
 */
export async function maintain(command: Maintenance, modules: MaintenanceModules): Promise<void> {
  const { folders, log } = modules;
  await using _ = await lockLedgers(folders);
  await refuseOpenLedgers(folders);
  const text = textOf(command);
  if ((await completePlan(modules)) !== text) {
    await change(command, (steps) => runPlan(text, steps, modules), modules);
  }
  log.info({ folder: folders.ledgers }, resultOf(command));
}

async function change(
  command: Maintenance,
  run: (steps: readonly Step[]) => Promise<void>,
  modules: MaintenanceModules,
): Promise<void> {
  const { folders, log } = modules;
  const channels = await folders.channels();
  const joined = (channelId: string, refusal: string): string => {
    if (!channels.includes(channelId)) {
      const known = channels.length === 0 ? 'no channel' : channels.join(', ');
      throw new MaintenanceError(
        'no_channel',
        `${refusal} [${channelId}] does not exist. ${folders.ledgers} has ${known}`,
      );
    }
    return channelId;
  };
  switch (command.name) {
    case 'pause':
    case 'resume':
      return folders.setPaused(
        joined(command.channelId, 'cannot update ledger status, ledger'),
        command.name === 'pause',
      );
    case 'unjoin': {
      const refusal = `unjoin channel [${command.channelId}]: cannot update ledger status, ledger`;
      return run([{ action: 'remove', channelId: joined(command.channelId, refusal) }]);
    }
    case 'rollback':
      await refuseSnapshots('cannot rollback any channel', channels, folders);
      return run([await rollback(joined(command.channelId, 'ledgerID'), command.block, modules)]);
    case 'reset':
    case 'rebuild-dbs': {
      const isReset = command.name === 'reset';
      await refuseSnapshots(isReset ? 'cannot reset channels' : 'cannot rebuild databases', channels, folders);
      if (channels.length === 0) {
        log.warn({ folder: folders.ledgers }, 'the peer has no channel. Check peer.fileSystemPath');
      }
      return run(await Array.fromAsync(channels, (channelId) => rebuild(channelId, isReset, modules)));
    }
    case 'upgrade-dbs':
      // No upgrade is ever needed, because each release opens the databases of earlier releases.
      throw new MaintenanceError('up_to_date', 'the data format is already up to date. No upgrade is required');
  }
}

async function rollback(channelId: string, block: number, modules: MaintenanceModules): Promise<Step> {
  await using files = await ChannelFiles.open(modules.folders.blockFiles(channelId));
  const last = (await files.height()) - 1;
  if (block >= last) {
    throw new MaintenanceError(
      'bad_block',
      `target block number [${block}] should be less than the biggest block number [${last}]`,
    );
  }
  return await rebuildStep(channelId, files, await files.cutAfter(block), modules);
}

async function rebuild(channelId: string, isReset: boolean, modules: MaintenanceModules): Promise<Step> {
  await using files = await ChannelFiles.open(modules.folders.blockFiles(channelId));
  return await rebuildStep(channelId, files, isReset ? await files.cutAfter(0) : undefined, modules);
}

async function rebuildStep(
  channelId: string,
  files: ChannelFiles,
  cut: BlockCut | undefined,
  modules: MaintenanceModules,
): Promise<Step> {
  if (!modules.hasArchive) {
    await files.requireOnDisk(cut?.file);
  }
  return { action: 'rebuild', channelId, cut };
}

/** Refuses channels that were joined from a snapshot, because their state cannot be rebuilt from their blocks. */
async function refuseSnapshots(refusal: string, channels: readonly string[], folders: LedgerFolders): Promise<void> {
  const boots = await Promise.all(channels.map((channelId) => readBootstrapInfo(folders.blockFiles(channelId))));
  const found = channels.filter((_, index) => boots[index] !== null);
  if (found.length > 0) {
    throw new MaintenanceError(
      'from_snapshot',
      `${refusal} because the peer contains channel(s) [${found.join(' ')}] that were bootstrapped from snapshot. Unjoin them, and join them again from a snapshot`,
    );
  }
}

/** `ftl ledger` and peers of earlier releases hold only the locks of their channels. Other errors are ignored, because a command may be the remedy for a damaged index. */
async function refuseOpenLedgers(folders: LedgerFolders): Promise<void> {
  for (const channelId of await folders.channels()) {
    try {
      await (await LevelBlockIndex.open(join(folders.ledgers, LEDGER_FOLDERS.blocks, 'index', channelId))).close();
    } catch (error) {
      if (error instanceof BlockStoreError && error.code === 'in_use') {
        throw inUse(folders, error);
      }
    }
  }
}

function textOf(command: Maintenance): string {
  const channel = 'channelId' in command ? ` -c ${command.channelId}` : '';
  return `${command.name}${channel}${'block' in command ? ` -b ${command.block}` : ''}`;
}

function resultOf(command: Maintenance): string {
  if (command.name === 'rollback') {
    return `The channel [${command.channelId}] has been successfully rolled back to the block number [${command.block}]`;
  }
  if ('channelId' in command) {
    const done = { pause: 'paused', resume: 'resumed', unjoin: 'unjoined' }[command.name];
    return `The channel [${command.channelId}] has been successfully ${done}`;
  }
  return command.name === 'reset'
    ? 'All channel ledgers have been successfully reset to the genesis block'
    : 'The databases are removed. The peer rebuilds them from its blocks when it starts';
}
