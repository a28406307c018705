import { ofJson } from '../wrappers/unescaped.ts';

export interface MessageFields {
  readonly fields: ReadonlyMap<string, string>;
  /** End of the message, before the space and its fields. */
  readonly at: number;
}

/**
 * Parses the structured fields at the end of a console entry: ` key=value key="quoted value"`, in the format of zap's logfmt encoder.
 * A value is quoted if it contains a space, a quote or an equals sign, and may be empty. If a message has several lines, the fields are
 * on the last one.
 *
 * The end of the message is not marked, and the message may contain ` word=`. Therefore, the fields are the longest suffix of the line
 * that consists only of fields. If a key is repeated, the last value is used, because the encoder's fields come after the message.
 */
export function splitFields(message: string): MessageFields {
  const line = message.lastIndexOf('\n') + 1;
  let equals = message.indexOf('=', line);
  for (let attempt = 0; attempt < MAX_ATTEMPTS && equals !== -1; attempt += 1) {
    const start = Math.max(line, message.lastIndexOf(' ', equals) + 1);
    const fields = parseFields(message, start);
    if (typeof fields !== 'number') {
      return { fields, at: Math.max(line, start - 1) };
    }
    equals = message.indexOf('=', Math.max(fields, equals + 1));
  }
  return { fields: NONE, at: message.length };
}

/** Fields without quotes and escapes, up to the end of the message. */
const PLAIN_FIELDS = /(?: [^ "=\\\n]+=[^ "=\\\n]*)+$/y;

/**
 * Returns the end of the message if `plainField` can read its fields, as for nearly all lines of a busy node; otherwise -1. This avoids
 * building the map of `splitFields`.
 */
export function plainFieldsAt(message: string): number {
  const at = message.lastIndexOf(' ', message.indexOf('='));
  PLAIN_FIELDS.lastIndex = at;
  return at !== -1 && PLAIN_FIELDS.test(message) ? at : -1;
}

const SPACE = 32;
const EQUALS = 61;

/** @param from the result of `plainFieldsAt` */
export function plainField(message: string, from: number, name: string): string | undefined {
  let start = -1;
  for (let at = message.indexOf(name, from); at !== -1; at = message.indexOf(name, at + name.length)) {
    if (message.charCodeAt(at - 1) === SPACE && message.charCodeAt(at + name.length) === EQUALS) {
      start = at + name.length + 1;
    }
  }
  if (start === -1) {
    return undefined;
  }
  const end = message.indexOf(' ', start);
  return message.slice(start, end === -1 ? message.length : end);
}

/** Parses a line that consists only of fields; undefined for other lines. */
export function wholeLineFields(line: string): ReadonlyMap<string, string> | undefined {
  const fields = parseFields(line, 0);
  return typeof fields === 'number' ? undefined : fields;
}

const NONE: ReadonlyMap<string, string> = new Map();
/** Each attempt starts where the previous one failed. The limit is for lines with many opening quotes. */
const MAX_ATTEMPTS = 32;

const KEY = /^[^ "]+$/;

/** Parses all fields up to the end, or returns the offset of the first text that is not a field. */
function parseFields(text: string, from: number): Map<string, string> | number {
  const fields = new Map<string, string>();
  let at = from;
  while (at < text.length) {
    const equals = text.indexOf('=', at);
    if (equals === -1) {
      return text.length;
    }
    const key = text.slice(at, equals);
    if (!KEY.test(key)) {
      return equals;
    }
    at = equals + 1;
    if (text[at] === '"') {
      const close = closingQuote(text, at + 1);
      if (close === -1) {
        return at + 1;
      }
      fields.set(key, unescape(text.slice(at + 1, close)));
      at = close + 1;
      if ((text[at] ?? ' ') !== ' ') {
        return at;
      }
    } else {
      const space = text.indexOf(' ', at);
      const value = text.slice(at, space === -1 ? undefined : space);
      at += value.length;
      if (/[="]/.test(value)) {
        return at;
      }
      fields.set(key, unescape(value));
    }
    at += 1;
  }
  return fields;
}

function closingQuote(text: string, from: number): number {
  for (let at = from; at < text.length; at += 1) {
    if (text[at] === '\\') {
      at += 1;
    } else if (text[at] === '"') {
      return at;
    }
  }
  return -1;
}

/** The encoder uses the escapes of JSON. */
function unescape(text: string): string {
  return text.includes('\\') ? (ofJson(text) ?? text) : text;
}
