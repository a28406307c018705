import type { LogLine } from '../containers/platform.ts';

const HEADER_BYTES = 8;
/** The stream in which the engine reports its own errors. */
const ENGINE_ERRORS = 3;
/** Docker splits lines into parts of this size. */
const PART_BYTES = 16_384;
/** The rest of a longer line is dropped, so that output without line breaks cannot fill the memory. */
const MAX_LINE_BYTES = 64 << 20;
const [NEWLINE, RETURN, SPACE] = [0x0a, 0x0d, 0x20];

interface OpenLine {
  readonly parts: Buffer[];
  bytes: number;
}

/** Turns the answer of `GET /containers/ID/logs?timestamps=true` into whole lines. */
export class LogDecoder {
  readonly #isTerminal: boolean;
  /** The incomplete line of each stream. Only a line's first part keeps its timestamp. */
  readonly #open = new Map<number, OpenLine>();
  #rest: Buffer = Buffer.alloc(0);
  #stamp = '';
  #time = '';

  /** @param isTerminal whether the container has a TTY, whose output has no frames */
  constructor(isTerminal: boolean) {
    this.#isTerminal = isTerminal;
  }

  push(chunk: Buffer): LogLine[] {
    const lines: LogLine[] = [];
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    let at = 0;
    while (this.#isTerminal && at < bytes.length) {
      const end = bytes.indexOf(NEWLINE, at) + 1 || bytes.length;
      this.#add(lines, 0, bytes, at, end);
      at = end;
    }
    while (at + HEADER_BYTES <= bytes.length) {
      const [stream, start] = [bytes[at]!, at + HEADER_BYTES];
      const end = start + bytes.readUInt32BE(at + 4);
      if (stream > ENGINE_ERRORS || end - start > MAX_LINE_BYTES) {
        throw new Error('the log has an invalid frame');
      }
      if (end > bytes.length || (stream === ENGINE_ERRORS && lines.length > 0)) {
        break;
      }
      if (stream === ENGINE_ERRORS) {
        throw new Error(bytes.toString('utf8', start, end));
      }
      this.#add(lines, stream, bytes, this.#open.has(stream) ? bytes.indexOf(SPACE, start) + 1 : start, end);
      at = end;
    }
    this.#rest = bytes.subarray(at);
    return lines;
  }

  /** The last output of a process, if it lacks a line break. @throws the engine's error that followed the last lines */
  end(): LogLine[] {
    return [...this.push(Buffer.alloc(0)), ...Array.from(this.#open.values(), (open) => this.#joined(open))];
  }

  #add(lines: LogLine[], stream: number, bytes: Buffer, start: number, end: number): void {
    const isLast = bytes[end - 1] === NEWLINE;
    if (isLast && !this.#open.has(stream)) {
      lines.push(this.#line(bytes, start, end));
      return;
    }
    const open = this.#open.get(stream) ?? { parts: [], bytes: 0 };
    if (open.bytes < MAX_LINE_BYTES) {
      open.parts.push(Buffer.from(bytes.subarray(start, end)));
      open.bytes += end - start;
    }
    if (isLast) {
      this.#open.delete(stream);
      lines.push(this.#joined(open));
    } else {
      this.#open.set(stream, open);
    }
  }

  #joined({ parts, bytes }: OpenLine): LogLine {
    return this.#line(Buffer.concat(parts), 0, bytes);
  }

  #line(bytes: Buffer, start: number, limit: number): LogLine {
    let end = bytes[limit - 1] === NEWLINE ? limit - 1 : limit;
    end -= bytes[end - 1] === RETURN ? 1 : 0;
    const space = bytes.indexOf(SPACE, start);
    const stamp = bytes.toString('latin1', start, space);
    if (stamp !== this.#stamp) {
      [this.#stamp, this.#time] = [stamp, normalTime(stamp)];
    }
    // Without frames, the timestamp is repeated inside a long line, even inside a character.
    const text =
      this.#isTerminal && end - space > PART_BYTES
        ? Buffer.from(bytes.toString('latin1', space + 1, end).replaceAll(`${stamp} `, ''), 'latin1').toString()
        : bytes.toString('utf8', space + 1, end);
    return { time: this.#time, text };
  }
}

/** Podman writes local time, with fewer decimals or none. */
function normalTime(stamp: string): string {
  if (stamp.length === 30 && stamp.endsWith('Z')) {
    return stamp;
  }
  const decimals = /\.(\d{1,9})/.exec(stamp)?.[1] ?? '';
  return `${new Date(stamp).toISOString().slice(0, 19)}.${decimals.padEnd(9, '0')}Z`;
}
