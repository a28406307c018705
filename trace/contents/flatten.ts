import { tryParseJson } from '#base/json.ts';
import { atOnce, STEP_WORK, type Steps } from '#base/steps.ts';
import { derivedRoom } from '../record/contentLimits.ts';
import type { ContentValue, RecordedContents } from '../record/contents.ts';
import { keptName, SHORT_PLACE } from './places.ts';

/** The text that replaces a masked value in JSON. */
export const MASK = '***';

const NO_NAMES: readonly string[] = [];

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
  /** `text`: the field is only the beginning of a text. `array`: the field is whole, but its array may have further elements. */
  readonly cut?: 'text' | 'array';
  /** `text` is the JSON of an object or an array that is too complex, so its own fields are unknown. */
  readonly isUnread?: true;
}

/** A scalar of JSON, with its position in the text. An empty object or array counts as a scalar. */
export interface JsonScalar {
  readonly names: readonly string[];
  readonly place: string;
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** Like that of a `ContentField`. */
  readonly isUnread?: true;
}

const DECIMAL = /^-?\d{1,40}(\.\d{1,40})?([eE][-+]?\d{1,2})?$/;

export const isDecimal = (text: string): boolean => DECIMAL.test(text);

/**
 * Returns the scalars of a value in their order. Protobuf gives its fields, and JSON that was cut its leading fields. Text is one field
 * with an empty path. Other bytes, and a value that is left out, have none.
 */
export function flatten(value: ContentValue): ContentField[] {
  const kept = keptJson(value);
  if (kept === null) {
    const { form, text, cut } = value;
    return form !== 'text' ? [] : [cut ? { path: '', place: '', text, cut: 'text' } : fieldOf('', '', text)];
  }
  const masked = value.masked && new Set(value.masked);
  let last = { names: NO_NAMES, path: '' };
  return scalarsOf(kept.json).map(({ names, place, text, start, isUnread }) => {
    // The elements of an array share their names, and so one path.
    last = names === last.names ? last : { names, path: names.join('.') };
    const { path } = last;
    const field: ContentField =
      text === MASK && masked?.has(path)
        ? { path, place, text, masked: true }
        : isUnread
          ? { path, place, text, isUnread }
          : fieldOf(path, place, text);
    return start > kept.cutArray ? Object.assign(field, { cut: 'array' as const }) : field;
  });
}

/**
 * Whether the part of a value that was cut may have more of a path. A field that is not among the leading ones is unknown, not absent.
 * @param found the fields that `flatten` gives for this path
 */
export const isCutField = (value: ContentValue, found: readonly ContentField[]): boolean =>
  value.cut === true && (found.length === 0 || found.some(({ cut }) => cut !== undefined));

/** Whether a text begins like an object or an array. */
export const opensJson = (text: string): boolean => /^\s*[[{]/.test(text);

/** Valid JSON with the complete fields of a value. */
interface KeptJson {
  readonly json: string;
  /** The position of the array that the cut falls into; Infinity if there is none. */
  readonly cutArray: number;
}

/** The JSON of a value that is JSON or was read as protobuf. Undefined for any other value, and for one that was cut. */
export const wholeJson = ({ form, text, protobuf }: ContentValue): string | undefined =>
  form === 'json' ? text : protobuf;

/** Null unless the value is JSON, protobuf, or the beginning of JSON with at least one complete field. */
export function keptJson(value: ContentValue): KeptJson | null {
  const json = wholeJson(value);
  if (json !== undefined) {
    return { json, cutArray: Infinity };
  }
  return value.form === 'text' && value.cut ? leadingJson(value.text) : null;
}

/** Closes cut JSON after its last complete member. An element of an array counts only if it is complete, so that no row lacks a field. */
function leadingJson(text: string): KeptJson | null {
  /** The objects around the position, and at most one array. `end` is the end of the last complete member, or 0. */
  const open: { start: number; end: number }[] = [];
  const isArray = ({ start }: { start: number }) => text[start] === '[';
  let followsName = false;
  for (let at = opensJson(text) ? 0 : text.length; at < text.length; ) {
    const character = text[at] as string;
    const parent = open.at(-1);
    const isNested = character === '{' || character === '[';
    let end = at + 1;
    if (isNested && (parent === undefined || (!isArray(parent) && open.length < MAX_DEPTH))) {
      open.push({ start: at, end: 0 });
      followsName = false;
    } else if (character === '}' || character === ']') {
      open.pop();
      if (open.length === 0) {
        // More text follows the end, so the value is not JSON.
        return null;
      }
      open.at(-1)!.end = end;
    } else if (character === ',' || character === ':') {
      followsName = character === ':';
    } else if (character > ' ' && parent !== undefined) {
      end = isNested ? endOfNested(text, at) : character === '"' ? endOfString(text, at) : endOfLiteral(text, at);
      // A number at the very end may have further digits.
      const isComplete = character === '"' ? end <= text.length : end < text.length;
      parent.end = isComplete && (followsName || isArray(parent)) ? end : parent.end;
    }
    at = end;
  }
  const kept = open.slice(0, open.findLastIndex(({ end }) => end > 0) + 1);
  const last = kept.at(-1);
  if (last === undefined) {
    return null;
  }
  const json = text.slice(0, last.end) + (isArray(last) ? ']' : '}') + '}'.repeat(kept.length - 1);
  return tryParseJson(json) === undefined ? null : { json, cutArray: isArray(last) ? last.start : Infinity };
}

/** All values of a transaction: arguments, written values, return value, the event's payload, the response's message. */
export function valuesOf(contents: RecordedContents): ContentValue[] {
  const { arguments: given = [], writes, response, event, message } = contents;
  return [...given, ...writes.map(({ value }) => value), response, event?.payload, message].filter((value) => !!value);
}

/** Replaces each value of a transaction. */
export function mapValues<T extends RecordedContents>(contents: T, map: (value: ContentValue) => ContentValue): T {
  const { arguments: given, writes, response, event, message } = contents;
  return {
    ...contents,
    writes: writes.map(({ namespace, key, value }) => ({ namespace, key, value: value && map(value) })),
    ...(given && { arguments: given.map(map) }),
    ...(response && { response: map(response) }),
    ...(event && { event: { name: event.name, payload: map(event.payload) } }),
    ...(message && { message: map(message) }),
  };
}

/** `mapValues` with a step for each value. */
export function* mapValuesInSteps<T extends RecordedContents>(
  contents: T,
  map: (value: ContentValue) => Steps<ContentValue>,
): Steps<T> {
  const mapped = new Map<ContentValue, ContentValue>();
  for (const value of valuesOf(contents)) {
    mapped.set(value, yield* map(value));
  }
  return mapValues(contents, (value) => mapped.get(value)!);
}

/** The work of reading a value's fields (base/steps.ts). */
export const workOf = ({ text, protobuf = '' }: ContentValue): number => text.length + protobuf.length;

/** Roughly the bytes that these contents take in memory. */
export const contentsBytes = (all: readonly RecordedContents[]): number =>
  all.flatMap(valuesOf).reduce((sum, value) => sum + 100 + workOf(value), 0);

function fieldOf(path: string, place: string, text: string): ContentField {
  return isDecimal(text) ? { path, place, text, number: Number(text) } : { path, place, text };
}

/**
 * Scans valid JSON. `JSON.parse` would round large numbers, reorder numeric names and drop a member whose name is repeated. The scan has no
 * recursion, because clients choose the depth. If the places would be far longer than the JSON, only those that are short are divided.
 * @param isLeaf says for the names of a member whether its value counts as one scalar, even if it is an object or an array
 */
export function* scalarSteps(json: string, isLeaf?: LeafTest): Steps<JsonScalar[]> {
  return (
    (yield* scan(json, isLeaf, Infinity, derivedRoom(json.length))) ??
    (yield* scan(json, isLeaf, SHORT_PLACE, Infinity))!
  );
}

export const scalarsOf = (json: string, isLeaf?: LeafTest): JsonScalar[] => atOnce(scalarSteps(json, isLeaf));

type LeafTest = (names: readonly string[]) => boolean;

/**
 * @param maxPlace an object or an array with a longer place counts as one scalar
 * @returns null if all places together have more characters than `room`
 */
function* scan(json: string, isLeaf: LeafTest | undefined, maxPlace: number, room: number): Steps<JsonScalar[] | null> {
  const scalars: JsonScalar[] = [];
  /** `index` is -1 for an object. */
  const open: { names: readonly string[]; place: string; index: number }[] = [];
  let [names, place, expectsName] = [NO_NAMES, '', false];
  let [used, paused] = [0, 0];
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
      const isWhole = EMPTY.test(json) || (names.length > 0 && isLeaf?.(names));
      if (isWhole || open.length >= MAX_DEPTH || place.length > maxPlace) {
        end = endOfNested(json, at);
        scalars.push({ names, place, text: json.slice(at, end), start: at, end, ...(!isWhole && { isUnread: true }) });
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
        const name = keptName(text);
        [names, place, expectsName] = [[...parent.names, name], parent.place ? `${parent.place}.${name}` : name, false];
      } else {
        scalars.push({ names, place, text, start: at, end });
      }
    } else if (character > ' ' && character !== ':') {
      end = endOfLiteral(json, at);
      scalars.push({ names, place, text: json.slice(at, end), start: at, end });
    }
    // Each value but the first follows one of these signs.
    if ((character === ',' || character === '{' || character === '[') && (used += place.length) > room) {
      return null;
    }
    at = end;
    if (at - paused >= STEP_WORK) {
      yield at - paused;
      paused = at;
    }
  }
  return scalars;
}

/** Anything nested deeper counts as one scalar. */
const MAX_DEPTH = 16;
const EMPTY = /[[{]\s*[\]}]/y;

/** The end of the scalar that begins at a position of valid JSON. It is that position itself if something else begins there. */
export function endOfScalar(json: string, start: number): number {
  const character = json[start] ?? '';
  if (character === '"') {
    return endOfString(json, start);
  }
  if (character === '{' || character === '[') {
    EMPTY.lastIndex = start;
    return EMPTY.test(json) ? EMPTY.lastIndex : start;
  }
  return character <= ' ' || character === ']' ? start : endOfLiteral(json, start);
}

function endOfLiteral(json: string, start: number): number {
  let at = start + 1;
  while (at < json.length && !' \t\r\n,]}'.includes(json[at] as string)) {
    at++;
  }
  return at;
}

/** Beyond the end of the text if the string is not closed. */
function endOfString(json: string, start: number): number {
  for (let quote = json.indexOf('"', start + 1); quote >= 0; quote = json.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (json[quote - backslashes - 1] === '\\') {
      backslashes++;
    }
    if (backslashes % 2 === 0) {
      return quote + 1;
    }
  }
  return json.length + 1;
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
