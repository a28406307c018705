import { isUtf8 } from 'node:buffer';
import { tryParseJson } from '#base/json.ts';
import { opensJson } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';

/** Marks a value as binary: control characters other than tabs and line breaks. Protobuf may be valid UTF-8, but usually has them. */
const BINARY = /[^\P{Cc}\t\n\r]/u;

/** Classifies a value as JSON, text or binary, and keeps at most `limit` bytes of it. */
export function contentValue(value: Uint8Array, limit: number): ContentValue {
  const size = value.length;
  const bytes = Buffer.from(value.buffer, value.byteOffset, Math.min(size, limit));
  const whole = size > limit ? bytes.subarray(0, characterStart(value, limit)) : bytes;
  const text = isUtf8(whole) ? whole.toString() : null;
  if (size <= limit && text !== null && isJson(text)) {
    return { form: 'json', text, size };
  }
  const kept: ContentValue =
    text === null || BINARY.test(text)
      ? { form: 'bytes', text: bytes.toString('hex'), size }
      : { form: 'text', text, size };
  return size > limit ? { ...kept, cut: true } : kept;
}

/** Cuts a value after it has been masked. */
export function cutValue(value: ContentValue, limit: number): ContentValue {
  return Buffer.byteLength(value.text) <= limit
    ? value
    : { ...value, ...contentValue(Buffer.from(value.text), limit), size: value.size };
}

function isJson(text: string): boolean {
  return opensJson(text) && tryParseJson(text) !== undefined;
}

/** The start of the UTF-8 sequence that contains the position. */
function characterStart(bytes: Uint8Array, position: number): number {
  let at = position;
  while (at > Math.max(0, position - 3) && ((bytes[at] as number) & 0xc0) === 0x80) {
    at--;
  }
  return at;
}
