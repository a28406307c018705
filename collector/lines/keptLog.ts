import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { type Chunk, type LineWriter, MAX_SPAN_MS } from '#store/lines/chunk.ts';
import { withoutColour } from '../decoders/fabricLog/consoleLine.ts';
import { opensKey, type Secrets, withoutKeyPart } from './secrets.ts';

/** Lengths are in characters. */
const MAX_LINE = 16_384;
const MAX_CHUNK = 120_000;
/** Limits the lines that are held until a log's first timestamp, because they are part of the checkpoint. */
const MAX_UNTIMED = 4096;
/** Enough for RSA with 8,192 bits. */
const MAX_KEY_LINES = 110;

const State = z.object({
  name: z.string(),
  time: z.number().nullable(),
  ordinal: z.number(),
  keyLines: z.number(),
  untimed: z.array(z.string()),
});

export interface ChunkSink {
  readonly secrets: Secrets;
  /** Accepts a chunk that is still growing, and calls `seal` before writing the chunk. */
  add(chunk: Chunk, seal: () => void): void;
  /** Called after a chunk has become full. */
  filled(): void;
}

const newPass = () => randomInt(2 ** 47);

/** Collects the raw log of one writer into chunks. */
export class KeptLog {
  readonly #sink: ChunkSink;
  readonly #state: z.infer<typeof State>;
  readonly #writer: LineWriter;
  #pass = newPass();
  /** By name, because the records of several nodes may alternate in one file. */
  readonly #open = new Map<string, { readonly chunk: Chunk; length: number }>();

  constructor(sink: ChunkSink, writer: LineWriter, snapshot: unknown) {
    this.#sink = sink;
    this.#state = State.safeParse(snapshot).data ?? {
      name: writer.name,
      time: null,
      ordinal: 0,
      keyLines: 0,
      untimed: [],
    };
    this.#writer = writer;
  }

  /** @param time milliseconds since 1970; null to use the time of the previous line */
  line(text: string, time: number | null): void {
    if (text.includes('\n')) {
      text.split('\n').forEach((part) => this.line(part, time));
      return;
    }
    const { untimed } = this.#state;
    const clean = this.#cleaned(text);
    const at = time === null || Number.isNaN(time) ? this.#state.time : time;
    if (at === null) {
      if (untimed.join('\n').length + clean.length < MAX_UNTIMED) {
        untimed.push(clean);
      }
      return;
    }
    while (untimed.length > 0) {
      this.#add(untimed.shift()!, at);
    }
    this.#add(clean, at);
  }

  /** Sets the name for later lines. A node logs its name only after its first lines, and a file may continue with another node's log. */
  rename(name: string | undefined): void {
    if (name !== undefined && name !== this.#writer.name) {
      this.#state.name = name;
    }
  }

  /** Must be called before lines that may already have been read. */
  newFile(): void {
    this.#pass = newPass();
    this.#open.clear();
  }

  /** Returns the state to save in the log's checkpoint. */
  snapshot(): unknown {
    return { ...this.#state, untimed: [...this.#state.untimed] };
  }

  #cleaned(whole: string): string {
    const state = this.#state;
    const { secrets } = this.#sink;
    // Scan twice the length that is kept, so that a secret that crosses the limit is still recognised.
    let text = whole.slice(0, 2 * MAX_LINE);
    if (state.keyLines > 0) {
      state.keyLines = text.includes('-----END') ? 0 : state.keyLines - 1;
      text = withoutKeyPart(withoutColour(text));
    }
    if (secrets.mayBeIn(text)) {
      state.keyLines = opensKey(text) ? MAX_KEY_LINES : state.keyLines;
      text = secrets.removeFrom(withoutColour(text));
    }
    return whole.length > MAX_LINE ? `${text.slice(0, MAX_LINE)} (cut from ${whole.length} characters)` : text;
  }

  #add(text: string, time: number): void {
    const state = this.#state;
    state.ordinal = time === state.time ? state.ordinal + 1 : 0;
    state.time = time;
    const { name } = state;
    let open = this.#open.get(name);
    if (open === undefined || time - open.chunk.first > MAX_SPAN_MS || open.chunk.last - time > MAX_SPAN_MS) {
      const writer = { ...this.#writer, name };
      open = {
        length: 0,
        chunk: { writer, pass: this.#pass, first: time, last: time, times: [], ordinals: [], texts: [] },
      };
      this.#sink.add(open.chunk, () => void this.#open.delete(name));
      this.#open.set(name, open);
    }
    const { chunk } = open;
    chunk.first = Math.min(chunk.first, time);
    chunk.last = Math.max(chunk.last, time);
    chunk.times.push(time);
    chunk.ordinals.push(state.ordinal);
    chunk.texts.push(text);
    open.length += text.length + 1;
    if (open.length >= MAX_CHUNK) {
      this.#open.delete(name);
      this.#sink.filled();
    }
  }
}
