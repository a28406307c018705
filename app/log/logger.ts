import { writeSync } from 'node:fs';
import { isatty } from 'node:tty';
import { type Logger, pino } from 'pino';
import { withOptionNames } from '#trace/texts/optionNames.ts';
import { LogDestination } from './logDestination.ts';
import { formatLogLine } from './logLine.ts';

/** Clears a progress bar from the line. The bar is drawn again. */
const CLEAR_LINE = '\r\u001b[K';
const forPeople = (line: string): string => `${CLEAR_LINE}${formatLogLine(line) ?? line.trimEnd()}\n`;

let format = isatty(2) ? forPeople : (line: string): string => line;

/** Shared by all loggers of this process. */
const standardError = new LogDestination(2, writeSync, (line) => format(line));

/** Sets the format of all later lines of this process. @param convert gets a line as JSON */
export function setLogFormat(convert: (line: string) => string): void {
  format = convert;
}

/**
 * FTL's own log goes to standard error, because standard output is for the results of a command. It is JSON unless standard error is a
 * terminal.
 */
export function createLogger(level: string): Logger {
  const serializers = { msg: (message: unknown) => (typeof message === 'string' ? withOptionNames(message) : message) };
  return pino({ level, base: null, timestamp: pino.stdTimeFunctions.isoTime, serializers }, standardError);
}

/** The number of lost log lines since the start. */
export const lostLogLines = (): number => standardError.lost;
