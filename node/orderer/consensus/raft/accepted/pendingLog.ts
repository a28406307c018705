import { type LogRecord, packNumbers, unpackNumbers } from '../../log/logRecords.ts';
import { SegmentedLog } from '../../log/segmentedLog.ts';

/**
 * What happens to a message that was acknowledged but is not in a block yet:
 *
 * - `none`: it is lost when the process ends, as in Fabric, where Raft's log starts with blocks;
 * - `written`: it survives the end of the process for any reason, but not a power failure;
 * - `synced`: it also survives a power failure.
 */
export type PendingDurability = 'none' | 'written' | 'synced';

export interface PendingLogOptions {
  readonly folder: string;
  readonly durability: Exclude<PendingDurability, 'none'>;
  /** Size after which a new file starts. Default 16 MiB. */
  readonly segmentBytes?: number;
}

/** An accepted message. */
export interface PendingEntry {
  /** Number of the message among those that this orderer accepted for the channel. */
  readonly sequence: number;
  readonly kind: 'normal' | 'config';
  /** Sequence of the configuration that the message was checked under. */
  readonly configSequence: number;
  /** A serialised `common.Envelope`. */
  readonly envelope: Uint8Array;
}

/** Which messages are settled, that is in a block or dropped, as of a height of the ledger. */
export interface Progress {
  /** The messages that are not settled are in no block below this number. */
  readonly height: number;
  /** All messages up to this sequence are settled. */
  readonly settledUpTo: number;
  /** Later messages that were settled since the last record of progress. */
  readonly settled: readonly number[];
}

export interface OpenedPendingLog {
  readonly log: PendingLog;
  /** The messages that are not known to be settled, in order. */
  readonly entries: readonly PendingEntry[];
  /** The highest sequence that is in use. */
  readonly lastSequence: number;
  /** `height` of the last record of progress; null if there is none. */
  readonly height: number | null;
}

const NORMAL = 0;
const CONFIG = 1;
const PROGRESS = 2;

const REMEDY =
  'Keep a copy, delete the file and restart. Accepted transactions in it that are not in a block yet must then be submitted again';

/** Keeps acknowledged messages on disk until they are in a block. One call at a time. */
export class PendingLog {
  readonly #log: SegmentedLog;
  readonly #isSynced: boolean;

  private constructor(log: SegmentedLog, isSynced: boolean) {
    this.#log = log;
    this.#isSynced = isSynced;
  }

  /**
   * Opens or creates the log. Drops an incomplete record at the end, because its message was never acknowledged.
   * @param applied `raft_index` of the last block. Releases without Raft recorded no progress here, but wrote the sequence of a block's
   * last message into that field. It is ignored once the log has a record of progress
   * @throws OrdererError `corrupt`; errors of the file system
   */
  static async open(options: PendingLogOptions, applied: number): Promise<OpenedPendingLog> {
    const { folder, segmentBytes, durability } = options;
    const durable = durability === 'synced';
    const found = new Map<number, LogRecord>();
    const state = { height: null as number | null, settledUpTo: applied, lastSequence: 0 };
    const visit = (record: LogRecord): void => {
      state.lastSequence = Math.max(state.lastSequence, record.position);
      if (record.kind !== PROGRESS) {
        found.set(record.position, record);
        return;
      }
      state.height = record.epoch;
      state.settledUpTo = record.position;
      for (const sequence of unpackNumbers(record.data)) {
        state.lastSequence = Math.max(state.lastSequence, sequence);
        found.delete(sequence);
      }
    };
    const log = await SegmentedLog.open(
      {
        folder,
        suffix: '.log',
        segmentBytes,
        durable,
        firstNumber: applied + 1,
        maxKind: PROGRESS,
        isRetained: ({ kind }) => kind !== PROGRESS,
        remedy: REMEDY,
      },
      visit,
    );
    const { height, settledUpTo, lastSequence } = state;
    const entries = [...found.values()].filter(({ position }) => position > settledUpTo).map(entryOf);
    return { log: new PendingLog(log, durable), entries, lastSequence: Math.max(lastSequence, settledUpTo), height };
  }

  /**
   * Appends all or nothing. Resolves when the messages are as durable as the options require.
   * @param progress the state before these messages. Pass it with each call, because only the last progress record is sure to survive
   * `forget`
   * @throws errors of the file system
   */
  append(entries: readonly PendingEntry[], progress?: Progress): Promise<void> {
    const records = entries.map(recordOf);
    if (progress !== undefined) {
      const { settledUpTo, height, settled } = progress;
      records.unshift({ kind: PROGRESS, position: settledUpTo, epoch: height, data: packNumbers(settled) });
    }
    return this.#log.append(records, this.#isSynced && entries.length > 0);
  }

  /** Resolves when the last append survives a power failure. @throws errors of the file system */
  sync(): Promise<void> {
    return this.#log.append([], true);
  }

  /** Deletes the files whose messages are all settled. */
  forget(settledUpTo: number): Promise<void> {
    return this.#log.deleteUpTo(settledUpTo);
  }

  close(): Promise<void> {
    return this.#log.close();
  }
}

function recordOf({ sequence, kind, configSequence, envelope }: PendingEntry): LogRecord {
  return { kind: kind === 'normal' ? NORMAL : CONFIG, position: sequence, epoch: configSequence, data: envelope };
}

function entryOf({ kind, position, epoch, data }: LogRecord): PendingEntry {
  return {
    sequence: position,
    kind: kind === NORMAL ? 'normal' : 'config',
    configSequence: epoch,
    envelope: new Uint8Array(data),
  };
}
