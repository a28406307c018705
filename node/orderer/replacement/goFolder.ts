import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { lockGoDatabase } from '#node/ledger/goDatabaseLock.ts';
import { OrdererError } from '../ordererError.ts';

/** Go keeps one index for all channels, where we keep a folder for each. @param folder `FileLedger.Location` */
export function isGoFolder(folder: string): boolean {
  return existsSync(join(folder, 'index', 'CURRENT'));
}

/** Keeps Go's orderer from starting until it is disposed. @throws OrdererError `unavailable` if it runs */
export async function lockGoFolder(folder: string): Promise<AsyncDisposable> {
  const lock = await lockGoDatabase(join(folder, 'index'));
  if (lock === null) {
    throw new OrdererError(
      'unavailable',
      `${folder} is in use by a Go orderer, or by another FTL orderer that replaces it. Stop that orderer first`,
    );
  }
  return lock;
}

/** @throws OrdererError `unavailable` */
export async function refuseRunningGoOrderer(folder: string): Promise<void> {
  if (isGoFolder(folder)) {
    await (await lockGoFolder(folder))[Symbol.asyncDispose]();
  }
}
