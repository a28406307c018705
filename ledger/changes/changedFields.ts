import { type FieldChange, fieldChanges, isChange, isUnchanged, leadingChanges } from '#trace/contents/difference.ts';
import { flatten, keptJson } from '#trace/contents/flatten.ts';
import { parentsOf } from '#trace/contents/places.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { columnOf, decodedValue, type StateRow } from '../tables/stateRow.ts';
import type { ChangedValue, ChangeKind } from './answers.ts';
import type { RecordVersion } from './recordVersion.ts';

/** What one write did to one field. */
export interface FieldOfWrite {
  /** With positions in arrays. Null for a deletion of a record whose fields are unknown. */
  readonly field: string | null;
  readonly before: ChangedValue;
  readonly after: ChangedValue;
  readonly change: ChangeKind;
  /** The record (null), object or element that came or went as a whole, if the field is a part of one. */
  readonly whole?: string | null | undefined;
}

const EARLIER = { unknown: 'earlier_version' } as const;
const EMPTY_CONTAINER = /^[[{]\s*[\]}]$/;
const MASKED = { unknown: 'masked' } as const;

/** `items[2].price` belongs to the column `items.price`. */
export const columnOfPlace = (place: string): string =>
  place.replaceAll(/\[\d+\]| \(\d+\)$/g, '').replace(/^\./, '') || 'value';

/** The changes that a write certainly made, and the values that it wrote over an unknown version. Masks and cuts may hide more. */
export function changedFields(version: RecordVersion): FieldOfWrite[] {
  const { row, previous, oldKey, write } = version;
  if (row === null) {
    if (previous === null || version.isMovedAway) {
      return [];
    }
    const fields = previous ? fieldsOf(previous.row!) : [[null, EARLIER] as const];
    return fields.map(([field, before]) => ({ field, before, after: null, change: 'deleted', whole: null }));
  }
  const move =
    oldKey === undefined ? [] : [{ field: 'key', before: oldKey, after: write.key, change: 'moved' } as const];
  if (previous) {
    return [...move, ...edits(previous.row!, row)];
  }
  const [before, change] = previous === null ? ([null, 'created'] as const) : ([EARLIER, 'unknown'] as const);
  return [...move, ...fieldsOf(row).map(([field, after]) => ({ field, before, after, change, whole: null }))];
}

/** All edited fields of a write look back at the same versions. */
const TEXTS = new WeakMap<StateRow, ReadonlyMap<string, ChangedValue>>();

/** Null if the version lacks the field, undefined if that or its value is unknown. */
export function fieldText({ row }: RecordVersion, field: string): string | null | undefined {
  if (row !== null && !TEXTS.has(row)) {
    TEXTS.set(row, new Map(fieldsOf(row).toReversed()));
  }
  const found = row && TEXTS.get(row)!.get(field);
  return typeof found === 'string' ? found : found || row?.unknown(columnOfPlace(field)) ? undefined : null;
}

const hasFields = (value: ContentValue): boolean => keptJson(value) !== null;

function fieldsOf(row: StateRow): (readonly [field: string, value: ChangedValue])[] {
  const value = decodedValue(row.entry.value);
  return hasFields(value)
    ? flatten(value).map(({ place, text, masked }) => [columnOf(place), masked ? MASKED : text])
    : [['value', wholeValue(value)]];
}

function wholeValue({ form, text, cut, masked }: ContentValue): ChangedValue {
  if (form === 'masked' || masked?.length) {
    return MASKED;
  }
  return cut ? { unknown: 'cut' } : form === 'bytes' ? `0x${text}` : text;
}

function edits(earlier: StateRow, later: StateRow): FieldOfWrite[] {
  const [old, now] = [decodedValue(earlier.entry.value), decodedValue(later.entry.value)];
  if (isUnchanged(old, now)) {
    return [];
  }
  const all = fieldChanges(old, now) ?? leadingChanges(old, now);
  if (all === null) {
    const [before, after] = [wholeValue(old), wholeValue(now)];
    const isCertain = old.size !== now.size || (typeof before === 'string' && typeof after === 'string');
    return [{ field: 'value', before, after, change: isCertain ? 'edited' : 'unknown' }];
  }
  const changed = all.filter(isChange);
  const sides = { before: new Side(all, 'before', old), after: new Side(all, 'after', now) };
  return changed.flatMap((one): FieldOfWrite | [] => {
    const [field, before, after] = [columnOf(one.place), sides.before.read(one), sides.after.read(one)];
    // An array that gets its first element or loses its last one has not changed besides those elements.
    if (one.filled && [one.before, one.after].some((text) => EMPTY_CONTAINER.test(text ?? ''))) {
      return [];
    }
    if (one.kind === 'changed') {
      // Only the quotes show the change from 5 to "5".
      const isRetyped = before === after;
      return {
        field,
        before: isRetyped ? one.before! : before,
        after: isRetyped ? one.after! : after,
        change: 'edited',
      };
    }
    const other = one.kind === 'added' ? sides.before : sides.after;
    const whole = parentsOf(one.place).find((parent) => !other.has(parent));
    return { field, before, after, change: one.kind as 'added' | 'removed', whole };
  });
}

/** One side of a comparison. */
class Side {
  readonly #fields: readonly FieldChange[];
  readonly #side: 'before' | 'after';
  readonly #value: ContentValue;
  #places: Set<string> | undefined;
  #texts: Map<string, string> | undefined;

  constructor(fields: readonly FieldChange[], side: 'before' | 'after', value: ContentValue) {
    this.#fields = fields;
    this.#side = side;
    this.#value = value;
  }

  /** Whether it has a field, an object or an array there. */
  has(place: string): boolean {
    this.#places ??= new Set(
      this.#fields.flatMap((one) => (one[this.#side] === undefined ? [] : [one.place, ...parentsOf(one.place)])),
    );
    return this.#places.has(place);
  }

  /** A comparison puts some texts in quotes, but filters and sums need the text itself. */
  read(field: FieldChange): ChangedValue {
    const { place, masked } = field;
    const shown = field[this.#side];
    if (shown === undefined || masked?.includes(this.#side)) {
      return shown === undefined ? null : MASKED;
    }
    if (!shown.startsWith('"')) {
      return shown;
    }
    this.#texts ??= new Map(
      flatten(this.#value)
        .map((one) => [one.place, one.text] as const)
        .toReversed(),
    );
    return this.#texts.get(place) ?? shown;
  }
}
