import { join } from 'node:path';
import { hasGoIndex } from '#node/ledger/blocks/goIndex.ts';
import { lockGoDatabase } from '#node/ledger/goDatabaseLock.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';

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
  if (hasGoIndex(folder)) {
    await (await lockGoFolder(folder))[Symbol.asyncDispose]();
  }
}
