import { READ_MARK_MS, type ReadMark, readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import type { CheckpointSource } from './batcher.ts';

export interface ReadMarkerOptions {
  /** Identifies this collector among others with the same store. */
  readonly id: string;
  /** Time up to which all sources have been read, in milliseconds; null if a source has not been read to its end. */
  readonly readUntil: () => number | null;
  /** Whether blocks arrive live, from a Deliver service, and not from files. */
  readonly hasLiveBlocks: () => boolean;
  /** Number of records so far. */
  readonly records: () => number;
  readonly clock: () => number;
  /** Writes the mark after all earlier records. */
  readonly write: (mark: CheckpointSource) => void;
}

/**
 * Saves the read position in the store, so that the absence of a record can be distinguished from unread input. It is only written while
 * records arrive and shortly after, so an idle network causes no writes.
 */
export class ReadMarker implements CheckpointSource {
  readonly #options: ReadMarkerOptions;
  #records = 0;
  #recordsAt = -Infinity;

  constructor(options: ReadMarkerOptions) {
    this.#options = options;
  }

  /** Writes a mark if it is due. */
  tick(): void {
    const { records, clock, write } = this.#options;
    const [count, now] = [records(), clock()];
    if (count !== this.#records) {
      this.#recordsAt = now;
    }
    this.#records = count;
    if (now - this.#recordsAt <= READ_MARK_MS.aftermath) {
      write(this);
    }
  }

  checkpoint(): readonly [key: string, value: string] | null {
    const until = this.#options.readUntil();
    if (until === null) {
      return null;
    }
    const mark: ReadMark = { until: until * 1000, hasLiveBlocks: this.#options.hasLiveBlocks() };
    return [readMarkKey(this.#options.id), writeReadMark(mark)];
  }
}
