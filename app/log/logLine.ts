import { styleText } from 'node:util';
import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { formatDuration } from '#base/duration.ts';
import { terminalText } from '#base/terminalText.ts';

/** A log entry in pino's format. Only the message of an error is shown. */
const Entry = z.looseObject({
  level: z.number(),
  time: z.iso.datetime(),
  msg: z.string().default(''),
  logger: z.string().optional(),
  'log.logger': z.string().optional(),
  // Other values are accepted too, because JavaScript can throw values that are not errors.
  err: z.union([z.object({ message: z.string() }).transform(({ message }) => message), z.unknown()]).optional(),
});

/** The fields that hold a duration, each with the number of microseconds in its unit. */
const DURATIONS: Readonly<Record<string, number>> = { delay: 1000, 'event.duration': 0.001 };

const LEVELS = [
  { from: 50, name: 'error', colour: 'red' },
  { from: 40, name: 'warn', colour: 'yellow' },
  { from: 30, name: 'info', colour: 'cyan' },
  { from: 20, name: 'debug', colour: 'dim' },
  { from: 0, name: 'trace', colour: 'dim' },
] as const;

/**
 * Formats a log line for a terminal: time (UTC), level, logger, message, and in brackets the fields that the message does not contain.
 * @param line without its line feed
 * @returns null if the line is not from FTL's log
 */
export function formatLogLine(line: string): string | null {
  const read = Entry.safeParse(tryParseJson(line));
  if (!read.success) {
    return null;
  }
  const { level, time, msg, 'log.logger': ecsLogger, logger = ecsLogger, err, ...fields } = read.data;
  const rest = Object.entries({ ...fields, error: err })
    .map(([name, value]) => ({ name, text: fieldText(name, value) }))
    .filter(({ text }) => text !== undefined && text !== '' && !isRepeated(text, msg))
    .map(({ name, text }) => `${name}: ${text}`);
  const { name, colour } = LEVELS.find(({ from }) => level >= from) ?? LEVELS[4];
  const text = `${logger === undefined ? '' : `[${logger}] `}${msg}${rest.length === 0 ? '' : ` (${rest.join(', ')})`}`;
  return `${time.slice(11, 19)}Z ${styleText(colour, name.padEnd(5), { stream: process.stderr })} ${terminalText(text)}`;
}

function fieldText(name: string, value: unknown): string | undefined {
  const unit = DURATIONS[name];
  if (unit !== undefined && typeof value === 'number') {
    return formatDuration(value * unit);
  }
  if (Array.isArray(value)) {
    return `[${value.map((item) => fieldText(name, item)).join(', ')}]`;
  }
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([key, inner]) => `${key}: ${fieldText(key, inner)}`);
    return `(${fields.join(', ')})`;
  }
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** A short value must match a whole word, because it may be part of a path or an address by chance. */
function isRepeated(text: string, msg: string): boolean {
  return text.length > 3 ? msg.includes(text) : msg.split(/\W+/).includes(text);
}
