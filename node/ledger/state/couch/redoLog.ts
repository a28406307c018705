import { type FileHandle, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { crc32 } from 'node:zlib';
import { constants } from 'node:fs';
import { syncFolder } from '#base/durableFile.ts';
import type { Height } from '#fabric/state/height.ts';
import type { DocumentWrite } from './documentWrites.ts';

export interface RedoRecord {
  /** The savepoint before the batch, and the one that it sets. */
  readonly base: Height | null;
  readonly height: Height | null;
  readonly withMetadata: readonly string[];
  readonly writes: ReadonlyMap<string, readonly DocumentWrite[]>;
}

/**
 * The batch that is being written, in a file. After a crash between two requests it is written again. A replay of its block would not
 * do, because updates depend on the state before the block: its metadata, and the private data that expires.
 */
export class RedoLog {
  readonly #file: FileHandle;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  static async open(path: string): Promise<RedoLog> {
    const file = await open(path, constants.O_RDWR | constants.O_CREAT, 0o600);
    await syncFolder(dirname(path));
    return new RedoLog(file);
  }

  /** Null if it is empty or torn. Then no request of the batch was sent. Call this first, and once. */
  async read(): Promise<RedoRecord | null> {
    const bytes = await this.#file.readFile();
    const body = bytes.subarray(8, bytes.length < 8 ? 0 : 8 + bytes.readUInt32BE(4));
    return body.length > 0 && crc32(body) === bytes.readUInt32BE(0) ? (deserialize(body) as RedoRecord) : null;
  }

  async write(record: RedoRecord): Promise<void> {
    const writes = new Map(
      Array.from(record.writes, ([name, all]) => [
        name,
        all.map(({ id, members, isDelete }) => ({ id, members, isDelete })),
      ]),
    );
    const body = serialize({ ...record, writes });
    const bytes = Buffer.concat([Buffer.alloc(8), body]);
    bytes.writeUInt32BE(crc32(body), 0);
    bytes.writeUInt32BE(body.length, 4);
    for (let at = 0; at < bytes.length; ) {
      at += (await this.#file.write(bytes, at, bytes.length - at, at)).bytesWritten;
    }
    await this.#file.datasync();
  }

  /** Empties the log, because it may contain private data, which must not outlive a purge. */
  clear(): Promise<void> {
    return this.#file.truncate(0);
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}
