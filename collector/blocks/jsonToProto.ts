import { encodeVarints } from '#base/varint.ts';

/**
 * The protobuf type of a JSON field: a scalar, an enum (names in the order of their numbers), a message, a list or a map. `choice` is a
 * number in a `oneof`, which is also written if it is 0.
 */
export type Kind =
  | 'bytes'
  | 'text'
  | 'number'
  | 'choice'
  | 'flag'
  | 'time'
  | { readonly names: readonly string[] }
  | { readonly message: Shape }
  /** A message that is stored as bytes. */
  | { readonly opaque: Shape }
  /** Like `opaque`, but the type depends on the parent message; null for unknown types, which are omitted. */
  | { readonly chosen: (parent: JsonObject) => Shape | null }
  | { readonly list: Kind }
  | { readonly map: Kind | ((key: string) => Kind) };

/** A message type: its fields by JSON name, in the order of their numbers. */
export type Shape = () => Readonly<Record<string, readonly [field: number, kind: Kind]>>;
export type JsonObject = Readonly<Record<string, unknown>>;

/** The nesting limit, which is deeper than any message of Fabric. */
const MAX_DEPTH = 64;
const [VARINT, LENGTH] = [0, 2];

/**
 * Encodes a message like Go: fields by number, maps by key, without default values. Unknown fields are omitted.
 * @throws TypeError, RangeError for JSON with another structure
 */
export function protoOf(shape: Shape, value: unknown, depth = 0): Buffer {
  if (depth > MAX_DEPTH) {
    throw new RangeError('too deep');
  }
  const json = objectOf(value);
  const parts: Uint8Array[] = [];
  for (const [name, [field, kind]] of Object.entries(shape())) {
    const given = json[name];
    if (given !== undefined && given !== null) {
      parts.push(...fieldOf(field, kind, given, json, depth));
    }
  }
  return Buffer.concat(parts);
}

function fieldOf(field: number, kind: Kind, value: unknown, parent: JsonObject, depth: number): Uint8Array[] {
  if (typeof kind === 'string') {
    return scalarOf(field, kind, value);
  }
  if ('names' in kind) {
    return scalarOf(field, 'number', typeof value === 'string' ? kind.names.indexOf(value) : value);
  }
  if ('message' in kind) {
    return lengthOf(field, protoOf(kind.message, value, depth + 1));
  }
  if ('list' in kind) {
    if (!Array.isArray(value)) {
      throw new TypeError('not a list');
    }
    // List elements are written even if they are empty.
    return value.flatMap((one: unknown) => {
      const parts = fieldOf(field, kind.list, one, parent, depth);
      return parts.length === 0 ? lengthOf(field, new Uint8Array(0)) : parts;
    });
  }
  if ('map' in kind) {
    const entries = Object.entries(objectOf(value)).toSorted(([a], [b]) => (a < b ? -1 : 1));
    return entries.flatMap(([key, one]) => {
      const of = typeof kind.map === 'function' ? kind.map(key) : kind.map;
      const entry = [...scalarOf(1, 'text', key), ...fieldOf(2, of, one, parent, depth)];
      return lengthOf(field, Buffer.concat(entry));
    });
  }
  // configtxlator writes unknown messages in Base64.
  if (typeof value === 'string') {
    return scalarOf(field, 'bytes', value);
  }
  const shape = 'opaque' in kind ? kind.opaque : kind.chosen(parent);
  const bytes = shape === null ? Buffer.alloc(0) : protoOf(shape, value, depth + 1);
  return bytes.length === 0 ? [] : lengthOf(field, bytes);
}

function scalarOf(field: number, kind: Extract<Kind, string>, value: unknown): Uint8Array[] {
  if (kind === 'time') {
    return lengthOf(field, timeOf(value));
  }
  if (kind === 'flag') {
    return value === true ? [encodeVarints([field * 8 + VARINT, 1])] : [];
  }
  if (kind === 'number' || kind === 'choice') {
    const number = Number(value);
    if (!Number.isSafeInteger(number) || number < 0) {
      throw new RangeError('not a valid number');
    }
    return number === 0 && kind === 'number' ? [] : [encodeVarints([field * 8 + VARINT, number])];
  }
  if (typeof value !== 'string') {
    throw new TypeError('not a string');
  }
  const bytes = Buffer.from(value, kind === 'bytes' ? 'base64' : 'utf8');
  return bytes.length === 0 ? [] : lengthOf(field, bytes);
}

/** Encodes a `google.protobuf.Timestamp`. */
function timeOf(value: unknown): Uint8Array {
  const match = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?Z$/.exec(String(value));
  if (match === null) {
    throw new TypeError('not a time');
  }
  const seconds = Date.parse(`${match[1]}Z`) / 1000;
  const nanos = Number((match[2] ?? '').padEnd(9, '0'));
  return Buffer.concat([...scalarOf(1, 'number', seconds), ...scalarOf(2, 'number', nanos)]);
}

function lengthOf(field: number, bytes: Uint8Array): Uint8Array[] {
  return [encodeVarints([field * 8 + LENGTH, bytes.length]), bytes];
}

function objectOf(value: unknown): JsonObject {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new TypeError('not an object');
  }
  return value as JsonObject;
}
