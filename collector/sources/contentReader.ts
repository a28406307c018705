import { type FileHandle, open } from 'node:fs/promises';
import type { Transform } from 'node:stream';
import { textOfError } from '#base/errorText.ts';
import { CollectorError, codeOf } from '../errors.ts';
import { compressionOf, type Compression, UNPACKERS } from './compression.ts';

/** Reads the content of a file sequentially, decompressed if necessary. */
export interface ContentReader {
  /** Returns the next bytes, valid until the next call; null at the current end. Rejects with `CollectorError`. */
  read(): Promise<Buffer | null>;
  /** Number of bytes read from the file on disk. */
  readonly consumed: number;
  close(): Promise<void>;
}

/** Yields copies of the remaining content, because a reader reuses its buffer. */
export async function* chunksOf(reader: ContentReader): AsyncGenerator<Buffer> {
  for (let chunk = await reader.read(); chunk !== null; chunk = await reader.read()) {
    yield Buffer.from(chunk);
  }
}

const PACKED_INPUT = 64 * 1024;

/**
 * Decompresses the content of another reader, which may have several members (frames), and skips the first `skip` bytes. If the file is
 * damaged, all readable content is returned before the error.
 */
export class UnpackingReader implements ContentReader {
  readonly #name: string;
  readonly #compression: Compression;
  readonly #source: ContentReader;
  readonly #unpacker: Transform;
  readonly #out: Buffer[] = [];
  #skip: number;
  #error: Error | undefined;
  #ended = false;
  #finished = false;
  #wake: (() => void) | undefined;

  /** @param name file name for messages */
  constructor(name: string, source: ContentReader, compression: Compression, skip = 0) {
    this.#name = name;
    this.#compression = compression;
    this.#source = source;
    this.#skip = skip;
    this.#unpacker = UNPACKERS[compression]();
    this.#unpacker.on('data', (chunk: Buffer) => this.#out.push(chunk));
    this.#unpacker.on('end', () => {
      this.#ended = true;
      this.#wake?.();
    });
    this.#unpacker.on('error', (error) => {
      this.#error = error;
      this.#wake?.();
    });
  }

  static async open(path: string, compression: Compression, skip = 0): Promise<UnpackingReader> {
    return new UnpackingReader(path, new PlainReader(path, await open(path, 'r'), PACKED_INPUT), compression, skip);
  }

  get consumed(): number {
    return this.#source.consumed;
  }

  async read(): Promise<Buffer | null> {
    for (;;) {
      const chunk = this.#out.shift();
      if (chunk !== undefined) {
        const skipped = Math.min(this.#skip, chunk.length);
        this.#skip -= skipped;
        if (skipped < chunk.length) {
          return chunk.subarray(skipped);
        }
        continue;
      }
      if (this.#error !== undefined) {
        const message = `${this.#name} is incomplete or damaged: ${textOfError(this.#error)}`;
        throw new CollectorError(`torn_${this.#compression}`, message, { cause: this.#error });
      }
      if (this.#ended) {
        return null;
      }
      await this.#feed();
    }
  }

  async #feed(): Promise<void> {
    const input = this.#finished ? null : await this.#source.read();
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
      if (input !== null) {
        this.#unpacker.write(input, () => resolve());
      } else if (!this.#finished) {
        this.#finished = true;
        this.#unpacker.end(resolve);
      }
    });
  }

  async close(): Promise<void> {
    this.#unpacker.destroy();
    await this.#source.close();
  }
}

/** Reads an uncompressed file from `position`. All reads use the same buffer. */
export class PlainReader implements ContentReader {
  readonly #path: string;
  readonly #handle: FileHandle;
  readonly #buffer: Buffer;
  #position: number;

  constructor(path: string, handle: FileHandle, bufferBytes: number, position = 0) {
    this.#path = path;
    this.#handle = handle;
    this.#buffer = Buffer.allocUnsafe(bufferBytes);
    this.#position = position;
  }

  get consumed(): number {
    return this.#position;
  }

  async read(): Promise<Buffer | null> {
    try {
      const { bytesRead } = await this.#handle.read(this.#buffer, 0, this.#buffer.length, this.#position);
      this.#position += bytesRead;
      return bytesRead === 0 ? null : this.#buffer.subarray(0, bytesRead);
    } catch (error) {
      throw new CollectorError('unreadable_file', `cannot read ${this.#path}: ${textOfError(error)}`, { cause: error });
    }
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}

/**
 * Opens a file and decompresses it if necessary.
 * @param from number of bytes of the content to skip
 */
export async function openContent(path: string, bufferBytes: number, from = 0): Promise<ContentReader> {
  const handle = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(4), 0, 4, 0);
    const compression = compressionOf(buffer.subarray(0, bytesRead));
    if (compression === null) {
      return new PlainReader(path, handle, bufferBytes, from);
    }
    return new UnpackingReader(path, new PlainReader(path, handle, PACKED_INPUT), compression, from);
  } catch (error) {
    await handle.close();
    throw error;
  }
}

/**
 * Returns the first bytes of the decompressed content, or fewer if the file is damaged.
 * @throws CollectorError, or Error of the file system if the file cannot be read
 */
export async function contentHead(path: string, length: number): Promise<Buffer> {
  const reader = await openContent(path, length);
  const parts: Buffer[] = [];
  let read = 0;
  try {
    for await (const chunk of chunksOf(reader)) {
      parts.push(chunk);
      read += chunk.length;
      if (read >= length) {
        break;
      }
    }
  } catch (error) {
    // The error is reported when the file is read.
    if (!(codeOf(error) ?? '').startsWith('torn_')) {
      throw error;
    }
  } finally {
    await reader.close();
  }
  return Buffer.concat(parts).subarray(0, length);
}

/** Returns fewer bytes only at the end of the file. */
export async function readAt(handle: FileHandle, position: number, length: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(length);
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await handle.read(buffer, filled, length - filled, position + filled);
    if (bytesRead === 0) {
      break;
    }
    filled += bytesRead;
  }
  return buffer.subarray(0, filled);
}
