import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { REPLACE_CONSENTER } from '../../replaceConsenter.ts';
import { type Entry, type HardState, NO_DATA, NO_NODE, type Snapshot } from '../core/messages.ts';
import type { Ready, Restored } from '../core/nodeTypes.ts';
import { type LogRecord, packNumbers, unpackNumbers } from '../../log/logRecords.ts';
import { SegmentedLog } from '../../log/segmentedLog.ts';
import { LostSnapshotError, SnapshotFiles } from './snapshotFiles.ts';

export interface RaftStorageOptions {
  /** The channel's folder below `Consensus.WALDir`. */
  readonly walFolder: string;
  /** The channel's folder below `Consensus.SnapDir`. */
  readonly snapshotFolder: string;
  /** Size after which a new file of the log starts. Default 16 MiB. */
  readonly segmentBytes?: number;
}

export interface OpenedStorage {
  readonly storage: RaftStorage;
  /** Null if nothing was ever saved. */
  readonly restored: Restored | null;
}

/** An entry replaces the one at its index, and discards all after it. */
const NORMAL = 0;
const CONF_CHANGE = 1;
/** Commit index and term, with the vote as data. */
const HARD_STATE = 2;
/** Index and term of a snapshot of this node. The entries after it remain. */
const OWN_SNAPSHOT = 3;
/** Index and term of a snapshot from the leader. No entry remains. */
const RECEIVED_SNAPSHOT = 4;

/** As in Fabric. The log is kept from the oldest snapshot on, so that each snapshot can replace a damaged later one. */
const KEPT_SNAPSHOTS = 4;

const REMEDY = `If the channel has other consenters, ${REPLACE_CONSENTER}. If this is the only one, move the channel's *.raftlog files away and restart: the log is then rebuilt from the ledger`;

/** What Raft keeps on disk for one channel: the write-ahead log and the latest snapshots. Calls run one after the other. */
export class RaftStorage {
  readonly #log: SegmentedLog;
  readonly #snapshots: SnapshotFiles;
  #hardState: HardState | null;
  #snapshotIndex: number;
  #tail: Promise<unknown> = Promise.resolve();

  private constructor(log: SegmentedLog, snapshots: SnapshotFiles, restored: Restored | null, snapshotIndex: number) {
    this.#log = log;
    this.#snapshots = snapshots;
    this.#hardState = restored?.hardState ?? null;
    this.#snapshotIndex = snapshotIndex;
  }

  /** @throws OrdererError `corrupt`; errors of the file system */
  static async open(options: RaftStorageOptions, warn: (message: string) => void = () => {}): Promise<OpenedStorage> {
    let lost: LostSnapshotError | null = null;
    for (let before = Infinity; ; ) {
      try {
        const opened = await RaftStorage.#open(options, new Replay(before), lost);
        if (lost !== null) {
          warn(`Raft snapshot ${lost.index} is missing or damaged. Starting from the log before it`);
        }
        return opened;
      } catch (error) {
        // Retry from an earlier snapshot. The log still has the entries since each kept snapshot, and at first all entries.
        if (!(error instanceof LostSnapshotError) || error.index >= before) {
          throw lost ?? error;
        }
        lost ??= error;
        before = error.index;
      }
    }
  }

  static async #open(
    { walFolder, snapshotFolder, segmentBytes }: RaftStorageOptions,
    replay: Replay,
    lost: LostSnapshotError | null,
  ): Promise<OpenedStorage> {
    const snapshots = new SnapshotFiles(snapshotFolder);
    const log = await SegmentedLog.open(
      {
        folder: walFolder,
        suffix: '.raftlog',
        segmentBytes,
        durable: true,
        firstNumber: 1,
        maxKind: RECEIVED_SNAPSHOT,
        isRetained: ({ kind }) => kind === NORMAL || kind === CONF_CHANGE,
        remedy: REMEDY,
      },
      (record) => replay.add(record),
    );
    try {
      const { marker } = replay;
      const snapshot = marker === null ? null : await snapshots.read(marker.index, marker.term, REMEDY);
      const restored = replay.finish(snapshot, walFolder);
      // Keep the lost snapshot's index, because a new snapshot below it would follow it in the log and leave a gap.
      const snapshotIndex = lost?.index ?? snapshot?.index ?? 0;
      return { storage: new RaftStorage(log, snapshots, restored, snapshotIndex), restored };
    } catch (error) {
      await log.close();
      throw error;
    }
  }

  /**
   * Saves a `Ready`. After a failure nothing of it remains, and the call can be repeated.
   * @throws errors of the file system
   */
  save(ready: Pick<Ready, 'hardState' | 'entries' | 'snapshot' | 'mustSync'>): Promise<void> {
    return this.#inTurn(async () => {
      const { entries, snapshot, mustSync } = ready;
      const records = entries.map(entryRecord);
      if (snapshot !== null) {
        await this.#saveWithSnapshot(snapshot, RECEIVED_SNAPSHOT, records, ready.hardState ?? this.#hardState);
        return;
      }
      // The hard state comes last, so that a torn write never leaves a commit index without its entries.
      if (ready.hardState !== null) {
        records.push(hardStateRecord(ready.hardState));
      }
      await this.#log.append(records, mustSync);
      this.#hardState = ready.hardState ?? this.#hardState;
    });
  }

  /**
   * Saves a snapshot of this node, and deletes the files that it replaces. The ledger must be on the disk up to the snapshot's block. Does
   * nothing if a snapshot at or after its index is saved.
   * @throws errors of the file system; the call can be repeated
   */
  saveSnapshot(snapshot: Snapshot): Promise<void> {
    return this.#inTurn(async () => {
      if (snapshot.index > this.#snapshotIndex) {
        await this.#saveWithSnapshot(snapshot, OWN_SNAPSHOT, [], this.#hardState);
      }
    });
  }

  close(): Promise<void> {
    return this.#inTurn(() => this.#log.close());
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#tail.then(work);
    this.#tail = done.catch(() => {});
    return done;
  }

  /** Repeats the hard state, because the file with its last record may be deleted. */
  async #saveWithSnapshot(
    snapshot: Snapshot,
    kind: number,
    entries: readonly LogRecord[],
    hardState: HardState | null,
  ): Promise<void> {
    const { index, term } = snapshot;
    if (index !== this.#snapshotIndex) {
      await this.#snapshots.write(snapshot);
    }
    const marker = { kind, position: index, epoch: term, data: NO_DATA };
    await this.#log.append([marker, ...entries, ...(hardState === null ? [] : [hardStateRecord(hardState)])], true);
    this.#hardState = hardState;
    this.#snapshotIndex = index;
    // The next snapshot deletes what cannot be deleted now.
    await this.#prune(index, kind).catch(() => {});
  }

  async #prune(index: number, kind: number): Promise<void> {
    // An earlier snapshot is useless after a snapshot from the leader, because the entries between them are missing.
    const oldest = await this.#snapshots.keepLast(kind === OWN_SNAPSHOT ? KEPT_SNAPSHOTS : 1, index);
    // Keep the file with the oldest snapshot's entry, because the record that names this snapshot comes after that entry.
    await this.#log.deleteUpTo(oldest < index ? oldest - 1 : index);
  }
}

function entryRecord({ type, index, term, data }: Entry): LogRecord {
  return { kind: type === 'normal' ? NORMAL : CONF_CHANGE, position: index, epoch: term, data };
}

function hardStateRecord({ term, vote, commit }: HardState): LogRecord {
  return { kind: HARD_STATE, position: commit, epoch: term, data: packNumbers([vote]) };
}

/** Rebuilds the state from the records of the log. */
class Replay {
  marker: { readonly index: number; readonly term: number } | null = null;
  #hardState: HardState | null = null;
  #entries: Entry[] = [];
  readonly #before: number;

  /** @param before the index from which this node's own snapshots do not count */
  constructor(before: number) {
    this.#before = before;
  }

  add({ kind, position: index, epoch: term, data }: LogRecord): void {
    if (kind === OWN_SNAPSHOT && index >= this.#before) {
      return;
    }
    if (kind === HARD_STATE) {
      this.#hardState = { term, vote: unpackNumbers(data)[0] ?? NO_NODE, commit: index };
    } else if (kind === OWN_SNAPSHOT || kind === RECEIVED_SNAPSHOT) {
      this.marker = { index, term };
      this.#entries = kind === OWN_SNAPSHOT ? this.#entries.filter((entry) => entry.index > index) : [];
    } else {
      const offset = index - (this.#entries[0]?.index ?? index);
      // Entries before a gap are dropped. `finish` checks that a snapshot covers it.
      this.#entries.length = offset < 0 || offset > this.#entries.length ? 0 : offset;
      this.#entries.push({ type: kind === NORMAL ? 'normal' : 'confChange', index, term, data });
    }
  }

  /** @throws OrdererError `corrupt` if entries are missing */
  finish(snapshot: Snapshot | null, folder: string): Restored | null {
    const base = snapshot?.index ?? 0;
    const entries = this.#entries.map((entry) => ({ ...entry, data: new Uint8Array(entry.data) }));
    const first = entries[0]?.index ?? base + 1;
    const last = entries.at(-1)?.index ?? base;
    const saved = this.#hardState ?? { term: 0, vote: NO_NODE, commit: 0 };
    if (first > base + 1 || saved.commit > last) {
      const lacking = first > base + 1 ? first - 1 : saved.commit;
      throw new OrdererError(
        'corrupt',
        `the write-ahead log in ${folder} lacks entry ${lacking}: a file is missing. ${REMEDY}`,
      );
    }
    if (this.#hardState === null && snapshot === null) {
      // The log holds at most a part of the very first save, on which nothing depends.
      return null;
    }
    // A torn write can leave a snapshot or entries without the hard state that followed them. No vote of that term was sent then.
    const term = Math.max(saved.term, snapshot?.term ?? 0, entries.at(-1)?.term ?? 0);
    const vote = term === saved.term ? saved.vote : NO_NODE;
    return { hardState: { term, vote, commit: Math.max(saved.commit, base) }, snapshot, entries };
  }
}
