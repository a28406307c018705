import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { refuseForeign } from '#node/ledger/blocks/blockStore.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import { MaintenanceError } from './maintenanceError.ts';

/**
 * Takes the lock that a peer holds while it runs, and a command while it works. It is an empty LevelDB's lock, because Node has no
 * file locks. The system releases it when the process ends.
 * @throws MaintenanceError `in_use`, BlockStoreError `foreign_folder`, file system errors
 */
export async function lockLedgers(folders: LedgerFolders): Promise<AsyncDisposable> {
  refuseForeign(join(folders.ledgers, LEDGER_FOLDERS.blocks));
  folders.make();
  const db = new ClassicLevel(join(folders.ledgers, 'ftlLock'));
  try {
    await db.open();
  } catch (error) {
    const cause = (error as Error).cause as { code?: string } | undefined;
    throw cause?.code === 'LEVEL_LOCKED' ? inUse(folders, error) : (cause ?? error);
  }
  return { [Symbol.asyncDispose]: () => db.close() };
}

export function inUse({ ledgers }: LedgerFolders, cause: unknown): MaintenanceError {
  return new MaintenanceError(
    'in_use',
    `${ledgers} is in use. Stop the peer or, as another peer node command is executing, wait for that command to complete its execution or terminate it before retrying`,
    { cause },
  );
}
