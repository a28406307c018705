import { open } from 'node:fs/promises';
import type { FileInfo } from './fileIdentity.ts';
import { type TextEncoding, textStartOf } from '#base/textEncoding.ts';

const LINE_END: Readonly<Record<TextEncoding, Buffer>> = {
  'utf-8': Buffer.from([10]),
  'utf-16le': Buffer.from([10, 0]),
  'utf-16be': Buffer.from([0, 10]),
};
const WINDOW_BYTES = 64 * 1024;

/** Returns the offset after the last line end, so that reading does not start within an incomplete line. */
export async function endOfLastLine(look: FileInfo): Promise<number> {
  const lineEnd = LINE_END[textStartOf(look.head).encoding];
  await using handle = await open(look.path, 'r');
  const buffer = Buffer.allocUnsafe(WINDOW_BYTES);
  let end = look.size;
  while (end > 0) {
    const start = Math.max(0, end - buffer.length);
    const { bytesRead } = await handle.read(buffer, 0, end - start, start);
    const at = lastLineEnd(buffer.subarray(0, bytesRead), lineEnd, start);
    if (at >= 0) {
      return start + at + lineEnd.length;
    }
    if (start === 0) {
      return 0;
    }
    // Let the next window overlap this one, because their boundary may split a line end of several bytes.
    end = start + lineEnd.length - 1;
  }
  return 0;
}

/** Returns the offset of the last line end in `bytes`, which start at `start` in the file; -1 if there is none. */
function lastLineEnd(bytes: Buffer, lineEnd: Buffer, start: number): number {
  let at = bytes.lastIndexOf(lineEnd);
  // A match at an odd offset spans two different characters, so keep searching.
  while (at > 0 && (start + at) % lineEnd.length !== 0) {
    at = bytes.lastIndexOf(lineEnd, at - 1);
  }
  return at >= 0 && (start + at) % lineEnd.length === 0 ? at : -1;
}
