import { hex } from '#base/bytes.ts';
import { type BlockHeader, type Dialect, headerHashIn } from '#fabric/protos/blockDialect.ts';
import { EvidenceError } from '../evidenceError.ts';
import { HEADERS_TITLE, LIMITS } from '../format.ts';
import type { Report } from './report.ts';

interface Link {
  readonly hash: string;
  readonly previous: string;
}

/** The headers of a channel. Each contains the hash of the one before. */
export class HeaderChain {
  /** Set it before the first header is added. */
  dialect: Dialect = 'fabric';
  readonly #channel: string;
  readonly #report: Report;
  readonly #links = new Map<number, Link>();
  /** The first block of the unbroken chain that each block ends. */
  #starts: ReadonlyMap<number, number> | null = null;
  #last = -1;
  #lines = 0;

  constructor(channel: string, report: Report) {
    this.#channel = channel;
    this.#report = report;
  }

  add(header: BlockHeader): void {
    const { number, previousHash } = header;
    const link = { hash: hex(headerHashIn(this.dialect, header)), previous: hex(previousHash) };
    const known = this.#links.get(number);
    if (known !== undefined && known.hash !== link.hash) {
      this.#report.fail(
        'two_headers',
        `The file contains two different headers of block ${number} of ${this.#channel}.`,
      );
    }
    this.#links.set(number, link);
    this.#starts = null;
    this.#last = Math.max(this.#last, number);
    // Count the lines too, because repeated lines take no memory but still cost time.
    if (Math.max(this.#links.size, this.#lines) > LIMITS.headers) {
      throw new EvidenceError('too_large', `The file has more than ${LIMITS.headers} headers of ${this.#channel}.`);
    }
  }

  /** The highest number; -1 without headers. */
  get last(): number {
    return this.#last;
  }

  /** Adds the lines of a part of the kind `headers`. */
  async addLines(lines: AsyncIterable<string>): Promise<void> {
    let isFirst = true;
    for await (const line of lines) {
      const isTitle = isFirst && line === HEADERS_TITLE;
      isFirst = false;
      if (isTitle) {
        continue;
      }
      const match = /^(\d{1,15}),((?:[\da-f]{64})?),([\da-f]{64})$/.exec(line);
      if (match === null) {
        this.#report.fail(
          'bad_header',
          `The list of headers of ${this.#channel} contains a line that is not a header.`,
        );
        return;
      }
      const [, number, previous = '', data = ''] = match;
      this.#lines++;
      this.add({
        number: Number(number),
        previousHash: Buffer.from(previous, 'hex'),
        dataHash: Buffer.from(data, 'hex'),
      });
    }
  }

  hashOf(number: number): string | null {
    return this.#links.get(number)?.hash ?? null;
  }

  /** Whether the hash of the later block covers the earlier one, through all blocks between them. */
  links(earlier: number, later: number): boolean {
    const start = this.startOf(later);
    return start !== null && start <= earlier && earlier <= later;
  }

  /** The first block of the unbroken chain that ends with this one; null if the file has no header of it. */
  startOf(number: number): number | null {
    return this.#ends().get(number) ?? null;
  }

  /** Reports headers that do not contain the hash of the one before. */
  check(): void {
    this.#ends();
  }

  #ends(): ReadonlyMap<number, number> {
    if (this.#starts !== null) {
      return this.#starts;
    }
    const starts = new Map<number, number>();
    for (const number of [...this.#links.keys()].toSorted((one, other) => one - other)) {
      const before = this.#links.get(number - 1);
      const follows = before !== undefined && before.hash === this.#links.get(number)?.previous;
      if (before !== undefined && !follows) {
        this.#report.fail(
          'broken_chain',
          `Block ${number} of ${this.#channel} does not contain the hash of block ${number - 1}.`,
        );
      }
      starts.set(number, follows ? (starts.get(number - 1) as number) : number);
    }
    this.#starts = starts;
    return starts;
  }
}
