import { keyParts } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { mayHideFields } from './binaryValues.ts';
import { isKeyColumn, type StateRow } from './stateRow.ts';

/** A word and a separator, as in `order:a7`, or a word before a serial number, as in `CAR12`. */
const PREFIX = /^\p{L}{1,32}(?:[:_~/.|#-](?=.)|(?=\d+(?:$|[:_~/.|#-])))/u;
/** A hash or a UUID can begin with letters by chance. */
const RANDOM_START = /^[\da-f]{8}/i;

const UUID_OR_HASH = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{32,}/gi;

/**
 * Types that differ only in a final number are shards of one type. So are those that differ in an ID, as when cc-tools makes the key of a
 * referenced asset the object type of an index.
 */
export const commonType = (objectType: string): string =>
  objectType.replaceAll(UUID_OR_HASH, '*').replace(/(?<=\p{L})[:_~/.|#-]?\d{1,10}$/u, '');

/** The common object type of a composite key. Null for a simple key. */
export function objectTypeOf(key: string): string | null {
  const parts = keyParts(key);
  return parts && commonType(parts.objectType);
}

/** A peer writes this key itself, when a chaincode that requires it is initialised. It is none of the application's records. */
export const INITIALISED_KEY = String.raw`\u0000\u{10ffff}initialized`;

/** The beginning of a simple key that may name its kind. Empty if there is none. */
export const prefixOf = (key: string): string => (RANDOM_START.test(key) ? '' : (PREFIX.exec(key)?.[0] ?? ''));

/** A prefix without its separator. */
export const labelOf = (prefix: string): string => prefix.replace(/\P{L}$/u, '');

/** What a simple key has after its prefix. */
export interface KeyForm {
  /** A word beside the ID: `item` in `order_item_7`, or `bid` in `asset7_bid2`. */
  readonly word: string | null;
  readonly isWordLast: boolean;
  readonly isNumbered: boolean;
}

const LAST_WORD = /.[:_~/|#-]((\p{L}{2,32})\d*)$/u;
const FIRST_WORD = /^((\p{L}{2,32}))[:_~/|#-].*\d/u;
/** A part of a UUID or a hash can look like a word. */
const HEX = /^[\da-f]{4,}$/i;

function wordIn(rest: string, pattern: RegExp): string | null {
  const found = pattern.exec(rest);
  return found === null || HEX.test(found[1]!) ? null : found[2]!;
}

/** A key without a prefix has no word. */
export function keyFormOf(key: string, prefix = prefixOf(key)): KeyForm {
  const rest = prefix === '' ? '' : key.slice(prefix.length);
  const last = wordIn(rest, LAST_WORD);
  return { word: last ?? wordIn(rest, FIRST_WORD), isWordLast: last !== null, isNumbered: /\d/.test(rest) };
}

/** A field that is made to name the kind of its record. Others, such as `type`, may be any property. */
export const isKindField = (field: string): boolean =>
  /^(?:[@$_]?(?:doc|object|record|entity)_?type|[@$_]class|@assetType)$/i.test(field);

/** The top-level field to which a column belongs: `items` for `items.price`. No field may take the place of the column `key`. */
export function topLevelOf(column: string): string {
  const dot = column.indexOf('.');
  return dot <= 0 || /^(?:key\.|value\.(?:key|last)\b)/.test(column) ? column : column.slice(0, dot);
}

/** The top-level fields of a value, in their order. Empty for a plain value, and null if a mask or a cut hides all fields. */
export function shapeOf(row: StateRow): string[] | null {
  const fields = new Set<string>();
  for (const column of row.fields.keys()) {
    if (!isKeyColumn(column)) {
      fields.add(topLevelOf(column));
    }
  }
  if (fields.size > 1 || !row.fields.has('value')) {
    return [...fields];
  }
  const { form, cut } = row.entry.value;
  return form === 'masked' || cut ? null : [];
}

/** Why a value may have more fields than FTL has read. */
export function hiddenFields(value: ContentValue): 'masked' | 'cut' | 'binary' | null {
  return value.form === 'masked' ? 'masked' : value.cut ? 'cut' : mayHideFields(value) ? 'binary' : null;
}

/** Whether a text can be the name of a kind, as the value of a field such as `docType` is. */
export const isKindWord = (text: string): boolean =>
  text.length <= 64 && /^\p{L}[\p{L}\d_. -]*$/u.test(text) && !/^(?:true|false|null)$/.test(text);
