import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import { tryOr } from '#base/tryOr.ts';
import type { StreamEnd } from '#trace/record/recordChain.ts';

/** How far back to search. Records of large blocks are long, but a longer line is not a record of FTL. */
const MAX_TAIL = 16 * 1024 * 1024;
const FIRST_TAIL = 64 * 1024;
const LINE_FEED = 10;

/** @returns the last complete record of a file, or of the previous file (`.1`) if it has none; null if neither has one */
export function lastRecord(path: string): StreamEnd | null {
  return lastOf(path) ?? lastOf(`${path}.1`);
}

function lastOf(path: string): StreamEnd | null {
  const descriptor = tryOr(() => openSync(path, 'r'), null);
  if (descriptor === null) {
    return null;
  }
  try {
    const { size } = fstatSync(descriptor);
    for (let length = Math.min(FIRST_TAIL, size); ; length = Math.min(length * 4, size, MAX_TAIL)) {
      const tail = Buffer.alloc(length);
      readSync(descriptor, tail, 0, length, size - length);
      const end = lastEnd(tail, length === size);
      if (end !== null || length === size || length >= MAX_TAIL) {
        return end;
      }
    }
  } catch {
    return null;
  } finally {
    closeSync(descriptor);
  }
}

/** @param whole whether the tail starts at the beginning of the file */
function lastEnd(tail: Buffer, whole: boolean): StreamEnd | null {
  for (let to = tail.lastIndexOf(LINE_FEED); to >= 0; ) {
    const from = to === 0 ? -1 : tail.lastIndexOf(LINE_FEED, to - 1);
    if (from < 0 && !whole) {
      return null;
    }
    const line = tail.toString('utf8', from + 1, to);
    const end = tryOr(() => streamEndOf(JSON.parse(line).ftl), null);
    if (end !== null || from < 0) {
      return end;
    }
    to = from;
  }
  return null;
}

/** The end that an earlier process has saved, because its records went to standard output; null if there is none. */
export function savedEnd(stateFile: string): StreamEnd | null {
  return tryOr(() => streamEndOf(JSON.parse(readFileSync(stateFile, 'utf8'))), null);
}

function streamEndOf({ stream, seq, chain }: Partial<StreamEnd> = {}): StreamEnd | null {
  const isComplete = typeof stream === 'string' && typeof seq === 'number' && typeof chain === 'string';
  return isComplete ? { stream, seq, chain } : null;
}
