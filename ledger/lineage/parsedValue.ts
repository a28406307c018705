import { isObject, tryParseJson } from '#base/json.ts';
import { tryOr } from '#base/tryOr.ts';
import { keptJson, opensJson } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';

/** Chaincodes store the JSON of an argument as a string, so a string can have fields. Undefined if it has none. */
export const nestedJson = (text: string): unknown => (opensJson(text) ? tryParseJson(text) : undefined);

/** The JSON of a value, or its plain text. Undefined if nothing of it can be read. Large numbers lose digits. */
export function parsedValue(value: ContentValue): unknown {
  const kept = keptJson(value);
  if (kept !== null) {
    return JSON.parse(kept.json);
  }
  if (value.form !== 'text' || value.cut) {
    return undefined;
  }
  const text = value.text.startsWith('"') ? tryParseJson(value.text) : undefined;
  return typeof text === 'string' ? (nestedJson(text) ?? text) : value.text;
}

/** The top-level fields. A plain value is the field `value`, as in the state table. */
export const membersOf = (parsed: unknown): Record<string, unknown> =>
  isObject(parsed) ? parsed : parsed === undefined ? {} : { value: parsed };

/** The value of an index entry says nothing: it is empty, or one byte, or `{}` or `true`. */
export const isBlank = ({ size, text }: ContentValue): boolean =>
  size <= 1 ? !/^[\d]$/.test(text) : text === '{}' || text === 'true' || text === 'null';

/** Why a value may have names that FTL cannot see. A few bytes are a number or a flag. */
export function hiddenParts(value: ContentValue): ('masked' | 'cut' | 'binary')[] {
  const applies = {
    masked: value.form === 'masked' || Boolean(value.masked?.length),
    cut: value.cut === true,
    binary: !value.cut && value.form === 'bytes' && value.size > 8 && keptJson(value) === null,
  };
  return (['masked', 'cut', 'binary'] as const).filter((reason) => applies[reason]);
}

/** Clients choose the depth of a value, and JSON that is nested thousands of times cannot be written. */
export const jsonOf = (node: unknown): string => tryOr(() => JSON.stringify(node), '');

export const isSame = (node: unknown, before: unknown): boolean =>
  node === before || (typeof node === 'object' && typeof before === 'object' && jsonOf(node) === jsonOf(before));
