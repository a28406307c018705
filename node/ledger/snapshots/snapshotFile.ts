import { createHash } from 'node:crypto';
import { type FileHandle, open } from 'node:fs/promises';
import { basename } from 'node:path';
import { encodeVarints, readVarint } from '#base/varint.ts';
import { SnapshotError } from './snapshotError.ts';

/** First byte of every file (common/ledger/snapshot). */
const FORMAT = 1;
const BUFFER_BYTES = 256 * 1024;
/** Maximum size of one field, which is more than any value that fits into a transaction. */
const MAX_BYTES = 128 * 1024 * 1024;

/** Writes a file of a snapshot: the format byte, then numbers as varints and bytes preceded by their length. */
export class SnapshotFileWriter {
  readonly #handle: FileHandle;
  readonly #digest = createHash('sha256');
  #buffer: Uint8Array = new Uint8Array(BUFFER_BYTES);
  #length = 0;

  private constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  /** Creates a new file, which is read-only afterwards. */
  static async create(path: string): Promise<SnapshotFileWriter> {
    const writer = new SnapshotFileWriter(await open(path, 'wx', 0o444));
    writer.#buffer[writer.#length++] = FORMAT;
    return writer;
  }

  async number(value: number): Promise<void> {
    await this.#write(encodeVarints([value]));
  }

  async bytes(bytes: Uint8Array): Promise<void> {
    await this.number(bytes.length);
    await this.#write(bytes);
  }

  async text(text: string): Promise<void> {
    await this.bytes(Buffer.from(text));
  }

  /** Syncs and closes the file. @returns its SHA-256 in hex */
  async done(): Promise<string> {
    await this.#flush();
    await this.#handle.sync();
    await this.#handle.close();
    return this.#digest.digest('hex');
  }

  async #write(bytes: Uint8Array): Promise<void> {
    if (this.#length + bytes.length > this.#buffer.length) {
      await this.#flush();
    }
    if (bytes.length > this.#buffer.length) {
      this.#digest.update(bytes);
      await this.#handle.writeFile(bytes);
    } else {
      this.#buffer.set(bytes, this.#length);
      this.#length += bytes.length;
    }
  }

  async #flush(): Promise<void> {
    const bytes = this.#buffer.subarray(0, this.#length);
    this.#digest.update(bytes);
    await this.#handle.writeFile(bytes);
    this.#length = 0;
  }
}

/** Reads a file of {@link SnapshotFileWriter} in the order in which it was written. */
export class SnapshotFileReader {
  readonly #handle: FileHandle;
  readonly #name: string;
  #buffer: Uint8Array = new Uint8Array(0);
  #at = 0;
  #end = 0;

  private constructor(handle: FileHandle, name: string) {
    this.#handle = handle;
    this.#name = name;
  }

  /** @throws SnapshotError `missing_file`, `unknown_format`, `malformed` */
  static async open(path: string): Promise<SnapshotFileReader> {
    let handle: FileHandle;
    try {
      handle = await open(path, 'r');
    } catch (cause) {
      throw (cause as NodeJS.ErrnoException).code === 'ENOENT'
        ? new SnapshotError('missing_file', `${basename(path)} is missing`, { cause })
        : cause;
    }
    const reader = new SnapshotFileReader(handle, basename(path));
    try {
      await reader.#fill(1);
      const format = reader.#buffer[reader.#at++];
      if (format !== FORMAT) {
        throw new SnapshotError('unknown_format', `${basename(path)} has format ${format}, expected ${FORMAT}`);
      }
    } catch (error) {
      await handle.close();
      throw error;
    }
    return reader;
  }

  /** @throws SnapshotError `malformed` for a number above 2^53, or at the end of the file */
  async number(): Promise<number> {
    const cursor = { at: 0 };
    const value = readVarint(this.#buffer.subarray(this.#at, this.#end), cursor, 8);
    if (value === null) {
      await this.#fill(this.#end - this.#at + 1);
      return this.number();
    }
    if (!Number.isSafeInteger(value)) {
      throw new SnapshotError('malformed', `${this.#name} contains a number that exceeds 2^53`);
    }
    this.#at += cursor.at;
    return value;
  }

  /** Returns a copy. @throws SnapshotError `malformed` for more than `max` bytes, or at the end of the file */
  async bytes(max = MAX_BYTES): Promise<Uint8Array> {
    const length = await this.number();
    if (length > max) {
      throw new SnapshotError(
        'malformed',
        `${this.#name} contains an entry of ${length} bytes, more than the maximum of ${max}`,
      );
    }
    if (length > this.#end - this.#at) {
      await this.#fill(length);
    }
    this.#at += length;
    return new Uint8Array(this.#buffer.subarray(this.#at - length, this.#at));
  }

  async text(max = MAX_BYTES): Promise<string> {
    return Buffer.from(await this.bytes(max)).toString();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#handle.close();
  }

  /**
   * Reads until at least `count` bytes are buffered. Memory use depends on the actual size of the file, not on the lengths that it
   * declares.
   */
  async #fill(count: number): Promise<void> {
    const parts = [this.#buffer.subarray(this.#at, this.#end)];
    let length = this.#end - this.#at;
    while (length < count) {
      const part = new Uint8Array(BUFFER_BYTES);
      const { bytesRead } = await this.#handle.read(part, 0, part.length, null);
      if (bytesRead === 0) {
        throw new SnapshotError('malformed', `unexpected end of ${this.#name}`);
      }
      parts.push(part.subarray(0, bytesRead));
      length += bytesRead;
    }
    this.#buffer = Buffer.concat(parts, length);
    this.#at = 0;
    this.#end = length;
  }
}
