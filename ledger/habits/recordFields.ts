import { flatten } from '#trace/contents/flatten.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { hiddenParts } from '../lineage/parsedValue.ts';
import type { OmissionKind } from '../tables/omission.ts';
import { isWrittenAmount } from './writtenAmounts.ts';

const MAX_FIELDS = 16;
const MAX_IDENTIFIERS = 32;
const MAX_VALUE_LENGTH = 64 << 10;
const MAX_PATH_LENGTH = 64;
export const DAY_MS = 86_400_000;

/** A `day` is a date without a time. */
export type FieldType = 'text' | 'number' | 'date' | 'day' | 'flag';

/** The names and types of a value's fields. Equal layouts are one object, for which the comparisons are planned once. */
export interface Layout {
  readonly names: readonly string[];
  readonly types: readonly FieldType[];
}

/** The known fields of a value, in the order of its layout. */
export interface Fields {
  readonly layout: Layout;
  readonly texts: readonly string[];
  /** Of numbers, and of dates in milliseconds. */
  readonly numbers: readonly number[];
  /** The values that could be meant to occur once, also those in lists. */
  readonly identifiers: readonly (readonly [path: string, text: string])[];
  /** Why the value may have further fields. */
  readonly omissions: readonly OmissionKind[];
}

export const textOf = (fields: Fields | null | undefined, name: string): string | undefined =>
  fields?.texts[fields.layout.names.indexOf(name)];

const DATE = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(Z|[-+]\d\d:?\d\d)?)?$/;
const EPOCH = /^1(?:\d{9}|\d{12})$/;
const LONG_SERIAL = /^\d{4,}(?!00)\d\d$/;
const FLAGS: ReadonlySet<string> = new Set(['true', 'false', 'null', '[]', '{}', '']);

/** The time that a number of seconds or milliseconds stands for, or NaN. */
export const epochOf = (text: string): number =>
  text.length >= 10 && EPOCH.test(text) ? Number(text) * (text.length === 10 ? 1000 : 1) : NaN;

/** Whether a value may have fields that were not read. */
export const isPartial = ({ omissions, texts }: Fields): boolean => omissions.length > 0 || texts.length >= MAX_FIELDS;

/** NaN unless the text is a date. */
function dateOf(text: string, isNumber: boolean): number {
  if (isNumber) {
    return epochOf(text);
  }
  const match = text[4] === '-' ? DATE.exec(text) : null;
  return match === null ? NaN : Date.parse(text.length === 10 || match[1] ? text : `${text}Z`);
}

/** A node of a tree that has a branch for each further field, so that finding a layout builds no text. */
class LayoutNode implements Layout {
  readonly names: readonly string[];
  readonly types: readonly FieldType[];
  readonly next = new Map<string, Partial<Record<FieldType, LayoutNode>>>();

  constructor(names: readonly string[], types: readonly FieldType[]) {
    this.names = names;
    this.types = types;
  }
}

/** Reads the fields of values. Its memory grows with `size`. */
export class FieldReader {
  readonly #empty = new LayoutNode([], []);
  size = 0;

  read(value: ContentValue): Fields {
    const [texts, numbers, identifiers]: [string[], number[], [string, string][]] = [[], [], []];
    const isTooLong = value.text.length > MAX_VALUE_LENGTH;
    const omissions: OmissionKind[] = value.form === 'json' && !value.masked && !value.cut ? [] : hiddenParts(value);
    let [layout, isTooComplex] = [this.#empty, isTooLong];
    for (const { path, place, text, number, masked, cut, isUnread } of isTooLong ? [] : flatten(value)) {
      isTooComplex ||= isUnread === true;
      if (masked || cut === 'text' || isUnread || path.length > MAX_PATH_LENGTH || /\d{3}/.test(path)) {
        continue;
      }
      const name = path || 'value';
      const date = dateOf(text, number !== undefined);
      const type = typeOf(text, number, date);
      const isIdentifier =
        type === 'text' ? text.length >= 3 && !isWrittenAmount(text) : type === 'number' && LONG_SERIAL.test(text);
      if (isIdentifier && text.length <= 200 && identifiers.length < MAX_IDENTIFIERS) {
        identifiers.push([name, text]);
      }
      if (place === path && texts.length < MAX_FIELDS && !layout.names.includes(name)) {
        layout = this.#extend(layout, name, type);
        texts.push(text);
        numbers.push(type === 'number' ? number! : date);
      }
    }
    return { layout, texts, numbers, identifiers, omissions: isTooComplex ? [...omissions, 'too_complex'] : omissions };
  }

  #extend(layout: LayoutNode, name: string, type: FieldType): LayoutNode {
    const byType = layout.next.get(name) ?? layout.next.set(name, {}).get(name)!;
    if (byType[type] === undefined) {
      this.size++;
      // The copy does not keep the whole value in memory, as a part of its text would.
      byType[type] = new LayoutNode([...layout.names, structuredClone(name)], [...layout.types, type]);
    }
    return byType[type];
  }
}

function typeOf(text: string, number: number | undefined, date: number): FieldType {
  if (!Number.isNaN(date)) {
    return number === undefined && text.length === 10 ? 'day' : 'date';
  }
  return number === undefined ? (text.length <= 5 && FLAGS.has(text) ? 'flag' : 'text') : 'number';
}
