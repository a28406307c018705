import { createStreamDecoder } from '#collector/decoders/registry.ts';
import { contentId } from '#collector/pipeline/recordId.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import type { CutLevel, CutRecording, RecordedLog, Recording } from './recording.ts';

/** The last position in a recording. Positions count from 0. */
export const END = 10_000;

/** A range of positions in a recording, with an exclusive end. Each step covers about the same amount of activity. */
export type Range = readonly [from: number, to: number];

/** The part of one node's log that a cut keeps. */
export interface LogCut {
  readonly log: string;
  readonly level: CutLevel;
  readonly range: Range;
  /** A range in the middle of the log that is missing. */
  readonly hole: Range | null;
}

/** The part of a recorded network's logs and blocks that a user has. */
export interface Cut {
  readonly recording: CutRecording;
  readonly logs: readonly LogCut[];
  /** The ranges of blocks that were fetched from a peer and from an orderer, or null for none. */
  readonly blocks: Readonly<Record<'peer' | 'orderer', Range | null>>;
}

/** The cut that keeps the whole recording. */
export const wholeCut = ({ name, logs }: Recording): Cut => ({
  recording: name,
  logs: logs.map(({ name: log }) => ({ log, level: 'all', range: [0, END], hole: null })),
  blocks: { peer: [0, END], orderer: null },
});

/** Holes are at least this long, like the loss of a file or a shipper's outage. FTL cannot notice that single lines are missing. */
const SHORTEST_HOLE_MS = 2000;

/**
 * A peer logs its block source once, and that stays true until the next such line. FTL cannot notice that this line is missing, so holes
 * never remove it.
 */
const SUBSCRIBES = /Pulling next blocks from ordering service|BlockReceiver starting/;

/** Times (milliseconds) of a range, the end excluded. */
export function timesOf({ moments }: Recording, [from, to]: Range): readonly [from: number, to: number] {
  const at = (part: number) =>
    part >= END ? Infinity : part <= 0 ? -Infinity : moments[Math.floor((part * moments.length) / END)]!;
  return [at(from), at(Math.max(from, to))];
}

/** Returns the records that a collector creates from a cut. */
export function recordsOfCut(recording: Recording, cut: Cut): StoredRecord[] {
  const records = new Map<string, StoredRecord>();
  for (const log of cut.logs) {
    for (const stored of logRecords(recording, log)) {
      records.set(stored.id, stored);
    }
  }
  for (const copy of ['peer', 'orderer'] as const) {
    const range = cut.blocks[copy];
    if (range === null) {
      continue;
    }
    for (const block of blocksIn(recording, range)) {
      for (const stored of block.records[copy]) {
        if (!records.has(stored.id)) {
          records.set(stored.id, stored);
        }
      }
    }
  }
  return [...records.values()];
}

/** Returns the same fraction of each channel's blocks. */
export function blocksIn({ blocks }: Recording, [from, to]: Range): Recording['blocks'] {
  const heights = new Map<string, number>();
  for (const { channel, number } of blocks) {
    heights.set(channel, Math.max(heights.get(channel) ?? 0, number + 1));
  }
  return blocks.filter(({ channel, number }) => {
    const place = (number * END) / heights.get(channel)!;
    return from <= place && place < to;
  });
}

/** A cache of decoded whole logs, by name and level, because most cuts contain some. */
const decoded = new WeakMap<RecordedLog, Map<CutLevel, readonly StoredRecord[]>>();

function logRecords(recording: Recording, { log, level, range, hole }: LogCut): readonly StoredRecord[] {
  const recorded = recording.logs.find(({ name }) => name === log)!;
  const [from, to] = timesOf(recording, range);
  const [holeFrom, holeTo] = hole === null ? [Infinity, Infinity] : timesOf(recording, hole);
  const holeUntil = Math.max(holeTo, holeFrom + SHORTEST_HOLE_MS);
  const whole = from === -Infinity && to === Infinity && holeFrom === Infinity;
  const known = decoded.get(recorded) ?? new Map<CutLevel, readonly StoredRecord[]>();
  decoded.set(recorded, known);
  const before = whole ? known.get(level) : undefined;
  if (before !== undefined) {
    return before;
  }

  const decoder = createStreamDecoder('auto', { fallbackName: log });
  const records: TraceRecord[] = [];
  for (const { at, text } of recorded.lines[level]) {
    if (at < from || at >= to || (at >= holeFrom && at < holeUntil && !SUBSCRIBES.test(text))) {
      continue;
    }
    records.push(...decoder.line(text).records);
  }
  records.push(...decoder.flush().records);
  const stored = records.map((record, at) => ({ id: contentId(`${log} ${at}`, JSON.stringify(record)), record }));
  if (whole) {
    known.set(level, stored);
  }
  return stored;
}
