import type { Transform } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import type { OtherFile } from './otherFiles.ts';

/** Supported compression formats. */
export type Compression = 'gzip' | 'zstd';

/** Decompress in small chunks, because zlib discards the whole current chunk when it finds an error. */
const PIECE = { chunkSize: 16 * 1024 };

export const UNPACKERS: Readonly<Record<Compression, () => Transform>> = {
  gzip: () => createGunzip(PIECE),
  zstd: () => createZstdDecompress(PIECE),
};

/** Detects the compression from the first bytes; null if there is none, or if it is not supported. */
export function compressionOf(head: Uint8Array): Compression | null {
  if (head[0] === 0x1f && head[1] === 0x8b) {
    return 'gzip';
  }
  if (head[0] === 0x28 && head[1] === 0xb5 && head[2] === 0x2f && head[3] === 0xfd) {
    return 'zstd';
  }
  return null;
}

/** Unsupported compression and archive formats, with the command to unpack them. */
const UNREAD: readonly (readonly [head: string, what: string, command: string])[] = [
  ['fd377a585a00', 'compressed with xz', 'xz -dk'],
  ['425a68', 'compressed with bzip2', 'bzip2 -dk'],
  ['04224d18', 'compressed with lz4', 'lz4 -dk'],
  ['4c5a4950', 'compressed with lzip', 'lzip -dk'],
  ['1f9d', 'compressed with compress', 'gzip -dk'],
  ['377abcaf271c', 'a 7z archive', '7z x'],
  ['526172211a07', 'a RAR archive', 'unrar x'],
];

/** Returns the format of an unsupported compressed file, and how to unpack it; null for other files. */
export function unsupportedCompression(head: Uint8Array, path: string): OtherFile | null {
  const start = Buffer.from(head.subarray(0, 8)).toString('hex');
  const found = UNREAD.find(([magic]) => start.startsWith(magic));
  return found === undefined ? null : { what: found[1], way: `Unpack it first: ${found[2]} ${path}` };
}
