import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Whether a Go peer has run in this `peer.fileSystemPath`. It creates its list of channels before any ledger. */
export function hasGoLedgers(fileSystemPath: string): boolean {
  return existsSync(join(fileSystemPath, 'ledgersData', 'ledgerProvider', 'CURRENT'));
}

/**
 * The folder of a peer's ledgers and chaincode builds: `peer.fileSystemPath`, or `ftl` in it if that belongs to a Go peer. It stays there
 * after Go's files were removed.
 */
export function ownFolder(fileSystemPath: string): string {
  const beside = join(fileSystemPath, 'ftl');
  return hasGoLedgers(fileSystemPath) || existsSync(join(beside, 'ledgersData')) ? beside : fileSystemPath;
}

/** Whether the peer keeps its data apart from that of a Go peer with the same configuration. */
export function isBesideGo(fileSystemPath: string): boolean {
  return ownFolder(fileSystemPath) !== fileSystemPath;
}
