import { isUtf8 } from 'node:buffer';
import { tryOr } from '#base/tryOr.ts';
import { sortedKeys } from '../keyOrder.ts';

/** JSON as Go's `encoding/json` reads and writes it. A Go peer passes every value through it on the way to and from CouchDB. */

export type JsonObject = Record<string, unknown>;

/** A number with the digits that CouchDB sent. */
export class NumberText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export interface ReadObject {
  readonly fields: JsonObject;
  /** A number exceeds float64. Go then reports an error, but keeps the fields, with null for that number. */
  readonly overflows: boolean;
}

const MAX_DEPTH = 10_000;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];
const NUMBER = /[\d.eE+-]+/y;
/** Escapes are matched from the left, so that the second backslash of `\\` does not start an escape. */
const ESCAPE = /\\ud[89ab][\da-f]{2}\\ud[c-f][\da-f]{2}|(\\ud[89a-f][\da-f]{2})|\\\\/gi;

/** Null unless the bytes are a JSON object. Broken characters become U+FFFD, and the last of two equal names wins. */
export function readGoObject(bytes: Uint8Array): ReadObject | null {
  if (bytes.find((byte) => byte > 0x20) !== 0x7b) {
    return null;
  }
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const isBroken = !isUtf8(buffer);
  // Check the JSON syntax before the slow UTF-8 repair, because one binary value in 256 begins with a brace.
  if (isBroken && parseObject(buffer.toString('latin1')) === null) {
    return null;
  }
  let text = (isBroken ? mendUtf8(buffer) : buffer).toString();
  if (text.includes('\\')) {
    // Replace lone surrogates only after a lower-case `\u`, because `\U` is not an escape and must stay an error.
    text = text.replaceAll(ESCAPE, (all, lone?: string) => (lone?.[1] === 'u' ? '\ufffd' : all));
  }
  const fields = parseObject(text);
  if (fields === null) {
    return null;
  }
  const { depth, overflows } = measure(text);
  return depth > MAX_DEPTH ? null : { fields, overflows };
}

function parseObject(text: string): JsonObject | null {
  return tryOr(() => JSON.parse(text) as JsonObject, null);
}

/**
 * Go replaces each byte of a broken sequence with U+FFFD. Node replaces the whole sequence, but treats each 0xff as a separate sequence.
 */
function mendUtf8(bytes: Buffer): Buffer {
  const mended = Buffer.from(bytes);
  for (let at = 0; at < bytes.length; ) {
    const first = bytes[at] as number;
    const size = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (first < 0x80) {
      at++;
    } else if (first >= 0xc2 && (bytes[at + 1] ?? 0) >> 6 === 2 && isUtf8(bytes.subarray(at, at + size))) {
      at += size;
    } else {
      mended[at++] = 0xff;
    }
  }
  return mended;
}

/** Scans the text instead of the parsed object, because Go also fails on a value that a later field of the same name replaces. */
function measure(json: string): { readonly depth: number; readonly overflows: boolean } {
  let [open, depth, overflows] = [0, 0, false];
  for (let at = 0; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === QUOTE) {
      for (at++; json.charCodeAt(at) !== QUOTE; at++) {
        at += json.charCodeAt(at) === BACKSLASH ? 1 : 0;
      }
    } else if (code === 0x7b || code === 0x5b) {
      depth = Math.max(depth, ++open);
    } else if (code === 0x7d || code === 0x5d) {
      open--;
    } else if (code >= 0x30 && code <= 0x39) {
      NUMBER.lastIndex = at;
      overflows ||= Number(NUMBER.exec(json)?.[0]) === Infinity;
      at = Math.max(at, NUMBER.lastIndex - 1);
    }
  }
  return { depth, overflows };
}

const NOT_A_SMALL_INTEGER = /[:,[]\s*(?:-?\d+[.eE]|-?\d{16}|-0)/;

/** Parses an answer of CouchDB. A number that JavaScript would write with other digits becomes a {@link NumberText}. */
export function parseKeepingNumbers(text: string): unknown {
  if (NOT_A_SMALL_INTEGER.test(text)) {
    try {
      return JSON.parse(text, (_, value: unknown, context?: { source?: string }) =>
        typeof value === 'number' && context?.source !== undefined && context.source !== String(value)
          ? new NumberText(context.source)
          : value,
      );
    } catch (error) {
      // Parse again without the reviver, which overflows the stack at a few thousand levels of nesting.
      if (!(error instanceof RangeError)) {
        throw error;
      }
    }
  }
  return JSON.parse(text);
}

const ESCAPED_BY_GO = /[<>&\u2028\u2029]/g;

/**
 * Writes without spaces, with names sorted by their bytes and with Go's escapes. Does not recurse, because values may be nested deeply.
 * @param omit selects names of the outermost object
 */
export function writeGoJson(root: unknown, omit?: (name: string) => boolean): string {
  let text = '';
  const open: { readonly names: readonly string[] | null; readonly values: readonly unknown[]; next: number }[] = [];
  for (let value = root; ; ) {
    if (Array.isArray(value)) {
      text += '[';
      open.push({ names: null, values: value, next: 0 });
    } else if (value instanceof NumberText) {
      text += value.text;
    } else if (typeof value === 'object' && value !== null) {
      const fields = value as JsonObject;
      const all = sortedKeys(Object.keys(fields));
      const names = omit !== undefined && value === root ? all.filter((name) => !omit(name)) : all;
      text += '{';
      open.push({ names, values: names.map((name) => fields[name]), next: 0 });
    } else {
      text += Object.is(value, -0) ? '-0' : JSON.stringify(value);
    }
    let inner = open.at(-1);
    for (; inner !== undefined && inner.next === inner.values.length; inner = open.at(-1)) {
      text += inner.names === null ? ']' : '}';
      open.pop();
    }
    if (inner === undefined) {
      return text.replaceAll(ESCAPED_BY_GO, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
    }
    text += inner.next > 0 ? ',' : '';
    text += inner.names === null ? '' : `${JSON.stringify(inner.names[inner.next])}:`;
    value = inner.values[inner.next++];
  }
}
