import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod';
import { replaceFile } from '#base/durableFile.ts';
import { hasGoLedgers, ownFolder } from '#node/settings/peerFolder.ts';
import { GoFolder } from './goFolder.ts';
import { TakeoverError } from './takeoverError.ts';

const stored = z.object({
  /** Fingerprint of Go's files when they were taken over. */
  fingerprint: z.string(),
  /** The channels that Go's peer had. */
  channels: z.array(z.string()),
});

/** What the last complete takeover found. */
export type TakeoverRecord = z.infer<typeof stored>;

const fileOf = (fileSystemPath: string): string => join(ownFolder(fileSystemPath), 'takeover.json');

/** Null if there is none. An unreadable record counts as none, because a takeover can be repeated. */
export async function readTakeoverRecord(fileSystemPath: string): Promise<TakeoverRecord | null> {
  try {
    return stored.parse(JSON.parse(await readFile(fileOf(fileSystemPath), 'utf8')));
  } catch {
    return null;
  }
}

export function writeTakeoverRecord(fileSystemPath: string, record: TakeoverRecord): Promise<void> {
  return replaceFile(fileOf(fileSystemPath), `${JSON.stringify(record, null, 2)}\n`);
}

/** Whether a Go peer has run in the folder since the last complete takeover. */
export async function isTakeoverPending(fileSystemPath: string): Promise<boolean> {
  return (
    hasGoLedgers(fileSystemPath) &&
    (await readTakeoverRecord(fileSystemPath))?.fingerprint !== (await new GoFolder(fileSystemPath).fingerprint())
  );
}

/** For commands that change the ledgers, because the next start would undo their work. @throws TakeoverError `pending` */
export async function refusePendingTakeover(fileSystemPath: string): Promise<void> {
  if (await isTakeoverPending(fileSystemPath)) {
    throw new TakeoverError(
      'pending',
      `a Go peer has run in ${fileSystemPath}, and FTL has not taken over its ledgers yet. Run ftl peer node start first, or use the Go peer's own command`,
    );
  }
}
