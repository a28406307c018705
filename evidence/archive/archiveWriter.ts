import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';

export type Content = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

export interface WrittenFile {
  readonly bytes: number;
  readonly sha256: string;
}

/** Writes a ZIP file one entry after the other, so that only the current one is in memory. */
export class ArchiveWriter {
  readonly #zip = new ZipFile();
  readonly #written: Promise<void>;
  readonly #time: Date;
  #failure: unknown = null;

  /** @param time of all entries */
  constructor(output: NodeJS.WritableStream, time: Date) {
    this.#time = time;
    this.#written = pipeline(this.#zip.outputStream, output);
    this.#written.catch((error: unknown) => {
      this.#failure = error;
    });
  }

  /** Resolves when the entry has been written. Rejects if its content or the output fails. */
  async add(path: string, content: Content): Promise<WrittenFile> {
    const digest = createHash('sha256');
    let bytes = 0;
    const done = Promise.withResolvers<void>();
    async function* counted(): AsyncGenerator<Uint8Array, void> {
      for await (const piece of content) {
        const part = typeof piece === 'string' ? Buffer.from(piece) : piece;
        digest.update(part);
        bytes += part.length;
        yield part;
      }
    }
    this.#zip.addReadStreamLazy(path, { mtime: this.#time, mode: 0o100644 }, (open) => {
      const stream = Readable.from(counted(), { objectMode: false });
      stream.once('end', () => done.resolve());
      stream.once('error', (error) => {
        // Destroy the output here, because yazl does not forward errors of its sources.
        (this.#zip.outputStream as Readable).destroy(error);
        done.reject(error);
      });
      open(null, stream);
    });
    await Promise.race([done.promise, this.#broken()]);
    return { bytes, sha256: digest.digest('hex') };
  }

  async end(): Promise<void> {
    this.#zip.end();
    await this.#written;
  }

  /** Ends the output with an error, because the file is incomplete. */
  async abort(reason: unknown): Promise<void> {
    (this.#zip.outputStream as Readable).destroy(reason instanceof Error ? reason : new Error(String(reason)));
    await this.#written.catch(() => {});
  }

  /** Rejects if the output fails, and never resolves. */
  async #broken(): Promise<never> {
    await this.#written;
    throw this.#failure ?? new Error('the output was closed');
  }
}
