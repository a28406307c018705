import { flatten } from '#trace/contents/flatten.ts';
import { compositeKey, keyLabel, type KeyParts, keyParts, unescapedKey } from '#trace/keys/keyParts.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { changingFields, changingTest, keyMoves, type Write } from '../tables/keyMoves.ts';

// Chaincodes put an item's status or owner into its key to query by them, and move the item to a new key when they change. An attribute
// that merely equals the owner, such as an issuer, looks the same in one value. Only such a move shows the difference.

/** An attribute of the composite keys of one type and length, as `POSITION/LENGTH TYPE`. Positions start with 1. */
export type KeyAttribute = string;

const attributeOf = ({ objectType, attributes }: KeyParts, at: number): KeyAttribute =>
  `${at + 1}/${attributes.length} ${objectType}`;

/** The name of the item in a composite key: the key without the attributes that change when the item moves. */
export function itemName(parts: KeyParts, moving: readonly KeyAttribute[] = []): string {
  const lasting = parts.attributes.filter((_, at) => !moving.includes(attributeOf(parts, at)));
  return unescapedKey(keyLabel(compositeKey(parts.objectType, lasting.length > 0 ? lasting : parts.attributes)));
}

/** The attributes in which a transaction's new composite keys differ from the keys that they replace. */
export function movedAttributes(writes: readonly Write[]): KeyAttribute[] {
  const moved = keyMoves(writes).flatMap(({ from, to }) => {
    const [earlier, parts] = [keyParts(from), keyParts(to)];
    return (
      parts?.attributes.flatMap((one, at) => (one === earlier?.attributes[at] ? [] : attributeOf(parts, at))) ?? []
    );
  });
  return [...new Set(moved)];
}

export interface HeldKey {
  readonly key: string;
  readonly value: ContentValue;
  readonly asset: string;
}

/**
 * Says why a deleted and a new item may be one item under another name, so that a burn and a mint would be invented. That happens if a
 * simple key contains the status or the owner, if a key has a part that its value does not repeat, or if a mask hides which part changes.
 */
export function renamedItem(deleted: readonly HeldKey[], created: readonly HeldKey[]): 'masked' | 'unmapped' | null {
  const kept = new Set(created.map(({ asset }) => asset));
  const marks = new Set(deleted.filter(({ asset }) => !kept.has(asset)).flatMap(marksOf));
  const known = new Set(deleted.map(({ asset }) => asset));
  const renamed = created.find((one) => !known.has(one.asset) && marksOf(one).some((mark) => marks.has(mark)));
  return renamed === undefined
    ? null
    : changingFields(renamed.value).some(({ masked }) => masked)
      ? 'masked'
      : 'unmapped';
}

/** What an item keeps when it moves: the rest of its key, and its field `id`. */
const marksOf = (held: HeldKey): string[] => [
  `key ${outlineOf(held)}`,
  ...flatten(held.value).flatMap(({ place, text, masked }) =>
    place.toLowerCase() === 'id' && !masked ? `id ${text}` : [],
  ),
];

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
