import { formatTime } from '#base/timestamps.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { errorOf } from '../record.ts';
import { reportRefusal } from '../refusalBursts.ts';
import type { FabricState } from '../state.ts';

/**
 * Go's HTTP server, which runs the operations and admin services, logs in its own format. It alone reports that the process cannot accept
 * connections: gRPC retries silently. Its other lines are about one caller, such as a port scanner.
 */
const LINE = /^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d http2?: /;
const TIME_LENGTH = 19;
/** The offsets of all time zones are multiples of this. */
const ZONE_STEP_MS = 15 * 60_000;
/** How much earlier than the last entry a line may be dated. Its time has whole seconds, and other goroutines may log first. */
const EARLY_MS = 60_000;

export const isHttpServerLine = (line: string): boolean => LINE.test(line);

const localTimeOf = (text: string): number =>
  Date.parse(`${text.slice(0, TIME_LENGTH).replaceAll('/', '-').replace(' ', 'T')}Z`);

/** The offset of the node's time zone in milliseconds, if the line of an entry begins with its local time. */
export function utcOffsetOf(line: string, time: string | undefined): number | undefined {
  const local = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/.exec(line.slice(0, 30))?.[0];
  const offset = localTimeOf(local ?? '') - Math.floor(Date.parse(time ?? '') / 1000) * 1000;
  return Number.isNaN(offset) ? undefined : offset;
}

/**
 * The line has local time without a zone. If the zone is unknown, use the zone that puts the line soonest after the last entry.
 * @param latest the time of the last entry
 */
export function httpServerTime(line: string, latest: string, utcOffset: number | undefined): string {
  const local = localTimeOf(line);
  const at = local - (utcOffset ?? Math.floor((local - Date.parse(latest) + EARLY_MS) / ZONE_STEP_MS) * ZONE_STEP_MS);
  return at > Date.parse(latest) && Number.isSafeInteger(at * 1000) ? formatTime(at * 1000) : latest;
}

export function acceptError(line: string, time: string, state: FabricState): TraceRecord | undefined {
  const message = line.slice(TIME_LENGTH + 1);
  return message.startsWith('http: Accept error: ')
    ? reportRefusal({ time, level: 'error', logger: 'go' }, state, errorOf(message))
    : undefined;
}
