import { getOrMake } from '#base/getOrMake.ts';
import { tryParseJson } from '#base/json.ts';
import {
  type ContentField,
  flatten,
  isCutField,
  isDecimal,
  MASK,
  opensJson,
  wholeJson,
} from '#trace/contents/flatten.ts';
import { isWithinAny } from '#trace/contents/places.ts';
import { isNumbered, isNumberedPath } from '#trace/contents/protobuf/numberedFields.ts';
import { isCutKey, keyParts } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { folded } from '#trace/search/contentsMatch.ts';
import { mayHideFields } from './binaryValues.ts';
import type { StateEntry } from './ledgerReader.ts';
import type { PlacedText } from './placedValues.ts';

/** The columns about the transaction that wrote a key's value. */
export const LAST_CHANGE = ['last.block', 'last.time', 'last.creator', 'last.txId'];

/** The key, or a part of a composite key. Its text is escaped as in traces. */
export const isKeyColumn = (column: string): boolean => /^key(?:\.type|\.reference|\.\d+)?$/.test(column);

const isReserved = (column: string): boolean => isKeyColumn(column) || LAST_CHANGE.includes(column);

/** A value cannot imitate its key or its writer, because a field with such a name gets a prefix. */
export const columnOf = (path: string): string => (path === '' ? 'value' : isReserved(path) ? `value.${path}` : path);

/** A chaincode that stores the JSON of an argument may encode it a second time. */
export function decodedValue(value: ContentValue): ContentValue {
  const text = value.text.startsWith('"') ? tryParseJson(value.text) : undefined;
  const isJson = typeof text === 'string' && opensJson(text) && tryParseJson(text) !== undefined;
  return isJson ? { ...value, form: 'json', text } : value;
}

function fieldsOf(stored: ContentValue): ContentField[] {
  const value = decodedValue(stored);
  return wholeJson(value) !== undefined || value.cut ? flatten(value).filter(({ cut }) => cut !== 'text') : [];
}

const columnsOf = (paths: readonly string[]): Set<string> => new Set([...paths, ...paths.map(columnOf)]);

/** Why FTL does not know a cell, or whether it meets a condition. */
export type Unknown = 'masked' | 'cut' | 'binary' | 'numbered' | 'uncompared' | 'too_complex';

/** A key and its value, divided into columns. */
export class StateRow {
  readonly entry: StateEntry;
  /** The parts of the key and the fields of the value. */
  readonly fields = new Map<string, string[]>();
  readonly scalars: readonly ContentField[];
  /** The leading fields of JSON that was cut, by column. */
  readonly #leading: ReadonlyMap<string, readonly ContentField[]> | undefined;

  // A write can change many columns, and each change asks about its own. So no question may go through all fields.
  /** The first path with each spelling in lower case. */
  #spellings: Map<string, string> | undefined;
  #guessed: Map<string, boolean> | undefined;
  #masked: ReadonlySet<string> | undefined;
  readonly #unread: ReadonlySet<string> | undefined;

  constructor(entry: StateEntry) {
    this.entry = entry;
    const parts = keyParts(entry.key);
    if (parts !== null) {
      this.fields.set('key.type', [parts.objectType]);
      parts.attributes.forEach((text, n) => this.fields.set(`key.${n + 1}`, [text]));
    }
    const { form, text, cut } = entry.value;
    const fields = fieldsOf(entry.value);
    this.scalars = fields;
    const unread = fields.filter(({ isUnread }) => isUnread);
    this.#unread = unread.length === 0 ? undefined : columnsOf(unread.map(({ path }) => path));
    if (fields.length > 0) {
      fields.forEach((field) => getOrMake(this.fields, columnOf(field.path), () => []).push(field.text));
      this.#leading = cut && Map.groupBy(fields, ({ path }) => columnOf(path));
      // An ellipsis ends the elements of an array that was cut.
      this.#leading?.forEach((own, column) => isCutField(entry.value, own) && this.fields.get(column)?.push('…'));
    } else {
      this.fields.set('value', [form === 'masked' ? MASK : `${form === 'bytes' ? '0x' : ''}${text}${cut ? '…' : ''}`]);
    }
  }

  cell(column: string): readonly string[] {
    const { key, block, time, creator, txId } = this.entry;
    const own = column === 'key' ? key : [String(block), time, creator, txId][LAST_CHANGE.indexOf(column)];
    return typeof own === 'string' ? [own] : (this.fields.get(this.#spelling(column)) ?? []);
  }

  /** The texts of a column, with their positions in arrays. */
  placed(column: string): PlacedText[] {
    const own = this.#spelling(column);
    const scalars = this.scalars.filter(({ path }) => columnOf(path) === own);
    return this.cell(column).map((text, n) => ({ text, place: scalars[n]?.place ?? own }));
  }

  /** Whether a column is a protobuf field without a schema that is absent or a number, so that its cell may not be what the chaincode meant. */
  isGuessed(column: string): boolean {
    return (
      isNumbered(this.entry.value) &&
      isNumberedPath(column) &&
      getOrMake((this.#guessed ??= new Map()), column, () => this.cell(column).every(isDecimal))
    );
  }

  /** Roughly the bytes that it takes in memory. */
  get bytes(): number {
    return this.entry.value.text.length + 200 * this.scalars.length;
  }

  /** A value that lacks `owner` may have `Owner`, because an upgrade or another language wrote it. FTL's own columns are exact. */
  #spelling(column: string): string {
    if (this.fields.has(column) || isReserved(column) || column === 'value') {
      return column;
    }
    this.#spellings ??= new Map(
      [...new Set(this.scalars.map(({ path }) => path))].toReversed().map((path) => [folded(path), path]),
    );
    const found = this.#spellings.get(folded(column));
    return found === undefined ? column : columnOf(found);
  }

  /** Why the ledger may have something else in a column than `cell` returns. Without a column, it covers the whole row. */
  unknown(asked?: string): Unknown | null {
    const column = asked === undefined ? undefined : this.#spelling(asked);
    const { key, value } = this.entry;
    if (isCutKey(key) && isKeyColumn(column ?? 'key')) {
      return 'cut';
    }
    if (column !== undefined && isReserved(column)) {
      return null;
    }
    // A mask may have replaced a whole object.
    const hides = (paths: readonly string[]) =>
      column === undefined || isWithinAny(column, (this.#masked ??= columnsOf(paths)));
    if (value.form === 'masked' || (value.masked?.length && hides(value.masked))) {
      return 'masked';
    }

    // A row shows the whole text of what was not read, so only a question about its fields is open.
    if (
      column !== undefined &&
      this.#unread !== undefined &&
      (this.#unread.has('') || isWithinAny(column, this.#unread))
    ) {
      return 'too_complex';
    }
    if (column !== undefined && column !== 'value' && mayHideFields(value, column)) {
      return 'binary';
    }
    return isCutField(value, (column !== undefined && this.#leading?.get(column)) || []) ? 'cut' : null;
  }
}
