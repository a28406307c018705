import { terminalJson } from '#base/terminalText.ts';
import { LOG_MARK } from '#trace/record/logMark.ts';
import { compileFormatString } from './formatString.ts';
import { type Field, type LogEntry, logfmt, readEntry } from './logEntry.ts';

const MARK: Field = [LOG_MARK.key, LOG_MARK.value];
/** Fields with these keys get an underscore, because Elasticsearch refuses a key that occurs twice. */
const RESERVED: ReadonlySet<string> = new Set(['ts', 'name', 'stacktrace', LOG_MARK.key]);

/**
 * Returns the conversion of pino's lines to a value of `FABRIC_LOGGING_FORMAT`: `json`, `logfmt` or a format string. Unlike Go Fabric's,
 * an entry is always one line.
 * @param defaultLogger for entries without a logger
 * @throws LogFormatError
 */
export function fabricFormat(format: string, defaultLogger: string): (line: string) => string {
  const encode = encoderOf(format);
  return (line) => `${encode(readEntry(line, defaultLogger))}\n`;
}

function encoderOf(format: string): (entry: LogEntry) => string {
  if (format === 'json') {
    return (entry) => {
      const fields: Field[] = [['level', entry.level], ['ts', secondsOf(entry)], ...afterTime(entry)];
      return `{${fields.map(([key, value]) => `${terminalJson(key)}:${terminalJson(value)}`).join(',')}}`;
    };
  }
  if (format === 'logfmt') {
    return (entry) => logfmt([['ts', secondsOf(entry)], ['level', entry.level], ...afterTime(entry)]);
  }
  const encode = compileFormatString(format);
  return (entry) => encode({ ...entry, fields: [...entry.fields, MARK] });
}

const secondsOf = ({ time }: LogEntry): number => time.getTime() / 1000;

function afterTime({ logger, message, fields, stack }: LogEntry): Field[] {
  return [
    ['name', logger],
    ['msg', message],
    ...fields.map(([key, value]): Field => [RESERVED.has(key) ? `_${key}` : key, value]),
    ...(stack === undefined ? [] : [['stacktrace', stack] as const]),
    MARK,
  ];
}
