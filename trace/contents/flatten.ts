import type { ContentValue, RecordedContents } from '../record/contents.ts';

/** The text that replaces a masked value in JSON. */
export const MASK = '***';

/** One scalar of a value. */
export interface ContentField {
  /** Names of members, joined by dots, without positions in arrays: `Owner`, `items.price`. Empty if the value has no names. */
  readonly path: string;
  /** The path with array positions, for showing differences: `items[2].price`. */
  readonly place: string;
  /** A string without its quotes, or the literal text of a number, `true`, `false` or `null`, so that large numbers keep their digits. */
  readonly text: string;
  /** Set for a number, and for a string that is a decimal number, because chaincodes write amounts in both ways. */
  readonly number?: number;
  /** `text` is `MASK`. Searches and ranges skip such a field, and a difference cannot tell whether it changed. */
  readonly masked?: true;
}

/** A scalar of JSON, with its position in the text. An empty object or array counts as a scalar. */
export interface JsonScalar {
  readonly names: readonly string[];
  readonly place: string;
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const DECIMAL = /^-?\d{1,40}(\.\d{1,40})?([eE][-+]?\d{1,2})?$/;

/** Returns the scalars of a value in their order. Text is one field with an empty path. Bytes, and a value that is left out, have none. */
export function flatten({ form, text, cut, masked }: ContentValue): ContentField[] {
  if (form === 'text') {
    return [cut ? { path: '', place: '', text } : fieldOf('', '', text)];
  }
  if (form !== 'json') {
    return [];
  }
  return scalarsOf(text).map(({ names, place, text: scalar }) => {
    const path = names.join('.');
    return scalar === MASK && masked?.includes(path)
      ? { path, place, text: MASK, masked: true }
      : fieldOf(path, place, scalar);
  });
}

/** All values of a transaction: arguments, written values, return value, the event's payload. */
export function valuesOf({ arguments: given = [], writes, response, event }: RecordedContents): ContentValue[] {
  return [...given, ...writes.map(({ value }) => value), response, event?.payload].filter((value) => !!value);
}

function fieldOf(path: string, place: string, text: string): ContentField {
  return DECIMAL.test(text) ? { path, place, text, number: Number(text) } : { path, place, text };
}

/**
 * Scans valid JSON. `JSON.parse` would round large numbers, reorder numeric names and drop a member whose name is repeated. The scan has no
 * recursion, because clients choose the depth.
 * @param isLeaf says for the names of a member whether its value counts as one scalar, even if it is an object or an array
 */
export function scalarsOf(json: string, isLeaf?: (names: readonly string[]) => boolean): JsonScalar[] {
  const scalars: JsonScalar[] = [];
  /** `index` is -1 for an object. */
  const open: { names: readonly string[]; place: string; index: number }[] = [];
  let [names, place, expectsName] = [[] as readonly string[], '', false];
  for (let at = 0; at < json.length; ) {
    const character = json[at] as string;
    const parent = open.at(-1);
    let end = at + 1;
    if (character === ',' && parent !== undefined) {
      expectsName = parent.index < 0;
      if (!expectsName) {
        [names, place] = [parent.names, `${parent.place}[${++parent.index}]`];
      }
    } else if (character === '}' || character === ']') {
      open.pop();
    } else if (character === '{' || character === '[') {
      EMPTY.lastIndex = at;
      if (EMPTY.test(json) || open.length >= MAX_DEPTH || (names.length > 0 && isLeaf?.(names))) {
        end = endOfNested(json, at);
        scalars.push({ names, place, text: json.slice(at, end), start: at, end });
      } else {
        expectsName = character === '{';
        open.push({ names, place, index: expectsName ? -1 : 0 });
        place = expectsName ? place : `${place}[0]`;
      }
    } else if (character === '"') {
      end = endOfString(json, at);
      const raw = json.slice(at + 1, end - 1);
      const text = raw.includes('\\') ? (JSON.parse(`"${raw}"`) as string) : raw;
      if (expectsName && parent !== undefined) {
        const name = text.slice(0, MAX_NAME);
        [names, place, expectsName] = [[...parent.names, name], parent.place ? `${parent.place}.${name}` : name, false];
      } else {
        scalars.push({ names, place, text, start: at, end });
      }
    } else if (character > ' ' && character !== ':') {
      while (end < json.length && !' \t\r\n,]}'.includes(json[end] as string)) {
        end++;
      }
      scalars.push({ names, place, text: json.slice(at, end), start: at, end });
    }
    at = end;
  }
  return scalars;
}

/** Anything nested deeper counts as one scalar. Together with `MAX_NAME`, this limits the length of paths. */
const MAX_DEPTH = 16;
const MAX_NAME = 128;
const EMPTY = /[[{]\s*[\]}]/y;

function endOfString(json: string, start: number): number {
  let at = start + 1;
  while (at < json.length && json[at] !== '"') {
    at += json[at] === '\\' ? 2 : 1;
  }
  return at + 1;
}

function endOfNested(json: string, start: number): number {
  let [at, depth] = [start, 0];
  do {
    const character = json[at];
    depth += character === '{' || character === '[' ? 1 : character === '}' || character === ']' ? -1 : 0;
    at = character === '"' ? endOfString(json, at) : at + 1;
  } while (depth > 0 && at < json.length);
  return at;
}
