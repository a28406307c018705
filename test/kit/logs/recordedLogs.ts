import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { TraceRecord } from '#trace/record/record.ts';
import type { DeadLetter, StreamDecoder } from '#collector/decoders/decoder.ts';
import { fabricLog } from '#collector/decoders/fabricLog/fabricLog.ts';
import { vectorPath } from '../setup/vectorPath.ts';

/** Logs of real networks, for the decoders' tests. */

export interface RecordedLog {
  /** The file's name without its extension, e.g. `peer0.org1`. */
  readonly node: string;
  readonly lines: readonly string[];
}

export type Network = 'fabric-v3.1.5' | 'fabric-v2.5.9';

export function recordedLogs(network: Network, recordings?: string): RecordedLog[] {
  const folder = recordings === undefined ? vectorPath(network, 'logs') : `${recordings}/${network}/logs`;
  return readdirSync(folder)
    .toSorted()
    .map((file) => {
      const bytes = readFileSync(`${folder}/${file}`);
      const text = (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
      return { node: file.replace(/\.log(\.gz)?$/, ''), lines: text.split('\n').slice(0, -1) };
    });
}

export interface ScenarioTransaction {
  readonly txId: string;
  readonly via: string;
  readonly observed: string;
  readonly block?: number;
}

export function scenario(network: Network): ScenarioTransaction[] {
  const parsed = JSON.parse(readFileSync(vectorPath(network, 'scenario.json'), 'utf8')) as {
    steps: { transactions?: ScenarioTransaction[] }[];
  };
  return parsed.steps.flatMap((step) => step.transactions ?? []);
}

export interface RecordedBlock {
  readonly block: number;
  readonly transactions: readonly {
    readonly index: number;
    readonly txId: string;
    readonly type: string;
    readonly validationCode: string;
  }[];
}

/** Returns the expected content of the blocks, in order. */
export function recordedBlocks(network: Network): RecordedBlock[] {
  const parsed = JSON.parse(readFileSync(vectorPath(network, 'validation.json'), 'utf8')) as {
    blocks: RecordedBlock[];
  };
  return parsed.blocks;
}

export interface DecodedLog {
  readonly records: TraceRecord[];
  readonly dead: DeadLetter[];
}

/** Checks that no field of a record is undefined, because JSON would drop it. */
function requireValues(part: object): void {
  for (const [key, value] of Object.entries(part) as [string, unknown][]) {
    if (value === undefined) {
      throw new Error(`${key} has no value in ${JSON.stringify(part)}`);
    }
    if (typeof value === 'object' && value !== null) {
      requireValues(value);
    }
  }
}

/** Decodes all lines of a stream. */
export function decodeAll(lines: Iterable<string>, decoder: StreamDecoder): DecodedLog {
  const records: TraceRecord[] = [];
  const dead: DeadLetter[] = [];
  for (const line of lines) {
    const decoded = decoder.line(line);
    records.push(...decoded.records);
    if (decoded.dead !== undefined) {
      dead.push(decoded.dead);
    }
  }
  const rest = decoder.flush();
  records.push(...rest.records);
  records.forEach(requireValues);
  if (rest.dead !== undefined) {
    dead.push(rest.dead);
  }
  return { records, dead };
}

/** Decodes the lines of a Go Fabric log. */
export function decodeFabric(lines: Iterable<string>, fallbackName = 'node'): DecodedLog {
  return decodeAll(lines, fabricLog.create({ fallbackName }));
}
