import { terminalText } from '#base/terminalText.ts';
import { LOG_MARK } from '#trace/record/logMark.ts';
import { formatGoTime, localTime } from './goTime.ts';
import { integerFormatter, textFormatter } from './goVerb.ts';
import { type Level, type LogEntry, logfmt } from './logEntry.ts';

/** An invalid `FABRIC_LOGGING_FORMAT`. */
export class LogFormatError extends Error {
  override readonly name = 'LogFormatError';
  readonly code = 'bad_log_format';
}

type Part = (entry: LogEntry) => string;

const COLOURS: Readonly<Record<Level, number>> = { debug: 36, info: 34, warn: 33, error: 31, fatal: 35 };
const COLOUR_OPTIONS: ReadonlyMap<string, Part> = new Map<string, Part>([
  ['', ({ level }) => `\u001b[${COLOURS[level]}m`],
  ['bold', ({ level }) => `\u001b[${COLOURS[level]};1m`],
  ['reset', () => '\u001b[0m'],
]);

/** Each verb gets the text after its colon, and returns null if that is invalid. */
const VERBS: Readonly<Record<string, (option: string) => Part | null>> = {
  color: (option) => COLOUR_OPTIONS.get(option) ?? null,
  id: (option) => {
    const format = integerFormatter(option || 'd');
    let written = 0;
    return format && (() => format(++written));
  },
  level: text(({ level }) => level.toUpperCase()),
  message: text(({ message }) => inertText(message.replace(/\n+$/, ''))),
  module: text(({ logger }) => inertText(logger)),
  shortfunc: text(() => LOG_MARK.value),
  time: (option) => (entry) => formatGoTime(option || '2006-01-02T15:04:05.999Z07:00', localTime(entry.time)),
};
const VERB = new RegExp(`%\\{(${Object.keys(VERBS).join('|')})(?::([^}\\n]*))?\\}`, 'g');

/**
 * Compiles a format such as `%{time:15:04:05} %{level:.4s} %{message}`. As in Go Fabric, an unknown verb is plain text, and the fields follow.
 * @throws LogFormatError
 */
export function compileFormatString(format: string): Part {
  const parts: Part[] = [];
  const verbs = [...format.matchAll(VERB)];
  // The logger gets a prefix by which the collector tells FTL's entries from Go's, because request text can imitate the last field's
  // marker.
  const prefix = verbs.some(({ 1: verb }) => verb === 'shortfunc') ? '' : `${LOG_MARK.value}.`;
  let done = 0;
  for (const { 0: whole, 1: verb = '', 2: option = '', index } of verbs) {
    const part = VERBS[verb]!(option);
    if (part === null) {
      throw new LogFormatError(`FABRIC_LOGGING_FORMAT has an invalid ${verb} option: ${whole}`);
    }
    const before = format.slice(done, index);
    parts.push(() => before, part);
    done = index + whole.length;
  }
  const rest = format.slice(done);
  return (entry) => {
    const named = { ...entry, logger: `${prefix}${entry.logger}` };
    return `${parts.map((part) => part(named)).join('')}${rest} ${withoutEntries(logfmt(entry.fields))}`;
  };
}

function text(read: Part): (option: string) => Part | null {
  return (option) => {
    const format = textFormatter(option || 's');
    return format && ((entry) => format(read(entry)));
  };
}

/** Messages quote requests and the output of chaincode, so line breaks and control characters are escaped. */
function inertText(message: string): string {
  return withoutEntries(terminalText(message));
}

/** Escapes the arrow of `[logger] function -> `, because log parsers would recognise an entry even in the middle of a line. */
function withoutEntries(line: string): string {
  return line.replaceAll(/(\] \S+ -)>/g, String.raw`$1\u003e`);
}
