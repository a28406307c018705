import type { LogSink } from '#base/logSink.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import type { PeerSettings } from '#node/settings/peerSettings.ts';
import { LedgerFolders } from '../ledgerFolders.ts';
import { refusePendingTakeover } from '../takeover/takeoverRecord.ts';
import { type Maintenance, maintain } from './maintenance.ts';
import { dropRemoteState } from './remoteState.ts';

/** Runs a command on the peer with these settings. Only `unjoin` connects to CouchDB. @throws MaintenanceError, BlockStoreError */
export async function maintainPeer(command: Maintenance, settings: PeerSettings, log: LogSink): Promise<void> {
  await refusePendingTakeover(settings.fileSystemPath);
  const folders = new LedgerFolders(settings.fileSystemPath, settings.snapshotsPath);
  const state = typeof settings.state === 'string' ? settings.state : new CouchDb(settings.state);
  try {
    await maintain(command, {
      folders,
      log,
      hasArchive: settings.archive !== null,
      dropRemoteState: (channelId) => dropRemoteState(channelId, state, { folders, log }),
    });
  } finally {
    if (typeof state === 'object') {
      await state.close();
    }
  }
}
