import { existsSync } from 'node:fs';
import type { Logger } from 'pino';
import { appendChunks } from '#store/lines/appendChunks.ts';
import type { Chunk, LineWriter } from '#store/lines/chunk.ts';
import { openLinesFile } from '#store/lines/linesFile.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import { type ChunkSink, KeptLog } from './keptLog.ts';
import { Secrets } from './secrets.ts';

export interface LinesOptions {
  readonly path: string;
  readonly maxBytes: number;
}

const RETRY_MS = 5000;
const FULL_CHUNKS_PER_WRITE = 4;
/** Chunks that wait while the file cannot be written. Further chunks are dropped. */
const MAX_WAITING = 256;

/**
 * Keeps the lines of all logs. The pipeline flushes it before it stores checkpoints, so a restart loses no line, and the file ignores
 * repeated lines. It never throws, because tracing must not depend on it.
 */
export class LineKeeper implements ChunkSink {
  /** Add the secrets of a container before its lines. */
  readonly secrets = new Secrets();
  readonly #options: LinesOptions;
  readonly #logger: Logger;
  readonly #clock: () => number;
  #db: Database | null = null;
  #waiting: { readonly chunk: Chunk; readonly seal: () => void }[] = [];
  #full = 0;
  #failure: { at: number; dropped: number } | null = null;
  #isClosed = false;

  constructor(options: LinesOptions, { logger, clock }: { readonly logger: Logger; readonly clock: () => number }) {
    this.#options = options;
    this.#logger = logger;
    this.#clock = clock;
  }

  /** Opens a raw log, for a stream of the pipeline or for a log that is not decoded (chaincode, CouchDB, CAs). */
  open(writer: LineWriter, snapshot?: unknown): KeptLog {
    return new KeptLog(this, writer, snapshot);
  }

  add(chunk: Chunk, seal: () => void): void {
    if (this.#waiting.length >= MAX_WAITING) {
      this.flush();
    }
    if (this.#failure !== null && this.#waiting.length >= MAX_WAITING) {
      const oldest = this.#waiting.shift()!;
      oldest.seal();
      this.#failure.dropped += oldest.chunk.texts.length;
    }
    this.#waiting.push({ chunk, seal });
  }

  filled(): void {
    if (++this.#full >= FULL_CHUNKS_PER_WRITE) {
      this.flush();
    }
  }

  flush(): void {
    if (this.#failure === null || Math.abs(this.#clock() - this.#failure.at) >= RETRY_MS) {
      this.#write();
    }
  }

  close(): void {
    this.#write();
    this.#isClosed = true;
    this.#disconnect();
  }

  #write(): void {
    if (this.#waiting.length === 0 || this.#isClosed) {
      return;
    }
    const { path, maxBytes } = this.#options;
    try {
      if (!existsSync(path)) {
        this.#disconnect();
      }
      this.#db ??= openLinesFile(path);
      appendChunks(
        this.#db,
        this.#waiting.map(({ chunk }) => chunk),
        maxBytes,
      );
    } catch (error) {
      if (this.#failure === null) {
        this.#logger.warn(
          { err: error, path },
          'failed to store log lines, retrying. Tracing continues. Delete the file if it is damaged, or set --raw-logs off',
        );
      }
      this.#failure = { at: this.#clock(), dropped: this.#failure?.dropped ?? 0 };
      this.#disconnect();
      return;
    }
    this.#waiting.forEach(({ seal }) => seal());
    this.#waiting = [];
    this.#full = 0;
    if (this.#failure !== null) {
      this.#logger.info({ dropped: this.#failure.dropped }, 'log line writes recovered');
      this.#failure = null;
    }
  }

  #disconnect(): void {
    this.#db?.close();
    this.#db = null;
  }
}
