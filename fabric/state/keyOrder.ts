/**
 * Compares two strings by their UTF-8 bytes, as Go sorts strings and LevelDB sorts keys. JavaScript's own order differs between
 * characters above U+FFFF and those from U+E000 to U+FFFF.
 */
export function compareKeys(first: string, second: string): number {
  if (first === second) {
    return 0;
  }
  const length = Math.min(first.length, second.length);
  for (let index = 0; index < length; index++) {
    const a = first.charCodeAt(index);
    const b = second.charCodeAt(index);
    if (a !== b) {
      return a >= 0xd800 && b >= 0xd800 ? weight(a) - weight(b) : a - b;
    }
  }
  return first.length - second.length;
}

/** Surrogates encode characters above U+FFFF, so they sort after all other code units. */
function weight(unit: number): number {
  return unit < 0xe000 ? unit + 0x2000 : unit - 0x800;
}

/** A sorted copy. */
export function sortedKeys(keys: Iterable<string>): string[] {
  const all = [...keys];
  // Skip sorting short lists: V8 has a high setup cost for every sort, and most transactions have at most one key of each kind.
  return all.length < 2 ? all : all.toSorted(compareKeys);
}
