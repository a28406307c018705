import { appendFileSync, closeSync, fstatSync, openSync, readSync, renameSync, type Stats } from 'node:fs';
import { type FileHandle, open, readdir, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { HOUR_MS } from '#base/timeUnits.ts';

/** `DeadLetters` writes the time first, so it can be read even from a letter that a crash has cut off. */
const TIME = /^\{"time":"([^"]+)"/;
const HEAD_BYTES = 64;
const REWRITTEN = '.rewritten-';

const timeOf = (line: string): number => Date.parse(TIME.exec(line)?.[1] ?? '');

/** The endings of the files whose names begin like the dead-letter file's, such as `.1`. The file itself has the empty ending. */
export async function endingsBeside(path: string): Promise<string[]> {
  const names = (await readdir(dirname(path)).catch(nullIfMissing)) ?? [];
  return names.filter((name) => name.startsWith(basename(path))).map((name) => name.slice(basename(path).length));
}

/** Matches the ending of the current file and of the rotated ones. */
export const LETTER_FILE_ENDING = /^(?:\.\d+)?$/;

/**
 * Deletes the dead letters that were written before a time, also from the rotated files. Other threads and processes may go on writing.
 * @param before milliseconds since 1970
 */
export async function expireDeadLetters(path: string, before: number): Promise<void> {
  for (const ending of await endingsBeside(path)) {
    const file = await stat(path + ending).catch(nullIfMissing);
    // The option may name a device, such as /dev/null.
    if (file?.isFile() !== true) {
      continue;
    }
    if (LETTER_FILE_ENDING.test(ending)) {
      await expireFile(await realpath(path + ending), before);
    } else if (ending.includes(REWRITTEN) && file.mtimeMs < Date.now() - HOUR_MS) {
      // A process was killed while it rewrote a file.
      await rm(path + ending, { force: true });
    }
  }
}

async function expireFile(path: string, before: number): Promise<void> {
  const rewritten = path + REWRITTEN + process.pid;
  const file = await stat(path);
  try {
    {
      await using source = await open(path);
      const { buffer } = await source.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0);
      const first = timeOf(buffer.toString('latin1'));
      // Letters are in the order of their times, unless the clock was wrong. A file that begins otherwise is not FTL's.
      if (!(first < before || first > Date.now())) {
        return;
      }
      const how = { encoding: 'latin1', mode: file.mode, flush: true } as const;
      await writeFile(rewritten, recentLetters(source, file.size, before), how);
    }
    replaceUnlessRotated(path, file, rewritten);
  } finally {
    await rm(rewritten, { force: true });
  }
}

/** Synchronous, so that the letters written since `file` was read go along. `DeadLetters` repeats a write that comes later still. */
function replaceUnlessRotated(path: string, file: Stats, rewritten: string): void {
  const source = openSync(path, 'r');
  try {
    const { ino, size } = fstatSync(source);
    if (ino !== file.ino || size < file.size) {
      return;
    }
    const late = Buffer.alloc(size - file.size);
    readSync(source, late, 0, late.length, file.size);
    appendFileSync(rewritten, late);
  } finally {
    closeSync(source);
  }
  renameSync(rewritten, path);
}

/** Reads as Latin-1, which keeps each byte. */
async function* recentLetters(source: FileHandle, bytes: number, before: number): AsyncIterable<string> {
  let unfinished = '';
  for await (const text of source.createReadStream({
    encoding: 'latin1',
    start: 0,
    end: bytes - 1,
    autoClose: false,
  })) {
    const lines = (unfinished + String(text)).split('\n');
    unfinished = lines.pop()!;
    yield lines.flatMap((line) => (timeOf(line) < before ? [] : `${line}\n`)).join('');
  }
  yield timeOf(unfinished) < before ? '' : unfinished;
}
