import { readVarint } from './varint.ts';

/**
 * Limits on the structure of a message, which are checked before it is decoded. A limit on its size is not enough, because an empty part
 * has two or three bytes but takes hundreds in memory, and decoders cannot pause. docs/reference/limits.md lists the limits of each input.
 */
export interface DecodeLimits {
  /** The maximum number of values in JSON, or of fields in protobuf, on all levels together. */
  readonly maxParts: number;
  readonly maxDepth: number;
}

/** The limit that a message exceeds. */
export type Excess = 'width' | 'depth';

export interface JsonParts {
  readonly containers: number;
  readonly strings: number;
  readonly commas: number;
}

const [QUOTE, COMMA, BRACKET, BACKSLASH, BRACKET_END, BRACE, BRACE_END] = [0x22, 0x2c, 0x5b, 0x5c, 0x5d, 0x7b, 0x7d];

/**
 * Counts the parts of JSON without building them. Does not validate.
 * @returns null if it has more than `maxDepth` levels
 */
export function countJsonParts(bytes: Uint8Array, maxDepth: number): JsonParts | null {
  let [containers, strings, commas, depth] = [0, 0, 0, 0];
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) {
      strings++;
      for (at++; at < bytes.length && bytes[at] !== QUOTE; ) {
        at += bytes[at] === BACKSLASH ? 2 : 1;
      }
    } else if (byte === BRACE || byte === BRACKET) {
      containers++;
      if (++depth > maxDepth) {
        return null;
      }
    } else if (byte === BRACE_END || byte === BRACKET_END) {
      depth--;
    } else if (byte === COMMA) {
      commas++;
    }
  }
  return { containers, strings, commas };
}

/** Null if the JSON is within the limits. Invalid JSON is left to the parser. */
export function excessOfJson(bytes: Uint8Array, { maxParts, maxDepth }: DecodeLimits): Excess | null {
  const parts = countJsonParts(bytes, maxDepth);
  if (parts === null) {
    return 'depth';
  }
  // Each value follows an opening bracket or a comma.
  return parts.containers + parts.commas > maxParts ? 'width' : null;
}

const [VARINT, FIXED64, LENGTH, START_GROUP, END_GROUP, FIXED32] = [0, 1, 2, 3, 4, 5];

/**
 * Null if the protobuf is within the limits. Invalid protobuf is left to the decoder.
 *
 * It needs no schema, because it reads every field with a length as a message, for as long as that works. So it also covers messages in
 * fields of bytes, such as Fabric's MSPs and policies. A text or a certificate adds a few fields to the count.
 */
export function excessOfProtobuf(bytes: Uint8Array, { maxParts, maxDepth }: DecodeLimits): Excess | null {
  const cursor = { at: 0 };
  /** Where the messages around the cursor end, from the outermost to the innermost. */
  const ends = [bytes.length];
  let fields = 0;
  for (let end = ends.at(-1); end !== undefined; end = ends.at(-1)) {
    const wire = cursor.at < end ? bytes[cursor.at]! & 7 : null;
    const length = wire === null || readVarint(bytes, cursor) === Infinity ? null : lengthOfValue(wire, bytes, cursor);
    if (length === null || cursor.at + length > end) {
      cursor.at = ends.pop()!;
    } else if (++fields > maxParts) {
      return 'width';
    } else if (wire !== LENGTH) {
      cursor.at += length;
    } else if (ends.push(cursor.at + length) > maxDepth) {
      return 'depth';
    }
  }
  return null;
}

/** Reads the number that follows a tag, if there is one, and returns how many more bytes the field has; null if it is not a field. */
function lengthOfValue(wire: number, bytes: Uint8Array, cursor: { at: number }): number | null {
  switch (wire) {
    case VARINT:
      return Number.isFinite(readVarint(bytes, cursor)) ? 0 : null;
    case LENGTH:
      return readVarint(bytes, cursor);
    case FIXED64:
      return 8;
    case FIXED32:
      return 4;
    // Decoders skip a group and continue after it, so a group must not end the count.
    case START_GROUP:
    case END_GROUP:
      return 0;
    default:
      return null;
  }
}
