import type { LogLine, LogRequest } from '../containers/platform.ts';
import { type ApiClient, nullIfStatus } from './apiClient.ts';
import { streamLines } from './streamLines.ts';

/** How long a log may be silent before FTL connects again. */
export interface Silence {
  /** The limit after lines have arrived. A kubelet may stall when it rotates a file, within 10 s of the line that filled the file. */
  readonly afterLinesMs: number;
  readonly idleMs: number;
}

const SILENCE: Silence = { afterLinesMs: 15_000, idleMs: 120_000 };
const RIGHT = { verb: 'get', resource: 'pods/log' } as const;
const STAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) /;

/** Parses a line; null if it has no time. Kubelets write the time in their machine's zone, and old kubelets drop trailing zeros. */
export function parseLogLine(line: string): LogLine | null {
  const [stamp, seconds, fraction = '', zone] = STAMP.exec(line) ?? [];
  if (stamp === undefined) {
    return null;
  }
  const utc = zone === 'Z' ? seconds : new Date(`${seconds}${zone}`).toISOString().slice(0, 19);
  return { time: `${utc}.${fraction.padEnd(9, '0')}Z`, text: line.slice(stamp.length) };
}

/** Requests zero lines of a log. A refusal or a missing container also counts as a response. */
export async function pingLog(
  api: ApiClient,
  { pod, container }: { readonly pod: string; readonly container: string },
  signal: AbortSignal,
): Promise<void> {
  const request = { ...RIGHT, path: `/pods/${pod}/log`, query: { container, tailLines: '0' }, signal };
  await Array.fromAsync(api.stream(request, () => SILENCE.afterLinesMs)).catch(nullIfStatus(400, 403, 404));
  signal.throwIfAborted();
}

export async function* podLog(
  api: ApiClient,
  { pod, container, hasExited }: { readonly pod: string; readonly container: string; readonly hasExited: boolean },
  { since, previous, signal }: LogRequest,
  silence = SILENCE,
): AsyncGenerator<readonly LogLine[]> {
  const query = {
    container,
    timestamps: 'true',
    ...(previous ? { previous: 'true' } : { follow: 'true' }),
    ...(since !== null && { sinceTime: `${since.slice(0, 19)}Z` }),
  };
  let silenceMs = silence.idleMs;
  const body = api.stream({ ...RIGHT, path: `/pods/${pod}/log`, query, signal }, () => silenceMs);
  // Drop the incomplete last line of a running process, because the next request returns it whole.
  for await (const texts of streamLines(body, (rest) => previous === true || hasExited || !/^\d/.test(rest))) {
    const parsed = texts.map(parseLogLine);
    const lines = parsed.filter((line) => line !== null);
    if (lines.some(({ time }) => time > (since ?? ''))) {
      silenceMs = silence.afterLinesMs;
    }
    if (lines.length > 0) {
      yield lines;
    }
    // A last line without a time is an error, such as "too many open files", that the kubelet appended after sending status 200.
    if (parsed.at(-1) === null) {
      throw api.problem(RIGHT, 500, texts.at(-1)!);
    }
  }
}
