import { join } from 'node:path';
import type { LogSink } from '#base/logSink.ts';
import { hasRemoteState, LEDGER_FOLDERS, type StoreOptions } from '#node/ledger/ledgerStores.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';

/** Deletes what CouchDB has of a channel that the peer leaves. @throws StateError */
export async function dropRemoteState(
  channelId: string,
  state: StoreOptions['state'],
  { folders, log }: { readonly folders: LedgerFolders; readonly log: LogSink },
): Promise<void> {
  if (typeof state === 'object') {
    await state.drop({ folder: join(folders.ledgers, LEDGER_FOLDERS.remoteState), channelId });
  } else if (hasRemoteState(folders.ledgers, channelId)) {
    log.warn({ channel: channelId }, "CouchDB is not configured, so the channel's databases stay there");
  }
}
