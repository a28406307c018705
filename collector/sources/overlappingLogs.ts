import { type FileHandle, open } from 'node:fs/promises';
import { compressionOf } from './compression.ts';
import { readAt } from './contentReader.ts';

/** An overlap: the start of a log is contained in another log, until one of them ends. Both are parts of the same log. */
export interface Overlap {
  /** Index of the other log, which starts earlier or is longer. */
  readonly in: number;
  /** Whether both start with the same line. */
  readonly isFromStart: boolean;
  /** Whether the other log ends within this one. */
  readonly isToEnd: boolean;
}

const LINE_FEED = 10;
const LINE_END_BYTES = 2;
/** Number of bytes per line to search for the timestamp. */
const MAX_HEAD_BYTES = 300;
const PROBE_BYTES = 16 * 1024;
const WINDOW_BYTES = 64 * 1024;
/** Maximum disorder of lines within a log. */
const MAX_DISORDER_MS = 2000;
/** Minimum number of equal entries. Peers of the same network may write a few identical lines by chance. */
const MIN_ENTRIES = 8;
/** A timestamp or duration with microseconds, which two nodes never share. `µ` is matched as its two bytes. */
const FINE_TIME = /\d\.(?:\d{4,}m?|\d+\xc2\xb5)s\b|\bts(?:":"?|=)\d{10}\.\d{4}/;
const TIME = /(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d(?:\.\d{1,3})?)|\bts(?:":"?|=)(\d{10}(?:\.\d+)?)/;

/**
 * Finds overlapping logs with a few short reads per pair. Compressed files and UTF-16 are ignored.
 * @param paths paths by index. All files are opened at the same time
 * @returns overlaps by the index of the log that starts later or ends earlier. Each log comes after the one that it overlaps with
 */
export async function findOverlaps(paths: ReadonlyMap<number, string>): Promise<Map<number, Overlap>> {
  const overlaps = new Map<number, Overlap>();
  if (paths.size < 2) {
    return overlaps;
  }
  const pieces: Piece[] = [];
  try {
    for (const [index, path] of paths) {
      // The error is reported when the file is read.
      const piece = await Piece.open(path, index).catch(() => null);
      if (piece !== null) {
        pieces.push(piece);
      }
    }
    pieces.sort((a, b) => a.from - b.from || b.end - a.end || a.path.length - b.path.length || a.index - b.index);
    for (const [rank, piece] of pieces.entries()) {
      for (const earlier of pieces.slice(0, rank)) {
        if (earlier.from !== piece.from && earlier.to < piece.from) {
          continue;
        }
        const shared = await sharedPart(earlier, piece).catch(() => null);
        if (shared === null || earlier.isJoinedAt(shared)) {
          continue;
        }
        const { start, isToEnd } = shared;
        overlaps.set(piece.index, { in: earlier.index, isFromStart: start === 0, isToEnd });
        break;
      }
    }
  } finally {
    for (const piece of pieces) {
      await piece.close();
    }
  }
  return overlaps;
}

interface SharedPart {
  /** Offsets in the earlier log. */
  readonly start: number;
  readonly end: number;
  readonly isToEnd: boolean;
}

/** An uncompressed log file with timestamps. */
class Piece {
  readonly path: string;
  readonly index: number;
  readonly head: Buffer;
  /** End of the text, without trailing white space. */
  readonly end: number;
  /** Timestamps of the first and the last entry in milliseconds. */
  readonly from: number;
  readonly to: number;
  /** Position of the first line with a timestamp. */
  readonly entry: { readonly start: number; readonly end: number };
  readonly #handle: FileHandle;
  /** A cache, because searches for similar times read the same positions. */
  readonly #times = new Map<number, number | undefined>();
  #window: { readonly start: number; readonly bytes: Buffer } | undefined;
  /** End offsets of the logs that it contains. */
  readonly #ends: number[] = [];

  private constructor(path: string, index: number, handle: FileHandle, head: Buffer, tail: Buffer, size: number) {
    this.path = path;
    this.index = index;
    this.#handle = handle;
    this.head = head;
    this.end = size - tail.length + tail.toString('latin1').trimEnd().length;
    const entries = entriesIn(head);
    this.entry = entries[0] ?? { start: 0, end: 0 };
    this.from = entries[0]?.time ?? Number.NaN;
    this.to = entriesIn(tail).at(-1)?.time ?? Number.NaN;
  }

  /** Returns null if the lines of the file cannot be compared. */
  static async open(path: string, index: number): Promise<Piece | null> {
    const handle = await open(path, 'r');
    let piece: Piece | null = null;
    try {
      const { size } = await handle.stat();
      const head = await readAt(handle, 0, PROBE_BYTES);
      if (compressionOf(head) === null && !head.includes(0)) {
        const tail = await readAt(handle, Math.max(0, size - PROBE_BYTES), PROBE_BYTES);
        const read = new Piece(path, index, handle, head, tail, size);
        if (!Number.isNaN(read.from + read.to)) {
          piece = read;
        }
      }
      return piece;
    } finally {
      if (piece === null) {
        await handle.close();
      }
    }
  }

  read(position: number, length: number): Promise<Buffer> {
    return readAt(this.#handle, position, Math.max(0, Math.min(length, this.end - position)));
  }

  /** Returns the offset of a line with this timestamp; -1 if not found. */
  async find(line: Buffer, time: number): Promise<number> {
    let low = 0;
    let high = this.end;
    while (high - low > PROBE_BYTES) {
      const middle = Math.floor((low + high) / 2);
      const at = await this.#timeAfter(middle);
      if (at === undefined) {
        return -1;
      }
      if (at < time) {
        low = middle;
      } else {
        high = middle;
      }
    }
    const start = Math.max(0, low - PROBE_BYTES);
    if (this.#window?.start !== start) {
      this.#window = { start, bytes: await this.read(start, 4 * PROBE_BYTES) };
    }
    const found = this.#window.bytes.indexOf(line);
    return found < 0 ? -1 : start + found;
  }

  /** Returns the timestamp of the first entry after a position. */
  async #timeAfter(position: number): Promise<number | undefined> {
    if (!this.#times.has(position)) {
      this.#times.set(position, firstEntry(await this.read(position, PROBE_BYTES))?.time);
    }
    return this.#times.get(position);
  }

  /**
   * Returns whether another log ends where this one starts. Then the file was concatenated (`cat`) and may contain logs of several nodes.
   */
  isJoinedAt({ start, end }: SharedPart): boolean {
    const isJoined = this.#ends.some((other) => Math.abs(other - start) <= LINE_END_BYTES);
    this.#ends.push(end);
    return isJoined;
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}

/** Finds the start of `piece` in `earlier`; null unless both are equal until one of them ends. */
async function sharedPart(earlier: Piece, piece: Piece): Promise<SharedPart | null> {
  const { entry, head, from } = piece;
  const found = await earlier.find(head.subarray(entry.start, entry.end), from);
  const start = found - entry.start;
  if (found < 0 || start < 0) {
    return null;
  }
  const length = Math.min(earlier.end - start, piece.end);
  const shared = await piece.read(0, Math.min(length, WINDOW_BYTES));
  if (!isCertain(shared) || !shared.equals(await earlier.read(start, shared.length))) {
    return null;
  }
  const rest = Math.max(0, length - WINDOW_BYTES);
  const end = await piece.read(rest, length - rest);
  if (!end.equals(await earlier.read(start + rest, end.length))) {
    return null;
  }
  const isToEnd = earlier.end - start <= piece.end;
  const [ending, longer, next] = isToEnd ? [earlier, piece, length] : [piece, earlier, start + length];
  // If the time jumps back, the log of another node starts here (`cat *.log > all.log`).
  const before = entriesIn(await earlier.read(Math.max(0, start - PROBE_BYTES), Math.min(start, PROBE_BYTES))).at(-1);
  const after = firstEntry(await longer.read(next, PROBE_BYTES));
  if (before !== undefined && before.time > from + MAX_DISORDER_MS) {
    return null;
  }
  if (after !== undefined && after.time < ending.to - MAX_DISORDER_MS) {
    return null;
  }
  return { start, end: start + length, isToEnd };
}

function isCertain(shared: Buffer): boolean {
  const entries = entriesIn(shared);
  return (
    entries.length >= MIN_ENTRIES ||
    entries.some(({ start, end }) => FINE_TIME.test(shared.toString('latin1', start, end)))
  );
}

interface Entry {
  readonly start: number;
  readonly end: number;
  readonly time: number;
}

function entriesIn(bytes: Buffer): Entry[] {
  return [...eachEntry(bytes, 0)];
}

/** Returns the first entry after an incomplete line. */
function firstEntry(bytes: Buffer): Entry | undefined {
  const feed = bytes.indexOf(LINE_FEED);
  return feed < 0 ? undefined : eachEntry(bytes, feed + 1).next().value;
}

function* eachEntry(bytes: Buffer, from: number): Generator<Entry, undefined, undefined> {
  for (let start = from; start < bytes.length; ) {
    const feed = bytes.indexOf(LINE_FEED, start);
    const end = feed < 0 ? bytes.length : feed;
    const time = timeIn(bytes.toString('latin1', start, Math.min(end, start + MAX_HEAD_BYTES)));
    if (time !== undefined) {
      yield { start, end, time };
    }
    start = end + 1;
  }
}

function timeIn(line: string): number | undefined {
  const match = TIME.exec(line);
  if (match === null) {
    return undefined;
  }
  const [, date, clock, seconds] = match;
  const time = seconds === undefined ? Date.parse(`${date}T${clock}Z`) : Number(seconds) * 1000;
  return Number.isNaN(time) ? undefined : time;
}
