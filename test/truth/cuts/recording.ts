import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { common } from '@hyperledger/fabric-protos';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { vectorPath } from '../../kit/setup/vectorPath.ts';
import { filterLevel, LOGGING_SPECS } from '../filterLevel.ts';

/** The recorded networks from which cuts are taken. */
export const CUT_RECORDINGS = ['fabric-v2.5.9', 'field-two-channels', 'fabric-incidents', 'fabric-v3.1.5'] as const;
/** The recordings that come with a list of the injected faults. */
export const INCIDENT_RECORDINGS = ['fabric-incidents', 'fabric-incidents-bft', 'fabric-incidents-v2.5'] as const;
export type CutRecording = (typeof CUT_RECORDINGS | typeof INCIDENT_RECORDINGS)[number];

/** `info` simulates a log without debug lines. `warnings` and `calm` simulate a log that a user has filtered. */
export const CUT_LEVELS = {
  all: 'as recorded',
  info: 'info level',
  warnings: 'warnings alone',
  calm: 'info lines alone',
};
export type CutLevel = keyof typeof CUT_LEVELS;

/** One line of a log with the time of its entry; lines that continue an entry have its time. */
export interface RecordedLine {
  readonly at: number;
  readonly text: string;
  readonly isEntry: boolean;
}

export interface RecordedLog {
  /** The file name without its extensions, which a collector uses until the log reveals the node's name. */
  readonly name: string;
  readonly lines: Readonly<Record<CutLevel, readonly RecordedLine[]>>;
}

export interface RecordedBlock {
  readonly number: number;
  readonly channel: string;
  /** The block's records, for a peer's copy and for an orderer's copy. */
  readonly records: Readonly<Record<'peer' | 'orderer', readonly StoredRecord[]>>;
}

export interface Recording {
  readonly name: CutRecording;
  readonly logs: readonly RecordedLog[];
  readonly blocks: readonly RecordedBlock[];
  /** The times of all entries at info level, ascending. Cuts are placed among these, so that busy periods are cut more often. */
  readonly moments: readonly number[];
}

const read = new Map<CutRecording, Recording>();

export function readRecording(name: CutRecording): Recording {
  const known = read.get(name);
  if (known !== undefined) {
    return known;
  }
  const folder = vectorPath(name);
  const logs = readdirSync(join(folder, 'logs'))
    .toSorted()
    .map((file) => readLog(join(folder, 'logs', file)));
  const blocks = readdirSync(join(folder, 'blocks')).map((file) => readBlock(join(folder, 'blocks', file)));
  const moments = logs.flatMap(({ lines }) => lines.info.filter(({ isEntry }) => isEntry).map(({ at }) => at));
  const recording: Recording = {
    name,
    logs,
    blocks: blocks.toSorted((a, b) => (a.channel < b.channel ? -1 : a.channel > b.channel ? 1 : a.number - b.number)),
    moments: moments.toSorted((a, b) => a - b),
  };
  read.set(name, recording);
  return recording;
}

function plainBytes(path: string): Buffer {
  const bytes = readFileSync(path);
  return path.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

function readLog(path: string): RecordedLog {
  const name = basename(basename(path, '.gz'), '.log');
  const all = plainBytes(path).toString('utf8').trimEnd().split('\n');
  const { peer, orderer } = LOGGING_SPECS.info;
  const info = filterLevel(all, /^(orderer|sort)/.test(name) ? orderer : peer);
  const warnings = filterLevel(info, 'warning');
  const loud = new Set(warnings);
  const calm = info.filter((line) => !loud.has(line));
  return { name, lines: { all: timed(all), info: timed(info), warnings: timed(warnings), calm: timed(calm) } };
}

/** These match an entry's own time in the console format and in JSON, but not a time within its text or a continuation line. */
const CONSOLE = /^.{0,10}?(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3}) /;
const JSON_LINE = /^\{[^{]*?"ts":(\d+\.\d+)/;

function timeOf(line: string): number | null {
  const console = CONSOLE.exec(line);
  if (console !== null) {
    return Date.parse(`${console[1]}T${console[2]}Z`);
  }
  const json = JSON_LINE.exec(line);
  return json === null ? null : Math.floor(Number(json[1]) * 1000);
}

function timed(lines: readonly string[]): RecordedLine[] {
  let at = 0;
  return lines.map((text) => {
    const time = timeOf(text);
    at = time ?? at;
    return { at, text, isEntry: time !== null };
  });
}

function readBlock(path: string): RecordedBlock {
  const bytes = plainBytes(path);
  const records = { peer: new BlockSource().decode(bytes), orderer: new BlockSource().decode(asOrdered(bytes)) };
  const { channel, block } = records.peer[0]!.record.ftl;
  return { number: block!.number, channel: channel!, records };
}

/** Returns the block as an orderer stores it, without the validation codes and commit hash that a peer adds. */
function asOrdered(bytes: Uint8Array): Uint8Array {
  const block = common.Block.deserializeBinary(bytes);
  const metadata = block.getMetadata()!;
  const kept = metadata.getMetadataList_asU8();
  const { TRANSACTIONS_FILTER, COMMIT_HASH } = common.BlockMetadataIndex;
  for (const index of [TRANSACTIONS_FILTER, COMMIT_HASH]) {
    if (index < kept.length) {
      kept[index] = new Uint8Array();
    }
  }
  metadata.setMetadataList(kept);
  return block.serializeBinary();
}
