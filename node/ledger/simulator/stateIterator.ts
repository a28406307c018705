import type { RangeQueryView } from '#fabric/protos/readWriteSetView.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { MAX_DEGREE, RangeQueryResults } from '#fabric/state/rangeQueryResults.ts';
import type { SizeMeter } from './sizeMeter.ts';

export interface FoundKey {
  readonly namespace: string;
  readonly key: string;
  readonly value: Uint8Array;
}

/** Iterates over the results of a range query. */
export interface StateIterator {
  /** Null at the end (of the range or of the page). */
  next(): Promise<FoundKey | null>;
  /** Closes the iterator and returns the next key, which is empty at the end of the range. */
  bookmark(): Promise<string>;
  close(): Promise<void>;
}

export interface RangeOptions {
  readonly namespace: string;
  readonly start: string;
  readonly end: string;
  /** Maximum number of entries to return, or 0 for all. */
  readonly pageSize: number;
  /** The meter of the read set that records the results; null if they are not recorded. */
  readonly meter: SizeMeter | null;
  /** The bookmark of the last page. Default empty. */
  readonly lastBookmark?: string;
}

/**
 * One range query. For the read set, it records how far the caller read: up to the last returned key or, if the caller reached the end,
 * the whole requested range (core/ledger/kvledger/txmgmt/txmgr/query_executor.go).
 */
export class RangeIterator implements StateIterator {
  readonly namespace: string;
  readonly #entries: AsyncIterator<VersionedEntry>;
  readonly #start: string;
  readonly #end: string;
  readonly #pageSize: number;
  readonly #lastBookmark: string;
  readonly #results: RangeQueryResults | null;
  #lastKey = '';
  #exhausted = false;
  #handedOut = 0;
  #closed = false;

  constructor(options: RangeOptions, entries: AsyncIterable<VersionedEntry>) {
    this.namespace = options.namespace;
    this.#start = options.start;
    this.#end = options.end;
    this.#pageSize = options.pageSize;
    this.#lastBookmark = options.lastBookmark ?? '';
    this.#results = options.meter === null ? null : new RangeQueryResults(MAX_DEGREE, options.meter);
    this.#entries = entries[Symbol.asyncIterator]();
  }

  async next(): Promise<FoundKey | null> {
    if (this.#closed || (this.#pageSize > 0 && this.#handedOut >= this.#pageSize)) {
      this.#exhausted ||= !this.#closed;
      return null;
    }
    const step = await this.#entries.next();
    if (step.done === true) {
      this.#exhausted = true;
      return null;
    }
    const { key, value, version } = step.value;
    this.#handedOut++;
    this.#lastKey = key;
    this.#results?.add(key, version);
    return { namespace: this.namespace, key, value };
  }

  async bookmark(): Promise<string> {
    if (this.#closed) {
      return '';
    }
    const step = await this.#entries.next();
    await this.close();
    return step.done === true ? this.#lastBookmark : step.value.key;
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#entries.return?.();
  }

  /** Call this once, at the end of the simulation. */
  query(): RangeQueryView {
    const found = this.#results?.finish() ?? { reads: [], merkle: null };
    return {
      startKey: this.#start,
      endKey: this.#exhausted ? this.#end : this.#lastKey,
      exhausted: this.#exhausted,
      ...found,
    };
  }
}
