import { statfs } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { backoffDelay } from '#base/backoff.ts';
import { diskCheck } from '#node/operations/diskCheck.ts';

/** Error codes of a full, failing or read-only disk, which may recover. */
const CODES: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'EIO', 'EROFS']);
/** The system's messages for the same errors, because LevelDB reports no error codes. */
const TEXTS = /No space left on device|Disk quota exceeded|Input\/output error|Read-only file system/i;
/** The first pause between two checks; it doubles up to the longest. */
const PAUSE_MS = 1000;
const LONGEST_PAUSE_MS = 15_000;
/** A database writes this much before it compacts, so with less space it would soon fail again. */
const ROOM_BYTES = 4 * 1024 * 1024;

/** Whether the disk caused an error, rather than the data. */
export function isDiskError(error: unknown): boolean {
  if (!(error instanceof Error)) {
    return false;
  }
  return CODES.has((error as NodeJS.ErrnoException).code) || TEXTS.test(error.message) || isDiskError(error.cause);
}

/** Resolves when a folder is writable and has free space, after a first pause. @throws the signal's reason */
export async function waitUntilWritable(folder: string, signal: AbortSignal, firstPauseMs = PAUSE_MS): Promise<void> {
  const check = diskCheck('ledger', folder);
  for (let retry = 0; ; retry++) {
    const pause = backoffDelay(retry, { firstMs: firstPauseMs, maxMs: LONGEST_PAUSE_MS });
    await delay(pause, undefined, { signal, ref: false });
    if ((await hasRoom(folder)) && (await check()).length === 0) {
      return;
    }
  }
}

async function hasRoom(folder: string): Promise<boolean> {
  try {
    const { bavail, bsize } = await statfs(folder);
    return bavail * bsize >= ROOM_BYTES;
  } catch {
    return false;
  }
}
