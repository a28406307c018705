import { LineBuffer, NEWLINE } from './lineSplitter.ts';

/** Receives lines as text. Offsets are the same as for `LineHandler`: bytes in the original file. */
export interface TextLineHandler {
  text(line: string, offset: number): void;
  /** A line above the length limit, with its start in UTF-8 and its total length in bytes. */
  tooLong(head: Buffer, length: number, offset: number): void;
}

/** A `LineSplitter` for UTF-16. Offsets refer to the original file. Split characters are kept until the next chunk. */
export class Utf16LineSplitter extends LineBuffer<TextLineHandler> {
  readonly #isBigEndian: boolean;
  /** The first byte of an incomplete code unit. */
  #half: Buffer = Buffer.alloc(0);

  constructor(limit: number, handler: TextLineHandler, isBigEndian: boolean, offset = 0, lines = 0) {
    super(limit, handler, offset, lines);
    this.#isBigEndian = isBigEndian;
  }

  override get readOffset(): number {
    return super.readOffset + this.#half.length;
  }

  push(chunk: Buffer, length = chunk.length): void {
    const units = this.#units(chunk.subarray(0, length));
    let position = 0;
    for (let at = units.indexOf(NEWLINE); at >= 0; at = units.indexOf(NEWLINE, at + 1)) {
      // Skip a line-feed byte that is only one half of another UTF-16 character.
      if (at % 2 !== 0 || units[at + 1] !== 0) {
        continue;
      }
      this.endLine(units, position, at, 2);
      position = at + 2;
    }
    if (position < units.length) {
      this.keep(units, position, units.length);
    }
  }

  /** Also drops an incomplete code unit. */
  override finish(): void {
    super.finish();
    this.lineStart += this.#half.length;
    this.#half = Buffer.alloc(0);
  }

  /** Returns complete code units in little-endian order, and keeps an incomplete one. */
  #units(chunk: Buffer): Buffer {
    const isWhole = this.#half.length === 0 && !this.#isBigEndian;
    const bytes = isWhole ? chunk : Buffer.concat([this.#half, chunk]);
    const whole = bytes.length - (bytes.length % 2);
    this.#half = Buffer.from(bytes.subarray(whole));
    const units = bytes.subarray(0, whole);
    return this.#isBigEndian ? units.swap16() : units;
  }

  protected line(bytes: Buffer, start: number, end: number, offset: number): void {
    const line = bytes.toString('utf16le', start, end);
    this.handler.text(line.endsWith('\r') ? line.slice(0, -1) : line, offset);
  }

  protected tooLong(head: Buffer, length: number, offset: number): void {
    this.handler.tooLong(Buffer.from(head.toString('utf16le')), length, offset);
  }
}
