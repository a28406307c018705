import { REPLACE_CONSENTER } from '../../replaceConsenter.ts';
import type { Entry, Snapshot } from './messages.ts';
import type { Restored } from './nodeTypes.ts';

/** An upper limit for the bytes of an entry on the wire, apart from its data. */
const ENTRY_OVERHEAD = 32;

/** This node's log lacks or contradicts committed entries. The node must not take part any more. */
export class RaftLogError extends Error {
  constructor(detail: string) {
    super(`${detail}. The Raft log of this node was lost, damaged or replaced: ${REPLACE_CONSENTER}`);
    this.name = 'RaftLogError';
  }
}

/** The entries since the last compaction, and how far they are committed and handed out. */
export class RaftLog {
  /** The entry before the first one. Only its position is kept, for the consistency check of appends. */
  #base = { index: 0, term: 0 };
  #entries: Entry[] = [];
  #snapshot: Snapshot | null = null;
  #isSnapshotNew = false;
  #commit = 0;
  #takenToSave = 0;
  #takenToApply = 0;

  /** @throws RaftLogError */
  constructor(restored: Restored | null) {
    if (restored === null) {
      return;
    }
    const { hardState, snapshot, entries } = restored;
    if (snapshot !== null) {
      this.#resetTo(snapshot);
    }
    this.#load(entries);
    if (hardState.commit > this.lastIndex) {
      throw new RaftLogError(`entry ${hardState.commit} is committed, but the log ends at entry ${this.lastIndex}`);
    }
    this.#takenToSave = this.lastIndex;
    this.#takenToApply = this.#commit;
    this.commitTo(hardState.commit);
    if (hardState.term > 0) {
      // A leader proposes a change of membership only after the previous change is committed. If a crash lost the commit index that came
      // with it, this node would campaign among voters that are two changes old, and whose majority need not overlap the current one.
      this.commitTo(this.#entries.filter(({ type }) => type === 'confChange').at(-2)?.index ?? 0);
    }
  }

  #load(entries: readonly Entry[]): void {
    const [first] = entries;
    if (first === undefined) {
      return;
    }
    const start = Math.min(first.index, this.#base.index + 1);
    const gap = entries.findIndex(({ index }, offset) => index !== start + offset);
    if (gap >= 0) {
      throw new RaftLogError(`entry ${start + gap} is missing`);
    }
    if (first.index > this.#base.index) {
      this.#entries = [...entries];
    } else if (entries[this.#base.index - first.index]?.term === this.#base.term) {
      this.#base = { index: first.index, term: first.term };
      this.#entries = entries.slice(1);
    }
    // In all other cases the saved entries are dropped, because the snapshot came from a leader and replaced them.
  }

  get firstIndex(): number {
    return this.#base.index + 1;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return (this.#entries.at(-1) ?? this.#base).term;
  }

  get commit(): number {
    return this.#commit;
  }

  get snapshot(): Snapshot | null {
    return this.#snapshot;
  }

  /** Null if the entry is compacted or does not exist yet. */
  termAt(index: number): number | null {
    return index === this.#base.index ? this.#base.term : (this.#entries[index - this.firstIndex]?.term ?? null);
  }

  /** The highest index up to `index` at which this log may match one whose entry at `index` has `term`. */
  lastPossibleMatch(index: number, term: number): number {
    let candidate = Math.min(index, this.lastIndex);
    while ((this.termAt(candidate) ?? 0) > term) {
      candidate--;
    }
    return candidate;
  }

  /** Whether a log that ends at this index and term is at least as up to date as this log. */
  isCoveredBy(lastIndex: number, lastTerm: number): boolean {
    return lastTerm === this.lastTerm ? lastIndex >= this.lastIndex : lastTerm > this.lastTerm;
  }

  /** The entries from `index` that fit into `maxBytes`, but at least one if there is one. */
  read(index: number, maxBytes: number): readonly Entry[] {
    const start = index - this.firstIndex;
    let end = start;
    for (let bytes = 0; end < this.#entries.length; end++) {
      bytes += (this.#entries[end] as Entry).data.length + ENTRY_OVERHEAD;
      if (bytes > maxBytes && end > start) {
        break;
      }
    }
    return this.#entries.slice(start, end);
  }

  /** Whether a snapshot or a committed entry after `index` changes the voters. */
  changesVotersAfter(index: number): boolean {
    return index < this.#base.index || this.#between(index, this.#commit).some(({ type }) => type === 'confChange');
  }

  append(term: number, type: Entry['type'], data: Uint8Array): number {
    this.#entries.push({ term, index: this.lastIndex + 1, type, data });
    return this.lastIndex;
  }

  /** Adds the leader's entries, which follow a matching entry at or after the commit index. A conflict removes the rest of the log. */
  merge(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (this.termAt(entry.index) !== entry.term) {
        this.#entries.length = entry.index - this.firstIndex;
        this.#entries.push(entry);
        this.#takenToSave = Math.min(this.#takenToSave, entry.index - 1);
      }
    }
  }

  commitTo(index: number): void {
    this.#commit = Math.max(this.#commit, index);
  }

  /** Replaces the whole log with the leader's snapshot. */
  install(snapshot: Snapshot): void {
    this.#resetTo(snapshot);
    this.#isSnapshotNew = true;
    this.#takenToSave = snapshot.index;
    this.#takenToApply = snapshot.index;
  }

  #resetTo(snapshot: Snapshot): void {
    this.#snapshot = snapshot;
    this.#base = { index: snapshot.index, term: snapshot.term };
    this.#entries = [];
    this.#commit = snapshot.index;
  }

  compact(snapshot: Snapshot, keep: number): void {
    // A snapshot from the leader may have superseded this snapshot while it was being written.
    if (this.#isSnapshotNew || snapshot.index < (this.#snapshot?.index ?? 0)) {
      return;
    }
    if (snapshot.index > this.#takenToApply || this.termAt(snapshot.index) !== snapshot.term) {
      throw new RangeError(`cannot compact at entry ${snapshot.index} of term ${snapshot.term}: it was not applied`);
    }
    this.#snapshot = snapshot;
    const last = this.#entries.splice(0, snapshot.index - keep - this.#base.index).at(-1);
    if (last !== undefined) {
      this.#base = { index: last.index, term: last.term };
    }
  }

  get hasNews(): boolean {
    return this.#isSnapshotNew || this.#takenToSave < this.lastIndex || this.#takenToApply < this.#commit;
  }

  /** The snapshot and entries to save and apply since the last call. */
  takeNews(): { snapshot: Snapshot | null; entries: readonly Entry[]; committed: readonly Entry[] } {
    const news = {
      snapshot: this.#isSnapshotNew ? this.#snapshot : null,
      entries: this.#between(this.#takenToSave, this.lastIndex),
      committed: this.#between(this.#takenToApply, this.#commit),
    };
    this.#isSnapshotNew = false;
    this.#takenToSave = this.lastIndex;
    this.#takenToApply = this.#commit;
    return news;
  }

  #between(after: number, last: number): readonly Entry[] {
    return this.#entries.slice(after - this.#base.index, last - this.#base.index);
  }
}
