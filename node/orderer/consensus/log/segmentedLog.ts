import { closeSync, openSync, readSync, writeSync, writevSync } from 'node:fs';
import { type FileHandle, open, readdir, readFile, rm, truncate } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { decodeRecords, encodeRecords, intactRecord, type LogRecord, recordBytes } from './logRecords.ts';

export interface SegmentedLogOptions {
  readonly folder: string;
  /** The end of the files' names, such as `.log`. Several logs can share a folder. */
  readonly suffix: string;
  /** Size after which a new file starts. Default 16 MiB. */
  readonly segmentBytes?: number | undefined;
  /** Whether the log must survive a power failure. If not, any of its files may have a torn end, not only the last. */
  readonly durable: boolean;
  /** The number of the first file, if there is none yet. */
  readonly firstNumber: number;
  /** The highest kind of record that this release knows. */
  readonly maxKind: number;
  /** Whether a record is needed until `deleteUpTo` reaches its position. Other records only last until the next append. */
  readonly isRetained: (record: LogRecord) => boolean;
  /** What the operator can do about a damaged file. */
  readonly remedy: string;
}

/** Where a record is. */
export interface RecordPlace {
  readonly file: number;
  readonly offset: number;
  readonly length: number;
}

type Visit = (record: LogRecord, place: RecordPlace) => void;

interface Segment {
  readonly number: number;
  /** The highest position of its retained records. */
  last: number;
  bytes: number;
  /** The file descriptor for `read`. */
  reader?: number | undefined;
}

const SEGMENT_BYTES = 16 * 1024 * 1024;

/** The name of a file that sorts by its number. */
export function numberedName(number: number, suffix: string): string {
  return `${String(number).padStart(16, '0')}${suffix}`;
}

/** An append-only log of records in numbered files, which are deleted from the oldest on. One call at a time. */
export class SegmentedLog {
  readonly #options: SegmentedLogOptions;
  readonly #segments: Segment[] = [];
  #file: FileHandle | null = null;
  #isSynced = true;
  #needsRepair = false;

  private constructor(options: SegmentedLogOptions) {
    this.#options = options;
  }

  /**
   * Opens or creates the log. Drops a torn record at its end, because that append never resolved.
   * @param visit called for each record, in order. Its data is a view into the whole file, so copy what is kept
   * @throws OrdererError `corrupt`; errors of the file system
   */
  static async open(options: SegmentedLogOptions, visit: Visit): Promise<SegmentedLog> {
    const { folder, suffix, durable } = options;
    makeFolder(folder);
    const numbers = (await readdir(folder))
      .filter((name) => /^\d{16}\./u.test(name) && name.slice(16) === suffix)
      .toSorted()
      .map((name) => Number(name.slice(0, 16)));
    const log = new SegmentedLog(options);
    for (const number of numbers) {
      await log.#read(number, number === numbers.at(-1), visit);
    }
    const last = numbers.at(-1);
    if (last !== undefined) {
      log.#file = await open(log.#pathOf(last), 'r+');
      log.#isSynced = false;
    }
    try {
      if (last === undefined) {
        await log.#startSegment(options.firstNumber);
      }
      if (durable) {
        // Sync the records that were read, because the caller relies on them and a killed process may have left them in the page cache.
        await log.#sync();
        await syncFolder(folder);
        await syncFolder(dirname(folder));
      }
    } catch (error) {
      await log.close();
      throw error;
    }
    return log;
  }

  /** The size of all files. */
  get bytes(): number {
    return this.#segments.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  get files(): number {
    return this.#segments.length;
  }

  /** The number of the oldest file. */
  get firstFile(): number {
    return (this.#segments[0] as Segment).number;
  }

  /** Where the last append ended. */
  get end(): Omit<RecordPlace, 'length'> {
    return { file: this.#current.number, offset: this.#current.bytes };
  }

  /**
   * Reads on this thread, as `append` writes, and also during another call.
   * @returns null if the record is deleted, damaged or unreadable
   */
  read({ file, offset, length }: RecordPlace): LogRecord | null {
    const segment = this.#segments.findLast(({ number }) => number === file);
    if (segment === undefined || this.#file === null) {
      return null;
    }
    const bytes = Buffer.allocUnsafe(length);
    try {
      segment.reader ??= openSync(this.#pathOf(file), 'r');
      return readSync(segment.reader, bytes, 0, length, offset) === length ? intactRecord(bytes) : null;
    } catch {
      return null;
    }
  }

  /**
   * Appends the records to one file. After a failure nothing of them remains, and the call can be repeated.
   * @param sync whether these and all earlier records of the file must be on the disk when it resolves
   * @throws errors of the file system
   */
  async append(records: readonly LogRecord[], sync: boolean): Promise<void> {
    const { segmentBytes = SEGMENT_BYTES, isRetained } = this.#options;
    if (this.#needsRepair) {
      await this.#repair();
    }
    if (records.length > 0 && this.#current.bytes >= segmentBytes) {
      await this.#startSegment(Math.max(this.#current.number + 1, records.find(isRetained)?.position ?? 0));
    }
    const segment = this.#current;
    let written = 0;
    try {
      if (records.length > 0) {
        this.#isSynced = false;
        written = writeAll(this.#openFile, encodeRecords(records), segment.bytes);
      }
      if (sync) {
        await this.#sync();
      }
    } catch (error) {
      this.#needsRepair = true;
      await this.#repair().catch(() => {});
      throw error;
    }
    segment.bytes += written;
    this.#retain(segment, records);
  }

  /** Deletes the oldest files that retain nothing above `position`. The file with the last append stays. */
  async deleteUpTo(position: number): Promise<void> {
    const kept = this.#current.bytes === 0 ? 2 : 1;
    while (this.#segments.length > kept && (this.#segments[0] as Segment).last <= position) {
      await rm(this.#pathOf((this.#segments[0] as Segment).number), { force: true });
      closeReader(this.#segments.shift() as Segment);
    }
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#file = null;
    this.#segments.forEach(closeReader);
    await file?.close();
  }

  get #current(): Segment {
    return this.#segments.at(-1) as Segment;
  }

  get #openFile(): FileHandle {
    if (this.#file === null) {
      throw new Error(`the log in ${this.#options.folder} is closed`);
    }
    return this.#file;
  }

  #pathOf(number: number): string {
    return join(this.#options.folder, numberedName(number, this.#options.suffix));
  }

  async #read(number: number, isLast: boolean, visit: Visit): Promise<void> {
    const { durable, maxKind, remedy } = this.#options;
    const path = this.#pathOf(number);
    const { records, end, rest } = decodeRecords(await readFile(path));
    if (rest === 'damaged' || (rest === 'torn' && durable && !isLast)) {
      throw new OrdererError('corrupt', `${path} is corrupt from byte ${end} on. ${remedy}`);
    }
    if (records.some(({ kind }) => kind > maxKind)) {
      throw new OrdererError('corrupt', `${path} was written by a later release of FTL. Start that release again`);
    }
    if (rest === 'torn') {
      await truncate(path, end);
    }
    const segment = { number, last: 0, bytes: end };
    this.#segments.push(segment);
    this.#retain(segment, records);
    let offset = 0;
    for (const record of records) {
      const length = recordBytes(record);
      visit(record, { file: number, offset, length });
      offset += length;
    }
  }

  #retain(segment: Segment, records: readonly LogRecord[]): void {
    for (const record of records) {
      if (record.position > segment.last && this.#options.isRetained(record)) {
        segment.last = record.position;
      }
    }
  }

  async #startSegment(number: number): Promise<void> {
    const { durable, folder } = this.#options;
    if (durable) {
      await this.#sync();
    }
    const file = await open(this.#pathOf(number), 'w');
    const previous = this.#file;
    try {
      if (durable) {
        await syncFolder(folder);
      }
    } catch (error) {
      await file.close();
      await rm(this.#pathOf(number), { force: true });
      throw error;
    }
    this.#file = file;
    this.#segments.push({ number, last: 0, bytes: 0 });
    await previous?.close();
  }

  async #sync(): Promise<void> {
    if (!this.#isSynced) {
      await this.#openFile.datasync();
      this.#isSynced = true;
    }
  }

  /** Removes what a failed append has written. */
  async #repair(): Promise<void> {
    await this.#openFile.truncate(this.#current.bytes);
    this.#needsRepair = false;
  }
}

function closeReader(segment: Segment): void {
  if (segment.reader !== undefined) {
    closeSync(segment.reader);
    segment.reader = undefined;
  }
}

/**
 * Writes on this thread. A write to the page cache takes a few microseconds, a tenth of what another thread would need.
 * @returns the number of bytes
 */
function writeAll({ fd }: FileHandle, parts: readonly Uint8Array[], position: number): number {
  const size = parts.reduce((sum, { length }) => sum + length, 0);
  let done = writevSync(fd, parts, position);
  if (done < size) {
    // A disk that fills up accepts only part of a write. The next write then reports the error.
    const bytes = Buffer.concat(parts);
    while (done < size) {
      done += writeSync(fd, bytes, done, size - done, position + done);
    }
  }
  return size;
}
