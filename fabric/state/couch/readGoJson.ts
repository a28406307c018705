import { isUtf8 } from 'node:buffer';
import { tryOr } from '#base/tryOr.ts';
import type { JsonObject } from './goJson.ts';

/**
 * Reads JSON as Go's `encoding/json/v2` does, which a Go peer uses from 3.1.6 on. It is stricter than JavaScript's parser, and a Go peer
 * stores what was read before an error as fields that queries can find.
 */

export interface ReadObject {
  /** After an error, the fields up to it. An unreadable value is null, and a number beyond float64 is 0. */
  readonly fields: JsonObject;
  /** Null if the whole input is one object. It quotes nothing of the input. */
  readonly error: string | null;
}

const MAX_DEPTH = 10_000;
const [QUOTE, BACKSLASH] = [0x22, 0x5c];
const LITERALS = [
  ['true', true],
  ['false', false],
  ['null', null],
] as const;
/** Takes as much as Go's scanner does, which may be an incomplete number. */
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d*)?/y;
const INCOMPLETE_NUMBER = /\.(?!\d)|\D$/;

/** Null unless the bytes begin like an object. */
export function readGoObject(bytes: Uint8Array): ReadObject | null {
  if (bytes.find((byte) => !isSpace(byte)) !== 0x7b) {
    return null;
  }
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const length = isUtf8(buffer) ? buffer.length : utf8Length(buffer);
  const { fields, error } = new ObjectReader(buffer.toString('utf8', 0, length), 'float64').read();
  return { fields, error: length < buffer.length ? 'invalid UTF-8' : error };
}

/** Why Go cannot read a query as an object; null if it can. It passes numbers on unread. */
export function queryError(query: string): string | null {
  return new ObjectReader(query, 'any').read().error;
}

const isSpace = (code: number): boolean => code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09;

/** The length of the valid beginning. */
function utf8Length(bytes: Buffer): number {
  let at = 0;
  while (at < bytes.length) {
    const first = bytes[at] as number;
    const size = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (size > 1 && !isUtf8(bytes.subarray(at, at + size))) {
      break;
    }
    at += size;
  }
  return at;
}

/** Does not recurse, because values may be nested deeply. */
class ObjectReader {
  readonly #text: string;
  readonly #numbers: 'float64' | 'any';
  readonly #open: (JsonObject | unknown[])[] = [];
  #at = 0;
  /** Whether the innermost open object or array has no member yet. */
  #isFirst = true;
  #error: string | null = null;

  constructor(text: string, numbers: 'float64' | 'any') {
    this.#text = text;
    this.#numbers = numbers;
  }

  read(): ReadObject {
    const fields: JsonObject = {};
    if (this.#take('{')) {
      this.#open.push(fields);
    } else {
      this.#unexpected();
    }
    for (let inner = this.#open.at(-1); inner !== undefined && this.#error === null; inner = this.#open.at(-1)) {
      const isFirst = this.#isFirst;
      this.#isFirst = false;
      if (this.#take(Array.isArray(inner) ? ']' : '}')) {
        this.#open.pop();
      } else if (Array.isArray(inner)) {
        inner.push(isFirst || this.#take(',') ? this.#value() : this.#unexpected());
      } else if (isFirst || this.#take(',')) {
        this.#member(inner);
      } else {
        this.#unexpected();
      }
    }
    if (this.#next() !== undefined) {
      this.#unexpected();
    }
    return { fields, error: this.#error };
  }

  #member(object: JsonObject): void {
    const name = this.#next() === '"' ? this.#string() : this.#unexpected();
    if (name === null) {
      return;
    }
    if (Object.hasOwn(object, name)) {
      this.#fail('duplicate object member name');
      return;
    }
    const value = this.#take(':') ? this.#value() : this.#unexpected();
    if (name === '__proto__') {
      Object.defineProperty(object, name, { value, enumerable: true });
    } else {
      object[name] = value;
    }
  }

  /** An object or array is returned empty, and is filled afterwards. */
  #value(): unknown {
    const next = this.#next();
    if (next === '"') {
      return this.#string();
    }
    if (next !== '{' && next !== '[') {
      return this.#numberOrLiteral();
    }
    if (this.#open.length === MAX_DEPTH) {
      return this.#fail('exceeded max depth');
    }
    const inner = next === '{' ? {} : [];
    this.#open.push(inner);
    this.#isFirst = true;
    this.#at++;
    return inner;
  }

  #numberOrLiteral(): number | boolean | null {
    NUMBER.lastIndex = this.#at;
    const digits = NUMBER.exec(this.#text)?.[0];
    if (digits !== undefined && !INCOMPLETE_NUMBER.test(digits)) {
      this.#at += digits.length;
      const number = Number(digits);
      return Number.isFinite(number) || this.#numbers === 'any' ? number : (this.#fail('number out of range') ?? 0);
    }
    const literal = LITERALS.find(([word]) => this.#text.startsWith(word, this.#at));
    if (literal === undefined) {
      return this.#unexpected();
    }
    this.#at += literal[0].length;
    return literal[1];
  }

  #string(): string | null {
    const [text, start] = [this.#text, this.#at];
    let hasEscape = false;
    let end = start + 1;
    // Past the end of the text, the code is NaN.
    for (let code = text.charCodeAt(end); code !== QUOTE && code >= 0x20; code = text.charCodeAt(end)) {
      hasEscape ||= code === BACKSLASH;
      end += code === BACKSLASH ? 2 : 1;
    }
    this.#at = end;
    if (text[end] !== '"') {
      return this.#unexpected();
    }
    this.#at++;
    if (!hasEscape) {
      return text.slice(start + 1, end);
    }
    const value = tryOr(() => JSON.parse(text.slice(start, end + 1)) as string, null);
    return value?.isWellFormed() === true ? value : this.#fail('invalid escape sequence');
  }

  #next(): string | undefined {
    while (isSpace(this.#text.charCodeAt(this.#at))) {
      this.#at++;
    }
    return this.#text[this.#at];
  }

  #take(character: string): boolean {
    const isNext = this.#next() === character;
    this.#at += isNext ? 1 : 0;
    return isNext;
  }

  #unexpected(): null {
    return this.#fail(this.#at < this.#text.length ? 'invalid character' : 'unexpected EOF');
  }

  #fail(reason: string): null {
    this.#error ??= `${reason} at position ${Math.min(this.#at, this.#text.length)}`;
    return null;
  }
}
