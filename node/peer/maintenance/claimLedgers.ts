import type { StoreOptions } from '#node/ledger/ledgerStores.ts';
import type { PeerSettings } from '#node/settings/peerSettings.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { LedgerFolders } from '../ledgerFolders.ts';
import { lockLedgers } from './ledgerLock.ts';
import { completePlan } from './plan.ts';
import { dropRemoteState } from './remoteState.ts';

/**
 * Locks the ledgers for a peer that starts, and completes a command that was interrupted.
 * @throws MaintenanceError, BlockStoreError, file system errors
 */
export async function claimLedgers(
  settings: PeerSettings,
  state: StoreOptions['state'],
  { operations, shutdown }: NodeContext,
): Promise<void> {
  const log = operations.logs.named('kvledger');
  const folders = new LedgerFolders(settings.fileSystemPath, settings.snapshotsPath);
  const lock = await lockLedgers(folders);
  shutdown.add(() => lock[Symbol.asyncDispose]());
  await completePlan({
    folders,
    log,
    // Catch errors here, because the other channels must not wait for CouchDB.
    dropRemoteState: (channel) =>
      dropRemoteState(channel, state, { folders, log }).catch((error: unknown) =>
        log.warn({ channel, err: error }, "failed to delete the channel's databases in CouchDB. Delete them manually"),
      ),
  });
}
