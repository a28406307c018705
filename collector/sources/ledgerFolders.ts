import { existsSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';

/** The files in the data folder of a peer or orderer. FTL uses only its ledger files. */

const LEDGER_FILE = /^blockfile_\d{6,}(?:\.gz|\.zst)?$/;
/** The files that an FTL peer with object storage keeps beside its block files. */
const ARCHIVE_FILE = /^blockfile_\d{6,}\.(?:archived(?:\.new)?|partial)$/;
const LEVEL_DB = /^(?:\d{6,}\.(?:log|ldb|sst|tmp)|LOG(?:\.old)?|LOCK|CURRENT(?:\.bak|\.\d+)?|MANIFEST-\d+)$/;
/** The path from the data folder (`peer.fileSystemPath`, `FileLedger.Location`) to the folder of a channel. */
const TO_CHANNEL = /[\\/](?:ledgersData[\\/])?(?:chains[\\/]){1,2}[^\\/]+$/;
/** Subfolders of a data folder. Others may have been added by the user, for example for logs. */
const SUBFOLDERS = [
  'ledgersData',
  'chains',
  'chaincodes',
  'lifecycle',
  'externalbuilder',
  'snapshots',
  'etcdraft',
  'smartbft',
  'pendingops',
];

export function hasLedgerFileName(path: string): boolean {
  return LEDGER_FILE.test(basename(path));
}

/** LevelDB's journals are named like logs (`000001.log`), and may contain any text that a chaincode has stored. */
export function isLevelDbFile(path: string): boolean {
  return LEVEL_DB.test(basename(path)) && existsSync(join(dirname(path), 'CURRENT'));
}

/** Removes the databases, chaincode packages and consensus logs that surround ledger files. */
export function withoutNodeData(paths: readonly string[]): readonly string[] {
  const channels = new Set(paths.filter(hasLedgerFileName).map((path) => dirname(path)));
  if (channels.size === 0) {
    return paths;
  }
  const roots = new Set(
    [...channels].filter((folder) => TO_CHANNEL.test(folder)).map((folder) => folder.replace(TO_CHANNEL, '')),
  );
  const folders = [...roots].flatMap((root) => SUBFOLDERS.map((name) => `${root}${sep}${name}${sep}`));
  const isNodeData = (path: string): boolean =>
    folders.some((folder) => path.startsWith(folder)) ||
    basename(path) === 'bootstrappingSnapshot.info' ||
    ARCHIVE_FILE.test(basename(path)) ||
    isLevelDbFile(path);
  return paths.filter((path) => hasLedgerFileName(path) || !isNodeData(path));
}
