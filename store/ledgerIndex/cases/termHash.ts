/**
 * The 47 bits that the index stores in place of a term. SQLite needs six bytes for them. The hash need not resist collisions, because
 * each step that it finds is checked against its contents.
 */
export function termHash(term: string): number {
  let [high, low] = [0x9e3779b9, 0x811c9dc5];
  for (let at = 0; at < term.length; at++) {
    const code = term.charCodeAt(at);
    high = Math.imul(high ^ code, 0x85ebca6b);
    high ^= high >>> 15;
    low = Math.imul(low ^ code, 0xc2b2ae35);
    low ^= low >>> 13;
  }
  return (high >>> 17) * 2 ** 32 + (low >>> 0);
}
