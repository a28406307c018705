import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { deflateSync, inflateSync } from 'node:zlib';
import { tryOr } from '#base/tryOr.ts';

const BYTES = 256 * 1024;

/** Holds an outbox while the store cannot be written. No method throws. */
export interface Reserve {
  /** Empty if it holds nothing. */
  read(): string;
  write(text: string): void;
}

/** The file is preallocated and overwritten in place, which works on a full disk. zlib's checksum detects an interrupted write. */
export function reserveFile(path: string): Reserve {
  return {
    read() {
      return tryOr(() => inflateSync(readFileSync(path)).toString(), '');
    },
    write(text) {
      try {
        const packed = deflateSync(text);
        const exists = statSync(path, { throwIfNoEntry: false }) !== undefined;
        mkdirSync(dirname(path), { recursive: true });
        const padded = Buffer.concat([packed], Math.max(BYTES, packed.length));
        writeFileSync(path, padded, { flag: exists ? 'r+' : 'w', mode: 0o600 });
      } catch {
        // The outbox is then only in memory, and the store's failure has its own alert.
      }
    },
  };
}
