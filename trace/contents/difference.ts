import { getOrMake } from '#base/getOrMake.ts';
import type { ContentValue } from '../record/contents.ts';
import { flatten, type JsonScalar, keptJson, scalarsOf, wholeJson } from './flatten.ts';
import { parentsOf } from './places.ts';
import { isNumbered } from './protobuf/numberedFields.ts';

/** One field of a JSON or protobuf value, before and after a write. */
export interface FieldChange {
  /** `Owner`, `items[2].price` */
  readonly place: string;
  /** `masked`: both values have the field, and a mask hides whether it changed. */
  readonly kind: 'added' | 'removed' | 'changed' | 'same' | 'masked';
  /** A string without its quotes, unless it could be taken for another type. Absent if the value has no such field. */
  readonly before?: string;
  readonly after?: string;
  /** The sides whose value is masked. */
  readonly masked?: readonly ('before' | 'after')[];
  /** The side that has a filled array or object here, with its number of entries. Its text is `[…]` or `{…}`, and its fields are listed too. */
  readonly filled?: { readonly side: 'before' | 'after'; readonly entries: number };
}

/** A side of a write: a value, null if the key does not exist, undefined if that is unknown. */
export type Side = ContentValue | null | undefined;

/**
 * Compares JSON field by field, in the order of `after`, with the removed fields last. Arrays are compared by position. Returns null
 * unless each side is JSON, protobuf or null.
 */
export function fieldChanges(before: Side, after: Side): FieldChange[] | null {
  if (!isJsonOrNull(before) || !isJsonOrNull(after) || (before === null && after === null)) {
    return null;
  }
  if (before && after && isNumbered(before) !== isNumbered(after)) {
    // The same field may have a name on one side and a number on the other.
    return null;
  }
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  return compare([...new Set([...now.keys(), ...old.keys()])], old, now);
}

/**
 * Like `fieldChanges`, for JSON of which a side was cut. It leaves out the fields that a cut side may have beyond its leading fields, so
 * the caller must say that more may have changed. Null if no side was cut, or if a side has no fields.
 */
export function leadingChanges(before: Side, after: Side): FieldChange[] | null {
  if (
    before === undefined ||
    !after ||
    !(before?.cut || after.cut) ||
    (before && !keptJson(before)) ||
    !keptJson(after)
  ) {
    return null;
  }
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  const places = [...new Set([...now.keys(), ...old.keys()])].filter(
    (place) => (old.has(place) || !before?.cut) && (now.has(place) || !after.cut),
  );
  return compare(places, old, now);
}

function compare(places: readonly string[], old: Fields, now: Fields): FieldChange[] {
  const [earlier, later] = [readerOf(old), readerOf(now)];
  return places.map((place) => changeOf(place, earlier(place), later(place)));
}

/** A filled array or object is not a field itself. It must not read as absent where the other side has `[]`, `null` or another scalar. */
function readerOf(fields: Fields): (place: string) => Field | undefined {
  let containers: Map<string, Set<string>> | undefined;
  return (place) => {
    const field = fields.get(place);
    const entries = field ? undefined : (containers ??= entriesByContainer(fields)).get(place);
    if (entries === undefined) {
      return field;
    }
    const [first] = entries;
    return {
      text: first![place.length] === '[' ? '[…]' : '{…}',
      isString: false,
      isMasked: false,
      entries: entries.size,
    };
  };
}

/** The places of the direct entries of each filled array and object. */
function entriesByContainer(fields: Fields): Map<string, Set<string>> {
  const containers = new Map<string, Set<string>>();
  for (const place of fields.keys().filter((one) => one !== '')) {
    let container = '';
    for (const entry of [...parentsOf(place), place]) {
      getOrMake(containers, container, () => new Set()).add(entry);
      container = entry;
    }
  }
  return containers;
}

function changeOf(place: string, before: Field | undefined, after: Field | undefined): FieldChange {
  const masked = [...(before?.isMasked ? (['before'] as const) : []), ...(after?.isMasked ? (['after'] as const) : [])];
  const entries = before?.entries ?? after?.entries;
  const about: Pick<FieldChange, 'place' | 'masked' | 'filled'> = {
    place,
    ...(masked.length > 0 && { masked }),
    ...(entries !== undefined && { filled: { side: before?.entries ? 'before' : 'after', entries } }),
  };
  if (before === undefined || after === undefined) {
    return {
      ...about,
      kind: before ? 'removed' : 'added',
      ...(before && { before: before.text || '""' }),
      ...(after && { after: after.text || '""' }),
    };
  }
  if (masked.length > 0) {
    return { ...about, kind: 'masked', before: before.text, after: after.text };
  }
  // Show the quotes if the types differ, because 5 and "5" would otherwise look the same.
  const isSameType = before.isString === after.isString;
  const shown = ({ text, isString }: Field) => (text === '' || (isString && !isSameType) ? `"${text}"` : text);
  const kind = isSameType && before.text === after.text ? 'same' : 'changed';
  return { ...about, kind, before: shown(before), after: shown(after) };
}

/** Whether two values are known to be equal. Truncated or masked values may differ. */
export function isUnchanged(before: Side, after: Side): boolean {
  return isWhole(before) && isWhole(after) && before.form === after.form && before.text === after.text;
}

const isWhole = (value: Side): value is ContentValue =>
  value !== null && value !== undefined && value.form !== 'masked' && !value.cut && !value.masked?.length;

/** A write in one line, for terminals and tables: `Owner: Max → Zoe`. The caller escapes it. */
export function changeLine(before: Side, after: Side): string {
  if (after === null || after === undefined) {
    return after === null ? 'deleted' : '';
  }
  if (before === null || before === undefined) {
    return valueLine(after);
  }
  if (isUnchanged(before, after)) {
    return 'unchanged';
  }
  const leading = leadingChanges(before, after);
  const fields = leading ?? fieldChanges(before, after);
  if (fields === null) {
    return `${valueLine(before)} → ${valueLine(after)}`;
  }
  const shown = ({ filled, ...texts }: FieldChange, side: 'before' | 'after') =>
    filled?.side === side
      ? `(${filled.entries} ${filled.entries === 1 ? 'entry' : 'entries'})`
      : (texts[side] ?? (isNumbered(side === 'before' ? before : after) ? '(none or 0)' : '(none)'));
  const changed = fields
    .filter(isChange)
    .map((one) => `${one.place}: ${shown(one, 'before')} → ${shown(one, 'after')}`);
  if (leading !== null) {
    return `${changed.join(', ') || 'no visible change in the leading fields'} (cut, more may have changed)`;
  }
  const hasMasked = fields.some(({ kind }) => kind === 'masked');
  const line =
    changed.join(', ') || (hasMasked ? 'no change outside the masked fields' : 'same fields, written differently');
  return isNumbered(after) ? `${line} (${readingNote(after)})` : line;
}

export const isChange = ({ kind }: FieldChange): boolean => kind !== 'same' && kind !== 'masked';

/** Says how a value with `protobuf` or `messageType` was read. */
export const readingNote = ({ messageType }: ContentValue): string =>
  messageType === undefined ? 'read as protobuf, by field numbers' : `read as protobuf ${messageType}`;

/** A value with a note on how it was read, or on the part that is missing. The caller escapes it. */
export function valueLine(value: ContentValue): string {
  const isRead = (value.protobuf ?? value.messageType) !== undefined;
  return isRead ? `${value.protobuf ?? storedLine(value)} (${readingNote(value)})` : storedLine(value);
}

/** Like `valueLine`, but protobuf stays in hex, as the block has it. */
export function storedLine({ form, text, size, cut }: ContentValue): string {
  const bytes = `${size} ${size === 1 ? 'byte' : 'bytes'}`;
  if (form === 'masked') {
    return `(masked, ${bytes})`;
  }
  const shown = form === 'bytes' ? `0x${text}` : text;
  return cut ? `${shown}… (cut, ${bytes} in all)` : form === 'bytes' ? `${shown} (${bytes})` : shown || '(empty)';
}

interface Field {
  readonly text: string;
  readonly isString: boolean;
  readonly isMasked: boolean;
  /** Present for a filled array or object. */
  readonly entries?: number;
}

type Fields = ReadonlyMap<string, Field>;

const isJsonOrNull = (value: Side): value is ContentValue | null =>
  value === null || (value !== undefined && wholeJson(value) !== undefined);

/** Places can repeat: a name may occur twice, and `{"a.b":1}` has the same place as `{"a":{"b":1}}`. Repetitions are numbered. */
function fieldsOf(value: ContentValue | null): Map<string, Field> {
  const fields = new Map<string, Field>();
  const json = value && keptJson(value)?.json;
  if (!json) {
    return fields;
  }
  const scalars = scalarsOf(json);
  const counts = new Map<string, number>();
  for (const [at, { place, text, masked }] of flatten(value).entries()) {
    const count = (counts.get(place) ?? 0) + 1;
    counts.set(place, count);
    const isString = json[(scalars[at] as JsonScalar).start] === '"';
    fields.set(count === 1 ? place : `${place} (${count})`, { text, isString, isMasked: masked === true });
  }
  return fields;
}
