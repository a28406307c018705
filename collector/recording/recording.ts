import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { DAY_MS } from '#base/timeUnits.ts';
import { BlockView } from '#fabric/protos/blockView.ts';

/** A log line of a recorded node. */
export interface RecordedLine {
  /** Time of the line in milliseconds since 1970. */
  readonly at: number;
  /** File name without `.gz`. */
  readonly file: string;
  readonly text: string;
}

export interface Recording {
  /** Sorted by time. Lines without a timestamp follow the previous line. */
  readonly lines: readonly RecordedLine[];
  /** Raw blocks by number. */
  readonly blocks: ReadonlyMap<number, Buffer>;
}

const TIMED = /"ts":(\d+(?:\.\d+)?)/;
const CONSOLE_TIME = /(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3}) UTC/;

/**
 * Reads a recorded network: `logs/*.log[.gz]` and `blocks/*_<number>.pb[.gz]`.
 * @throws Error of the file system if the folder does not exist
 */
export function readRecording(folder: string): Recording {
  const lines: RecordedLine[] = [];
  for (const name of readdirSync(join(folder, 'logs'))
    .filter((entry) => /\.log(\.gz)?$/.test(entry))
    .toSorted()) {
    const file = basename(name, '.gz');
    let at = 0;
    for (const text of unpack(join(folder, 'logs', name))
      .toString('utf8')
      .split('\n')) {
      if (text === '') {
        continue;
      }
      at = timeOf(text) ?? at;
      lines.push({ at, file, text });
    }
  }
  lines.sort((a, b) => a.at - b.at);
  const blocks = new Map<number, Buffer>();
  for (const name of readdirSync(join(folder, 'blocks'))) {
    const number = /_(\d+)\.(?:pb|block)(?:\.gz)?$/.exec(name)?.[1];
    if (number !== undefined) {
      blocks.set(Number(number), unpack(join(folder, 'blocks', name)));
    }
  }
  return { lines, blocks };
}

/** Returns the timestamp of a line in milliseconds; null for continuation lines. */
export function timeOf(line: string): number | null {
  const seconds = TIMED.exec(line)?.[1];
  if (seconds !== undefined) {
    return Number(seconds) * 1000;
  }
  const match = CONSOLE_TIME.exec(line);
  return match ? Date.parse(`${match[1]}T${match[2]}Z`) : null;
}

/** Shifts the timestamp of a line by `shift` milliseconds. */
export function shiftLine(line: string, shift: number): string {
  if (line.startsWith('{')) {
    return line.replace(TIMED, (_, seconds: string) => `"ts":${(Number(seconds) + shift / 1000).toFixed(6)}`);
  }
  return line.replace(CONSOLE_TIME, (_, date: string, time: string) => {
    const moved = new Date(Date.parse(`${date}T${time}Z`) + shift).toISOString();
    return `${moved.slice(0, 10)} ${moved.slice(11, 23)} UTC`;
  });
}

/** The page warns this long before a certificate expires. */
const WARNING_MS = 90 * DAY_MS;

/**
 * A replay moves the logs to the present, but it cannot move the signed certificates. Explains the warnings that result from this, or
 * returns null while there are none.
 */
export function expiryNotice({ blocks }: Pick<Recording, 'blocks'>, now: number): string | null {
  const genesis = blocks.get(0);
  const organizations = (genesis && BlockView.fromBytes(genesis).envelopes[0]?.config?.organizations) ?? [];
  const authorities = organizations.flatMap(({ rootCertificates }) => rootCertificates);
  const end = Math.min(...authorities.map(({ x509 }) => x509.validToDate.getTime()));
  if (end - now > WARNING_MS) {
    return null;
  }
  const day = new Date(end).toISOString().slice(0, 10);
  return `The recording's certificates are valid only until ${day}, and the replay moves its logs to the present. Ignore the warnings about their expiry: they were valid when the network was recorded.`;
}

function unpack(path: string): Buffer {
  const bytes = readFileSync(path);
  return bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes;
}
