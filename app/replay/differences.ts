import { printable } from '#collector/blocks/printable.ts';
import { contentValue } from '#collector/contents/contentValue.ts';
import { type FieldChange, fieldChanges, isChange, valueLine } from '#trace/contents/difference.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import type { Mismatch, Part } from './outcome.ts';

/** As `--json` prints it. A side is absent if it has no such value or field. */
export interface Difference {
  readonly part: Part;
  readonly chaincode?: string;
  readonly key?: string;
  /** The field of a JSON value, such as `Owner` or `items[2].price`. */
  readonly field?: string;
  /** A description of the change, such as `is now lower case`. */
  readonly change: string;
  readonly before?: string;
  readonly after?: string;
}

/** Converts a value to the form in which it may be shown. */
export type Show = (bytes: Uint8Array) => ContentValue;

export const MAX_VALUE_BYTES = 256 * 1024;
export const OTHERWISE = 'differs';

/** Returns one difference for each changed field of a JSON value, and one for each other mismatch. */
export function differencesOf({ before, after, ...place }: Mismatch, show: Show): Difference[] {
  const about = { ...place, ...(place.key !== undefined && { key: printable(place.key) }) };
  const presence = before === undefined ? 'is new' : after === undefined ? 'is missing' : null;
  if (about.part === 'read' || about.part === 'range' || about.part === 'policy') {
    return [{ ...about, change: presence ?? OTHERWISE }];
  }
  const fields = before && after ? changedFields(before, after, show) : null;
  if (fields !== null && fields.length > 0) {
    return fields.map(({ place: field, kind, before: old, after: now }) => ({
      ...about,
      field,
      change: kind === 'added' ? 'is new' : kind === 'removed' ? 'is missing' : changeOf(old!, now!, kind === 'masked'),
      ...(old !== undefined && { before: old }),
      ...(now !== undefined && { after: now }),
    }));
  }
  const [old, now] = [before, after].map((bytes) => bytes && show(bytes));
  const change =
    presence ??
    (fields !== null
      ? 'has the same fields in a different order or format'
      : old && now
        ? changeOf(old.text, now.text, ![old, now].every(({ form, cut }) => form === 'text' && !cut))
        : now === null
          ? 'is now deleted'
          : 'is no longer deleted');
  return [{ ...about, change, ...(old && { before: valueLine(old) }), ...(now && { after: valueLine(now) }) }];
}

/** Null unless both values are JSON. The unmasked values are compared, and the masked values are shown. */
function changedFields(before: Uint8Array, after: Uint8Array, show: Show): FieldChange[] | null {
  const plain = fieldChanges(contentValue(before, MAX_VALUE_BYTES), contentValue(after, MAX_VALUE_BYTES));
  const changed = plain?.filter(isChange).map(({ place }) => `${place.replaceAll('[', '.[')}.`) ?? [];
  const hidesChange = ({ kind, place }: FieldChange): boolean =>
    kind === 'masked' && changed.some((one) => one.startsWith(`${place.replaceAll('[', '.[')}.`));
  return fieldChanges(show(before), show(after))?.filter((one) => isChange(one) || hidesChange(one)) ?? null;
}

const INTEGER = /^-?\d{1,40}$/;

function changeOf(before: string, after: string, isHidden: boolean): string {
  if (isHidden) {
    return OTHERWISE;
  }
  if (after === before.toLowerCase() || after === before.toUpperCase()) {
    return `is now ${after === before.toLowerCase() ? 'lower' : 'upper'} case`;
  }
  if (after === `"${before}"` || before === `"${after}"`) {
    return after.length > before.length ? 'is now a string' : 'is no longer a string';
  }
  const step = INTEGER.test(before) && INTEGER.test(after) ? BigInt(after) - BigInt(before) : 0n;
  return step > 0n ? `is now ${step} more` : step < 0n ? `is now ${-step} less` : OTHERWISE;
}
