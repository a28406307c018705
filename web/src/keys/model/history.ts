import { type FieldChange, fieldChanges } from '../../../../trace/contents/difference.ts';
import { wasAbsent } from '../../../../trace/keys/wasAbsent.ts';
import type { KeyHistory } from '../../shared/api/types.ts';

export type Entry = KeyHistory['items'][number];
export type Gap = KeyHistory['gaps'][number];

/** What a transaction did with the key, or tried to do. It counts as creating the key only if the key certainly did not exist. */
export function deedOf(entry: Entry) {
  const { outcome, action } = entry;
  if (action === 'read') {
    return 'onlyRead';
  }
  if (entry.isPurge === true) {
    return `${outcome}_purge` as const;
  }
  if (outcome !== 'applied') {
    return `${outcome}_${action}` as const;
  }
  if (action === 'delete' || !wasAbsent(entry)) {
    return `applied_${action}` as const;
  }
  return action === 'write' ? 'created' : 'ignoredPolicy';
}

/** `unknown`: versions or their values are missing here. `absent`: the key was deleted, or its value had no such field. `earlier`: known steps that do not fit. */
export type TrailStep =
  | { readonly kind: 'value'; readonly text: string; readonly block: number }
  | { readonly kind: 'unknown' | 'absent' | 'earlier'; readonly block: number };

export interface Trail {
  readonly field: string;
  /** The oldest first. */
  readonly steps: readonly TrailStep[];
}

const MAX_TRAILS = 5;
const MAX_STEPS = 12;

/**
 * The values that the fields of a JSON value had one after the other, for the fields that changed.
 *
 * @param entries the latest first
 * @param isCertain no gap follows the latest version
 */
export function trailsOf(entries: readonly Entry[], isCertain: boolean): Trail[] {
  const versions = entries
    .filter(({ outcome }) => outcome === 'applied')
    .toReversed()
    .map((entry) => ({ entry, fields: entry.value ? fieldChanges(null, entry.value) : null }));
  const names = new Set(versions.flatMap(({ fields }) => fields?.map(({ place }) => place) ?? []));
  const trails = [...names].map((field) => {
    const all: TrailStep[] = [];
    for (const [n, { entry, fields }] of versions.entries()) {
      const { block, action, previous, followsPrevious } = entry;
      if (followsPrevious === false || (n === 0 && previous !== null)) {
        all.push({ kind: 'unknown', block });
      }
      const own = fields?.find(({ place }) => place === field);
      const isKnown = action === 'delete' || (fields !== null && own?.masked === undefined);
      const text = own?.after ?? filledText(fields ?? [], field);
      if (isKnown && text !== undefined) {
        all.push({ kind: 'value', text, block });
      } else if (action !== 'policy') {
        all.push({ kind: isKnown ? 'absent' : 'unknown', block });
      }
    }
    if (!isCertain) {
      all.push({ kind: 'unknown', block: Infinity });
    }
    return { field, steps: all.filter((step, n) => nameOf(step) !== nameOf(all[n - 1])) };
  });
  return trails
    .filter(({ steps }) => new Set(steps.filter(isScalar).map(nameOf)).size > 1)
    .slice(0, MAX_TRAILS)
    .map(({ field, steps }) => ({
      field,
      steps: steps.length > MAX_STEPS ? [{ kind: 'earlier', block: 0 }, ...steps.slice(1 - MAX_STEPS)] : steps,
    }));
}

const FILLED = '…';

/** A field that has become a filled array or object is not absent. */
const filledText = (fields: readonly FieldChange[], field: string): string | undefined =>
  fields.some(({ place }) => place.startsWith(field) && /[.[]/.test(place.charAt(field.length))) ? FILLED : undefined;

const isScalar = (step: TrailStep): boolean => step.kind === 'value' && step.text !== FILLED;

const nameOf = (step: TrailStep | undefined): string | undefined =>
  step?.kind === 'value' ? `=${step.text}` : step?.kind;
