import { hash } from 'node:crypto';

/** Maximum number of lines and windows to remember. A sender only repeats unacknowledged windows. */
const MAX_LINES = 4096;
const MAX_WINDOWS = 32;
/** Length of a hash. The probability of a collision among a few thousand lines is about 1 to 10^11. */
const MARK_BYTES = 6;

/**
 * Remembers the latest lines of a file, so that repeated lines are not decoded again. Their records are already stored, and the decoder's
 * state has advanced. The content can be saved in a checkpoint.
 */
export class SentLines {
  readonly #marks = new Set<number>();
  #order: number[] = [];
  #first = 0;
  /** Number of lines per window, oldest first. */
  readonly #windows: number[] = [];
  #window: object | null = null;

  constructor(snapshot = '') {
    const bytes = Buffer.from(snapshot, 'base64');
    for (let at = 0; at + MARK_BYTES <= bytes.length && at < MAX_LINES * MARK_BYTES; at += MARK_BYTES) {
      this.#push(bytes.readUIntBE(at, MARK_BYTES));
    }
    if (this.#order.length > 0) {
      this.#windows.push(this.#order.length);
    }
  }

  /** @param window the window of the line */
  add(mark: number, window: object): void {
    if (window !== this.#window || this.#windows.length === 0) {
      this.#window = window;
      this.#windows.push(0);
      if (this.#windows.length > MAX_WINDOWS) {
        this.#drop(this.#windows.shift()!);
      }
    }
    this.#windows[this.#windows.length - 1]!++;
    this.#push(mark);
    while (this.#order.length - this.#first > MAX_LINES) {
      this.#drop(1);
      if (--this.#windows[0]! === 0) {
        this.#windows.shift();
      }
    }
  }

  has(mark: number): boolean {
    return this.#marks.has(mark);
  }

  snapshot(): string {
    const bytes = Buffer.allocUnsafe((this.#order.length - this.#first) * MARK_BYTES);
    for (let index = this.#first, at = 0; index < this.#order.length; index++, at += MARK_BYTES) {
      bytes.writeUIntBE(this.#order[index]!, at, MARK_BYTES);
    }
    return bytes.toString('base64');
  }

  #push(mark: number): void {
    this.#order.push(mark);
    this.#marks.add(mark);
  }

  #drop(count: number): void {
    for (let left = count; left > 0; left--) {
      this.#marks.delete(this.#order[this.#first++]!);
    }
    if (this.#first > MAX_LINES) {
      this.#order = this.#order.slice(this.#first);
      this.#first = 0;
    }
  }
}

/** Returns the hash of a line, which covers its file, offset and text. */
export function markOf(file: string, offset: number, text: string): number {
  return Number.parseInt(hash('sha256', `${file}\0${offset}\0${text}`).slice(0, MARK_BYTES * 2), 16);
}
