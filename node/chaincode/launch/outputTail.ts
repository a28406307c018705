import type { Readable } from 'node:stream';

const TAIL_LINES = 20;
const MAX_LINE = 2000;

/** Splits the output of a program into lines, and keeps the last ones. */
export class OutputTail {
  readonly #lines: string[] = [];
  readonly #onLine: (line: string) => void;

  constructor(onLine: (line: string) => void = () => {}) {
    this.#onLine = onLine;
  }

  get text(): string {
    return this.#lines.join('\n');
  }

  follow(stream: Readable): void {
    let rest = '';
    stream.setEncoding('utf8');
    stream.on('error', () => {});
    stream.on('data', (text: string) => {
      const lines = (rest + text).split(/\r?\n/);
      // Truncate an unterminated line to limit its memory use.
      rest = (lines.pop() as string).slice(0, MAX_LINE);
      for (const line of lines) {
        this.#take(line.slice(0, MAX_LINE));
      }
    });
    stream.on('end', () => {
      if (rest !== '') {
        this.#take(rest);
      }
    });
  }

  #take(line: string): void {
    this.#lines.push(line);
    if (this.#lines.length > TAIL_LINES) {
      this.#lines.shift();
    }
    this.#onLine(line);
  }
}
