import {
  joinReadMarks,
  READ_MARK_MS,
  type ReadMark,
  readMarkKey,
  writeReadMark,
} from '#trace/checkpoints/readMarks.ts';
import type { Source } from '../source.ts';
import type { CheckpointSource } from './batcher.ts';

export interface ReadMarkerOptions {
  /** Identifies this collector among others with the same store. */
  readonly id: string;
  /** The checkpoints of read positions at the start. */
  readonly marks: ReadonlyMap<string, string>;
  readonly sources: readonly Pick<Source, 'hasBacklog' | 'hasLiveBlocks'>[];
  /** Time up to which all sources have been read, in milliseconds; null if a source has not been read to its end. */
  readonly readUntil: () => number | null;
  /** Number of records so far. */
  readonly records: () => number;
  readonly clock: () => number;
  /** Writes the mark after all earlier records. */
  readonly write: (mark: CheckpointSource) => void;
  /** Called after a write that begins, renews or ends the lease, which changes summaries without a new record. */
  readonly onLease: () => void;
}

/** The length of the lease for reading a backlog. It is renewed only at half-time, because each renewal outdates the waiting summaries. */
const LEASE_MS = 60_000;
const NOTHING_READ: ReadMark = { until: 0, hasLiveBlocks: false };

/**
 * Saves the read position in the store, so that the absence of a record can be distinguished from unread input. It is only written while
 * records arrive and shortly after, so an idle network causes no writes.
 *
 * After a start, the position of the previous run stays until every source has read its backlog, and a lease tells readers to wait. The logs
 * alone must not advance the position, because the blocks of the same time may still be unread.
 */
export class ReadMarker implements CheckpointSource {
  readonly #options: ReadMarkerOptions;
  /** The last position, without a lease; null if this collector has never had one. */
  #position: ReadMark | null;
  /** The sources that have not read their backlog yet. */
  #behind: ReadMarkerOptions['sources'];
  /** When the lease in the store expires, in milliseconds; null if there is none. */
  #leaseEnd: number | null;
  #records = 0;
  #recordsAt = -Infinity;

  constructor(options: ReadMarkerOptions) {
    this.#options = options;
    this.#behind = options.sources;
    const { backlogUntil, ...position } =
      joinReadMarks([options.marks.get(readMarkKey(options.id)) ?? '']) ?? NOTHING_READ;
    this.#position = position.until > 0 ? position : null;
    // The lease of a killed run counts as expired, so that the first tick renews or removes it.
    this.#leaseEnd = backlogUntil === undefined ? null : 0;
  }

  get hasBacklog(): boolean {
    return this.#behind.length > 0;
  }

  /** Writes a mark if it is due. */
  tick(): void {
    const { records, clock, readUntil, write } = this.#options;
    const [count, now] = [records(), clock()];
    // The position of a previous run must advance even without new records, because it decides the transactions from before the stop.
    if (count !== this.#records || (this.hasBacklog && this.#position !== null)) {
      this.#recordsAt = now;
    }
    this.#records = count;
    this.#behind = this.#behind.filter((source) => source.hasBacklog === true);
    if (this.hasBacklog) {
      if (now >= (this.#leaseEnd ?? 0) - LEASE_MS / 2) {
        this.#setLease(now + LEASE_MS);
      }
    } else if (this.#leaseEnd !== null) {
      this.#setLease(null);
    } else if (this.#isDue && readUntil() !== null) {
      write(this);
    }
  }

  /** Ends the lease, because nobody reads the rest of the backlog. */
  stop(): void {
    if (this.#leaseEnd !== null) {
      this.#setLease(null);
    }
  }

  checkpoint(): readonly [key: string, value: string] {
    const { id, readUntil, sources } = this.#options;
    const until = this.hasBacklog || !this.#isDue ? null : readUntil();
    if (until !== null) {
      this.#position = { until: until * 1000, hasLiveBlocks: sources.some((source) => source.hasLiveBlocks === true) };
    }
    const mark =
      this.#leaseEnd === null
        ? this.#position
        : { ...(this.#position ?? NOTHING_READ), backlogUntil: this.#leaseEnd * 1000 };
    return [readMarkKey(id), mark === null ? '' : writeReadMark(mark)];
  }

  get #isDue(): boolean {
    return this.#options.clock() - this.#recordsAt <= READ_MARK_MS.aftermath;
  }

  #setLease(end: number | null): void {
    this.#leaseEnd = end;
    this.#options.write(this);
    this.#options.onLease();
  }
}
