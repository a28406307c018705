import { isAscii } from 'node:buffer';
import { textOfError } from '#base/errorText.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Decoded, LineOrigin, StreamDecoder } from '../decoders/decoder.ts';
import { firstLines } from '../decoders/firstLines.ts';
import type { CollectorMetrics } from '../metrics.ts';
import type { LineHandler } from '../sources/lineSplitter.ts';
import type { Batcher, CheckpointSource } from './batcher.ts';
import type { DeadLetters } from './deadLetters.ts';
import { contentId, RecordIds } from './recordId.ts';

export interface IntakeOptions {
  /** Key of the stream's checkpoint; null if the stream cannot be resumed. */
  readonly key: string | null;
  /** Default for `service.node.name` in record IDs. */
  readonly name: string;
  /** The current file, for dead letters. */
  readonly file: () => string;
  /** Returns the source's part of the checkpoint as plain data. Called between two lines. */
  readonly position: () => object;
  readonly lineNumber: () => number;
}

export interface IntakeModules {
  readonly decoder: StreamDecoder;
  readonly batcher: Batcher;
  readonly deadLetters: DeadLetters;
  readonly metrics: CollectorMetrics;
  /** Runs `work` soon, once the lines that the followed files have now are read. */
  readonly afterReading: (work: () => void) => void;
}

/** How long held lines wait for the node's next entry. The end of a refused call is logged within milliseconds. */
const HOLD_MS = 1000;

/**
 * The entry of a stream into the pipeline: line → text → decoder → records with IDs → batch. Lines are processed synchronously. A source
 * only waits between chunks (`room`).
 */
export class StreamIntake implements LineHandler, CheckpointSource {
  readonly #options: IntakeOptions;
  readonly #modules: IntakeModules;
  readonly #ids = new RecordIds();
  #ascii = false;
  /** The bytes of the current line, for decoders that need them. */
  #raw: readonly [bytes: Buffer, start: number, end: number] | undefined;
  readonly #origin: LineOrigin = {
    raw: () => (this.#raw === undefined ? '' : this.#raw[0].toString('latin1', this.#raw[1], this.#raw[2])),
  };
  #lines = 0;
  #bytes = 0;
  #hasRecords = false;
  #holdTimer: NodeJS.Timeout | undefined;

  constructor(options: IntakeOptions, modules: IntakeModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Whether the stream has produced records since it was opened. */
  get hasRecords(): boolean {
    return this.#hasRecords;
  }

  get isHolding(): boolean {
    return this.#modules.decoder.isHolding?.() === true;
  }

  /** Must be called before `chunk[0, length)` is split. Checking the whole chunk for ASCII is faster than checking each line. */
  beginChunk(chunk: Buffer, length: number): void {
    this.#ascii = isAscii(length === chunk.length ? chunk : chunk.subarray(0, length));
    this.#bytes += length;
  }

  endChunk(): void {
    this.#ascii = false;
    this.#modules.metrics.lines.inc(this.#lines);
    this.#modules.metrics.bytes.inc(this.#bytes);
    this.#lines = 0;
    this.#bytes = 0;
    this.releaseLater();
  }

  line(bytes: Buffer, start: number, end: number, offset: number): void {
    this.#lines++;
    if (end > start) {
      const text = bytes.toString(this.#ascii ? 'latin1' : 'utf8', start, end);
      if (!this.#ascii) {
        this.#raw = [bytes, start, end];
      }
      const decoded = this.#decode(text, this.#ascii ? undefined : this.#origin);
      if (decoded.records.length > 0) {
        this.#add(decoded, bytes, start, end);
      }
      if (decoded.dead !== undefined) {
        this.#bury(decoded.dead.code, decoded.dead.reason, text, offset);
      }
    }
    this.#modules.batcher.lineDone(this);
  }

  /** Adds a line as text, without its line end. Its records have the same IDs as if it were read from the file. */
  text(line: string, offset: number | undefined): void {
    this.#lines++;
    this.#bytes += line.length;
    if (line !== '') {
      const decoded = this.#decode(line);
      if (decoded.records.length > 0) {
        const bytes = Buffer.from(line);
        this.#add(decoded, bytes, 0, bytes.length);
      }
      if (decoded.dead !== undefined) {
        this.#bury(decoded.dead.code, decoded.dead.reason, line, offset);
      }
    }
    this.#modules.batcher.lineDone(this);
  }

  tooLong(head: Buffer, length: number, offset: number): void {
    this.#lines++;
    this.#bury('too_long', `line of ${length} bytes`, head.toString('utf8'), offset, length);
    this.#modules.batcher.lineDone(this);
  }

  /** Must be called at the end of a stream. Completes an entry that was waiting for continuation lines. */
  flush(): void {
    this.releaseAll();
    const decoded: Decoded = this.#modules.decoder.flush();
    for (const record of decoded.records) {
      const name = record['service.node.name'] ?? this.#options.name;
      this.#modules.batcher.add({ id: this.#earlierId(name, record), record });
    }
    if (decoded.dead !== undefined) {
      this.#bury(decoded.dead.code, decoded.dead.reason, '', undefined);
    }
    this.#modules.batcher.lineDone(this);
  }

  /** Must be called before lines of another file, or of a file that is read again, because they may be older. */
  newFile(): void {
    this.releaseAll();
    this.#modules.decoder.newFile?.();
  }

  /** Must be called if the position changed without a line, as when a new file is opened or a file's end is reached. */
  moved(): void {
    this.#modules.batcher.lineDone(this);
  }

  /** Reports a file that cannot be read, or not completely. */
  rejectFile(code: string, reason: string, offset?: number): void {
    this.#bury(code, reason, '', offset);
  }

  room(): Promise<void> | undefined {
    return this.#modules.batcher.room() ?? this.#modules.deadLetters.room();
  }

  checkpoint(): readonly [string, string] | null {
    if (this.#options.key === null) {
      return null;
    }
    return [
      this.#options.key,
      JSON.stringify({ ...this.#options.position(), decoder: this.#modules.decoder.snapshot() }),
    ];
  }

  /** Decodes the lines that the decoder holds back, and returns whether there were any. Must be called before the stream is closed. */
  releaseAll(): boolean {
    const wasHolding = this.isHolding;
    while (this.isHolding) {
      this.#release();
    }
    return wasHolding;
  }

  /** Decodes held lines after a short wait. Must be called after a resumption, because no further line may come. */
  releaseLater(): void {
    if (this.#holdTimer !== undefined || !this.isHolding) {
      return;
    }
    this.#holdTimer = setTimeout(() => {
      if (this.isHolding) {
        // The next entry may be in the file already.
        this.#modules.afterReading(() => this.#releaseDue());
      } else {
        this.#holdTimer = undefined;
      }
    }, HOLD_MS).unref();
  }

  #releaseDue(): void {
    this.#holdTimer = undefined;
    const { batcher } = this.#modules;
    // After the close, the held lines need no release, because the last checkpoint already contains them.
    if (batcher.closed) {
      return;
    }
    // Do not release while the store is busy, because the next lines have not been read yet.
    if (this.isHolding && batcher.room() === undefined) {
      this.#release();
      batcher.lineDone(this);
    }
    this.releaseLater();
  }

  #release(): void {
    const decoded = this.#modules.decoder.release!();
    if (decoded.records.length > 0) {
      // Pass an empty line, because each released part carries the line from which its record IDs are computed.
      this.#add(decoded, Buffer.alloc(0), 0, 0);
    }
    for (const { dead } of decoded.parts ?? [decoded]) {
      if (dead !== undefined) {
        this.#bury(dead.code, dead.reason, '', undefined);
      }
    }
  }

  #add(decoded: Decoded, bytes: Buffer, start: number, end: number): void {
    this.#hasRecords = true;
    if (decoded.parts !== undefined) {
      for (const part of decoded.parts) {
        this.#add(part, bytes, start, end);
      }
    } else if (decoded.line === undefined) {
      this.#addWithIds(decoded, bytes, start, end);
    } else {
      const inner = Buffer.from(decoded.line);
      this.#addWithIds(decoded, inner, 0, inner.length);
    }
  }

  #addWithIds({ records, earlier = 0 }: Decoded, bytes: Buffer, start: number, end: number): void {
    for (let index = 0; index < records.length; index++) {
      const record = records[index]!;
      const name = record['service.node.name'] ?? this.#options.name;
      // Records of an earlier entry must not depend on the line that follows it.
      const id =
        index < earlier ? this.#earlierId(name, record) : this.#ids.of(name, bytes, start, end, index - earlier);
      this.#modules.batcher.add({ id, record });
    }
  }

  #earlierId(name: string, record: TraceRecord): string {
    const first = firstLines.get(record);
    if (first === undefined) {
      // Leave out the settings, so that the record has the same ID as in stores of earlier releases.
      const ftl = { ...record.ftl, settings: undefined, settings_rules: undefined };
      return contentId(name, JSON.stringify({ ...record, ftl }));
    }
    const bytes = Buffer.from(first.line);
    return this.#ids.of(name, bytes, 0, bytes.length, first.index);
  }

  /** Decodes a line and catches errors. Decoders must not throw, but the stream continues if one does. */
  #decode(text: string, origin?: LineOrigin): Decoded {
    try {
      return this.#modules.decoder.line(text, origin);
    } catch (error) {
      return { records: [], dead: { code: 'decoder_failed', reason: textOfError(error) } };
    }
  }

  #bury(code: string, reason: string, line: string, offset: number | undefined, length?: number): void {
    const lineNumber = offset === undefined ? undefined : this.#options.lineNumber();
    const origin = { file: this.#options.file(), offset, lineNumber };
    this.#modules.deadLetters.add({ origin, code, reason, line, length });
  }
}
