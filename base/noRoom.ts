import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { causeChain } from './causeChain.ts';
import { tryOr } from './tryOr.ts';

/** More than SQLite needs to open a database: the index of its write-ahead log has 32 KiB. */
const PROBE_BYTES = 64 * 1024;

/** Why a write had no room, according to the system's error or one of its causes. Null for any other error. */
export function noRoomReason(error: unknown): string | null {
  for (const cause of causeChain(error)) {
    const { code, errno } = cause as NodeJS.ErrnoException;
    if (code === 'ENOSPC') {
      return 'the disk is full';
    }
    // Some releases of Node have no name for this error.
    if (code === 'EDQUOT' || errno === -constants.errno.EDQUOT) {
      return 'the disk quota is used up';
    }
  }
  return null;
}

/**
 * Tries to write a small file into a folder, and returns why it had no room. SQLite hides the system's error, and the free space alone
 * shows neither a quota nor a lack of inodes.
 */
export function probeRoom(folder: string): string | null {
  const probe = join(folder, `.ftl-probe-${randomUUID()}`);
  try {
    writeFileSync(probe, Buffer.alloc(PROBE_BYTES), { flag: 'wx' });
    return null;
  } catch (error) {
    return noRoomReason(error);
  } finally {
    tryOr(() => rmSync(probe), undefined);
  }
}
