import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import { type Arrival, LineOrder, type OrderOptions } from './lineOrder.ts';
import { LONG_LINE_HEAD } from '../sources/lineSplitter.ts';
import { markOf, SentLines } from './sentLines.ts';

const StreamOrigin = z.object({ host: z.string(), path: z.string(), name: z.string(), node: z.string().optional() });
export type StreamOrigin = z.infer<typeof StreamOrigin>;

/** The checkpoint of a shipped file, stored as JSON together with the records that it covers. */
export const StreamCheckpoint = z.object({
  v: z.literal(1),
  name: z.string(),
  /** The last file at this path, and the expected offset of its next line. */
  file: z.string(),
  next: z.int().min(0).nullable(),
  lines: z.int().min(0),
  /** Hashes of the latest lines in Base64. */
  sent: z.string(),
  /** `agent.id` of the last sender, and hashes of the first lines of the latest files. They identify a sender that was renamed. */
  agent: z.string().optional(),
  heads: z.array(z.number()).optional(),
  /** Present while the decoder holds lines back, so that the stream can be opened without waiting for a further line. */
  holding: StreamOrigin.optional(),
  decoder: z.unknown(),
});
export type StreamCheckpoint = z.infer<typeof StreamCheckpoint>;
export type StreamPosition = Omit<StreamCheckpoint, 'decoder'>;

/** Number of files whose first line is remembered: the current file and the rotated files. */
const MAX_HEADS = 16;

/** Returns null for an invalid checkpoint. Repeated lines are then decoded again, which adds no records. */
export function parseStreamCheckpoint(text: string): StreamCheckpoint | null {
  return StreamCheckpoint.safeParse(tryParseJson(text)).data ?? null;
}

export interface BeatsStreamOptions extends OrderOptions {
  readonly name: string;
  readonly maxLineBytes: number;
  readonly checkpoint: StreamCheckpoint | null;
  /** Called for each repeated line. */
  readonly onRepeated: () => void;
}

/** Passes the lines of one shipped file to its decoder, in order and without duplicates, as if the file were local. */
export class BeatsStream {
  readonly name: string;
  readonly #options: BeatsStreamOptions;
  readonly #sent: SentLines;
  readonly #order: LineOrder;
  #intake!: StreamIntake;
  #file: string;
  #agent: string;
  #heads: number[];
  #lines: number;
  #end: number | null;

  constructor(options: BeatsStreamOptions) {
    const { checkpoint } = options;
    this.#options = options;
    this.name = options.name;
    this.#sent = new SentLines(checkpoint?.sent);
    this.#file = checkpoint?.file ?? '';
    this.#agent = checkpoint?.agent ?? '';
    this.#heads = checkpoint?.heads ?? [];
    this.#lines = checkpoint?.lines ?? 0;
    this.#end = checkpoint?.next ?? null;
    this.#order = new LineOrder(options, (arrival) => this.#pass(arrival), this.#end);
  }

  /** Sets the destination of the lines. Must be called once before the first line. */
  connect(intake: StreamIntake): void {
    this.#intake = intake;
  }

  get lines(): number {
    return this.#lines;
  }

  /** Whether lines are waiting for earlier ones. */
  get holds(): boolean {
    return this.#order.holds;
  }

  /** Returns the stream's part of its checkpoint. */
  position(): StreamPosition {
    return {
      v: 1,
      name: this.name,
      file: this.#file,
      next: this.#end,
      lines: this.#lines,
      sent: this.#sent.snapshot(),
      agent: this.#agent,
      heads: this.#heads,
    };
  }

  /** @param others whether earlier lines may still arrive on other connections */
  take(arrival: Arrival, others: boolean): void {
    arrival.window.hold();
    this.#order.take(arrival, others);
  }

  /** Whether the line follows a gap that another window may still fill. */
  awaitsWindow(arrival: Arrival): boolean {
    return this.#order.awaitsWindow(arrival);
  }

  /** Drops the lines that wait for earlier ones. */
  discardHeld(): void {
    this.#order.discardHeld();
  }

  /** Updates the metrics. */
  count(): void {
    this.#intake.endChunk();
  }

  /** Returns false for a repeated line. */
  #pass({ line, window }: Arrival): boolean {
    const { file, offset, size, text } = line;
    let isNew = true;
    if (offset === undefined) {
      this.#add(text, undefined, () => undefined);
    } else {
      const mark = markOf(file, offset, text);
      const isBack = this.#end !== null && offset < this.#end;
      if (isBack && this.#sent.has(mark)) {
        isNew = false;
        this.#options.onRepeated();
      } else {
        // These are lines of another file, a rewritten file, or old lines. They may be older than the previous lines. Filebeat names a file
        // by its inode until it is long enough for a fingerprint, so a new file name alone does not mean a new file.
        if (isBack || (file !== this.#file && offset !== this.#end) || (this.#end === null && offset === 0)) {
          this.#intake.newFile();
        }
        this.#add(text, offset, () => {
          this.#file = file;
          this.#end = offset + (size ?? 1);
          this.#sent.add(mark, window);
          this.#agent = line.agent;
          if (offset === 0 && !this.#heads.includes(mark)) {
            this.#heads = [...this.#heads, mark].slice(-MAX_HEADS);
          }
        });
      }
    }
    window.release();
    return isNew;
  }

  /**
   * @param passed updates the position. If the sender has joined several lines, it is called before the last one, because a batch can
   *   end after any line, and the checkpoint must not cover an incomplete event.
   */
  #add(text: string, offset: number | undefined, passed: () => void): void {
    if (text.length > this.#options.maxLineBytes) {
      this.#lines++;
      passed();
      this.#intake.tooLong(Buffer.from(text.slice(0, LONG_LINE_HEAD)), Buffer.byteLength(text), offset ?? 0);
      return;
    }
    const parts = text.includes('\n') ? text.split('\n') : [text];
    for (const [index, part] of parts.entries()) {
      this.#lines++;
      if (index === parts.length - 1) {
        passed();
      }
      this.#intake.text(part.endsWith('\r') ? part.slice(0, -1) : part, offset);
    }
  }
}
