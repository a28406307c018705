import { sha256 } from '#base/sha256.ts';
import type { MerkleSummaryView, ReadView, VersionView } from '#fabric/protos/readWriteSetView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** Counts the bytes that a simulation holds in memory. */
interface SizeMeter {
  add(bytes: number): void;
}

/** What Fabric adds to the bytes of each result, for its cost in memory. */
const RESULT_OVERHEAD = 128;

/** Maximum number of reads before Merkle hashes replace them, and maximum number of hashes in one node of the tree. */
export const MAX_DEGREE = 50;

/** One `kvrwset.KVRead`, without its tag. */
export function writeRead(writer: WireWriter, key: string, version: VersionView | null): void {
  writer.string(1, key);
  if (version !== null) {
    writer.message(2, (message) => message.number(1, version.block).number(2, version.tx));
  }
}

/**
 * Summarises the results of a range query in order, so that a committing peer can check whether the query still returns the same results.
 * The summary is either the reads themselves or the upper nodes of a Merkle tree over them. Reads are hashed in groups of `maxDegree` +
 * 1, then the hashes of a level as soon as there are more than `maxDegree` of them
 * (core/ledger/kvledger/txmgmt/rwsetutil/query_results_helper.go).
 */
export class RangeQueryResults {
  readonly #maxDegree: number;
  readonly #meter: SizeMeter | undefined;
  #pending: ReadView[] = [];
  #pendingBytes = 0;
  /** Level 1 (hashes over reads) is at index 1. */
  readonly #levels: Uint8Array[][] = [];
  #maxLevel = 1;

  /** @param maxDegree 2 or more. @param meter counts the reads until a hash replaces them */
  constructor(maxDegree: number = MAX_DEGREE, meter?: SizeMeter) {
    this.#meter = meter;
    this.#maxDegree = maxDegree;
  }

  add(key: string, version: VersionView | null): void {
    if (this.#meter !== undefined) {
      const bytes = RESULT_OVERHEAD + Buffer.byteLength(key);
      this.#meter.add(bytes);
      this.#pendingBytes += bytes;
    }
    this.#pending.push({ key, version });
    if (this.#pending.length > this.#maxDegree) {
      this.#hashPending();
    }
  }

  /** The tree so far, without the reads that do not fill a group yet. */
  get summary(): MerkleSummaryView {
    return { maxDegree: this.#maxDegree, maxLevel: this.#maxLevel, hashes: this.#level(this.#maxLevel) };
  }

  /** Call this once, after the last read. Either `reads` or `merkle` contains the complete result. */
  finish(): { readonly reads: readonly ReadView[]; readonly merkle: MerkleSummaryView | null } {
    if (this.#maxLevel === 1 && this.#level(1).length === 0) {
      return { reads: this.#pending, merkle: null };
    }
    if (this.#pending.length > 0) {
      this.#hashPending();
    }
    for (let level = 1; level < this.#maxLevel; level++) {
      const hashes = this.#level(level);
      if (hashes.length > 0) {
        this.#levels[level] = [];
        this.#level(level + 1).push(hashes.length === 1 ? (hashes[0] as Uint8Array) : combined(hashes));
      }
    }
    const top = this.#level(this.#maxLevel);
    if (top.length > this.#maxDegree) {
      this.#levels[this.#maxLevel] = [];
      this.#maxLevel++;
      this.#levels[this.#maxLevel] = [combined(top)];
    }
    return { reads: [], merkle: this.summary };
  }

  #hashPending(): void {
    const writer = new WireWriter(this.#pending.length * 32);
    for (const { key, version } of this.#pending) {
      writer.message(1, (read) => writeRead(read, key, version));
    }
    this.#pending = [];
    this.#meter?.add(-this.#pendingBytes);
    this.#pendingBytes = 0;
    this.#level(1).push(sha256(writer.finish()));
    for (let level = 1; ; level++) {
      const hashes = this.#level(level);
      if (hashes.length <= this.#maxDegree) {
        return;
      }
      this.#levels[level] = [];
      this.#level(level + 1).push(combined(hashes));
      this.#maxLevel = Math.max(this.#maxLevel, level + 1);
    }
  }

  #level(level: number): Uint8Array[] {
    this.#levels[level] ??= [];
    return this.#levels[level];
  }
}

function combined(hashes: readonly Uint8Array[]): Uint8Array {
  return sha256(Buffer.concat(hashes));
}
