import type { LogLine } from '../containers/platform.ts';
import type { Inspection } from './inspection.ts';

/** No Fabric node writes its log faster than this, even at debug level. */
const MAX_BYTES_PER_MS = 10_000;
/** The file size of the driver `local` if `max-size` is not set. Without that option, `json-file` never rotates. */
const LOCAL_SIZE = '20m';
const UNITS = ['', 'k', 'm', 'g'];

/** The shortest time in which the container can fill one file of its log; null if the log is not rotated. */
export function fileTimeOf({ HostConfig: { LogConfig: log } }: Inspection): number | null {
  // For log drivers that cannot be read, the engine serves a cached copy, which it rotates as the driver `local` does.
  const size =
    log?.Type === 'json-file' || log?.Type === 'journald'
      ? log.Config?.['max-size']
      : (log?.Config?.[log.Type === 'local' ? 'max-size' : 'cache-max-size'] ?? LOCAL_SIZE);
  const [, amount, unit = ''] = /^([\d.]+) ?([kmg])?/.exec(size?.toLowerCase() ?? '') ?? [];
  return amount === undefined ? null : (Number(amount) * 1000 ** UNITS.indexOf(unit)) / MAX_BYTES_PER_MS;
}

/** The engine's time. It is this machine's time, unless the `Date` header (whole seconds) proves an offset. */
export function engineClock(date: string | undefined, requestedAt: number, answeredAt: number): (at: number) => number {
  const second = Date.parse(date ?? '');
  const offset = Math.min(Math.max(0, second - answeredAt), second + 1000 - requestedAt) || 0;
  return (at) => at + offset;
}

/**
 * Docker follows a log file to its end, and then opens the current file. If the reader is a whole file behind, the files in between are
 * skipped, and only the engine's own log says so. A new request reads all files that are kept, and reveals a gap if they are gone.
 *
 * Returns a test for the lines of one request, which is true when the request must be replaced. A skip needs a pause between two lines in
 * which a file can be filled, and the earlier line must have arrived after the later one was written. All times are the engine's.
 */
export function skipDetector(fileTimeMs: number, requestedAt: number): (line: LogLine, arrivedAt: number) => boolean {
  let last = { writtenAt: Infinity, arrivedAt: -Infinity };
  return ({ time }, arrivedAt) => {
    const [before, writtenAt] = [last, Date.parse(time)];
    last = { writtenAt, arrivedAt };
    // The engine opens all files at the start of a request, so it skips no line that they contained at that time.
    return writtenAt > requestedAt && writtenAt - before.writtenAt >= fileTimeMs && before.arrivedAt > writtenAt;
  };
}
