import { isObject } from '#base/json.ts';
import { terminalJson } from '#base/terminalText.ts';

export type Level = 'debug' | 'info' | 'warn' | 'error' | 'fatal';
export type Field = readonly [key: string, value: unknown];

/** A log entry, with the fields that Fabric's log formats support. */
export interface LogEntry {
  readonly time: Date;
  readonly level: Level;
  readonly logger: string;
  readonly message: string;
  readonly fields: readonly Field[];
  /** The stack of the error in an entry of level error or above. */
  readonly stack: string | undefined;
}

interface PinoEntry extends Record<string, unknown> {
  readonly level: number;
  readonly time: string;
  readonly msg?: string;
  readonly logger?: string;
}

const LEVELS: Readonly<Record<number, Level>> = { 30: 'info', 40: 'warn', 50: 'error', 60: 'fatal' };

/** @param line as pino writes it */
export function readEntry(line: string, defaultLogger: string): LogEntry {
  const { level, time, msg = '', logger = defaultLogger, err, ...fields } = JSON.parse(line) as PinoEntry;
  const { message: error = err, stack } = isObject(err) ? err : {};
  return {
    time: new Date(time),
    level: LEVELS[level] ?? 'debug',
    logger,
    message: msg,
    fields: Object.entries(error === undefined ? fields : { ...fields, error }),
    stack: level >= 50 && typeof stack === 'string' ? stack : undefined,
  };
}

/** Writes `key=value` pairs. Values are quoted and escaped like JSON where needed, so none can end its field or its line. */
export function logfmt(fields: readonly Field[]): string {
  return fields.map(([key, value]) => `${key.replaceAll(/[^\w.-]/g, '')}=${logfmtValue(value)}`).join(' ');
}

function logfmtValue(value: unknown): string {
  const text = plainText(value);
  const quoted = terminalJson(text);
  return /[ ="]/.test(text) || quoted.length !== text.length + 2 ? quoted : text;
}

function plainText(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(plainText).join(',')}]`;
  }
  return typeof value === 'string' ? value : JSON.stringify(value);
}
