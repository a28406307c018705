import { getOrMake } from '#base/getOrMake.ts';
import { flatten } from '#trace/contents/flatten.ts';
import { compositeKey, keyLabel, type KeyParts, keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';

// Chaincodes put an item's status or owner into its key to query by them, and move the item to a new key when they change. An attribute
// that merely equals the owner, such as an issuer, looks the same in one value. Only such a move shows the difference.

/** An attribute of the composite keys of one type and length, as `POSITION/LENGTH TYPE`. Positions start with 1. */
export type KeyAttribute = string;

interface Write {
  readonly key: string;
  readonly value: ContentValue | null;
}

const CHANGING_FIELD = /status|state|stage|phase|owner|holder/i;

const attributeOf = ({ objectType, attributes }: KeyParts, at: number): KeyAttribute =>
  `${at + 1}/${attributes.length} ${objectType}`;

/** The name of the item in a composite key: the key without the attributes that change when the item moves. */
export function itemName(parts: KeyParts, moving: readonly KeyAttribute[] = []): string {
  const lasting = parts.attributes.filter((_, at) => !moving.includes(attributeOf(parts, at)));
  return unescapedKey(keyLabel(compositeKey(parts.objectType, lasting.length > 0 ? lasting : parts.attributes)));
}

const changingFields = (value: ContentValue) => flatten(value).filter(({ path }) => CHANGING_FIELD.test(path));

/** Whether a text repeats a value's status or owner. If a mask hides one of these, any text does that no other field shows. */
function changingTest(value: ContentValue): (text: string) => boolean {
  const changing = changingFields(value);
  const shown = changing.some(({ masked }) => masked) ? flatten(value) : null;
  return (text) => changing.some((one) => one.text === text) || shown?.every((one) => one.text !== text) === true;
}

/** Finds where a transaction replaces a key by one that differs only in attributes that repeat the new status or owner. */
export function movedAttributes(writes: readonly Write[]): KeyAttribute[] {
  const deleted = writes.flatMap(({ key, value }) => (value === null ? (keyParts(key) ?? []) : []));
  const moved = new Set<KeyAttribute>();
  /** For each choice of changing attributes, the deleted keys by the rest. */
  const lookups = new Map<string, ReadonlyMap<string, KeyParts>>();
  for (const { key, value } of deleted.length === 0 ? [] : writes) {
    const parts = value && keyParts(key);
    if (!parts) {
      continue;
    }
    const isChanging = parts.attributes.map(unescapedKey).map(changingTest(value));
    if (!isChanging.includes(true) || !isChanging.includes(false)) {
      continue;
    }
    const rest = ({ objectType, attributes }: KeyParts) =>
      JSON.stringify([objectType, attributes.map((attribute, at) => (isChanging[at] ? null : attribute))]);
    const lookup = getOrMake(lookups, isChanging.join(), () => new Map(deleted.map((one) => [rest(one), one])));
    for (const [at, earlier] of lookup.get(rest(parts))?.attributes.entries() ?? []) {
      if (earlier !== parts.attributes[at]) {
        moved.add(attributeOf(parts, at));
      }
    }
  }
  return [...moved];
}

export interface HeldKey {
  readonly key: string;
  readonly value: ContentValue;
  readonly asset: string;
}

/**
 * Says why a deleted and a new item may be one item under another name, so that a burn and a mint would be invented. That happens if a
 * simple key contains the status or the owner, or if a mask hides which attribute does.
 */
export function renamedItem(deleted: readonly HeldKey[], created: readonly HeldKey[]): 'masked' | 'unmapped' | null {
  const kept = new Set(created.map(({ asset }) => asset));
  const outlines = new Set(deleted.filter(({ asset }) => !kept.has(asset)).map(outlineOf));
  const known = new Set(deleted.map(({ asset }) => asset));
  const renamed = created.find((one) => !known.has(one.asset) && outlines.has(outlineOf(one)));
  return renamed === undefined
    ? null
    : changingFields(renamed.value).some(({ masked }) => masked)
      ? 'masked'
      : 'unmapped';
}

/** What remains of a key without its value's status and owner. */
function outlineOf({ key, value }: HeldKey): string {
  const parts = keyParts(key);
  if (parts === null) {
    return changingFields(value).reduce(
      (rest, { text }) => (text.length < 2 ? rest : rest.replace(text, '')),
      unescapedKey(key),
    );
  }
  const isChanging = changingTest(value);
  // The only attribute of a key is the item's ID, whatever it equals.
  const lasting = parts.attributes.filter((one) => parts.attributes.length === 1 || !isChanging(unescapedKey(one)));
  return compositeKey(parts.objectType, lasting);
}
