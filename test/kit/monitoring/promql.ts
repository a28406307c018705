/** A selector of an expression: a metric's name, and its matchers as they are written. */
export interface Selector {
  readonly name: string;
  readonly matchers: string;
}

const KEYWORDS = new Set(['and', 'or', 'unless', 'offset', 'bool', 'inf', 'nan']);
/** Matches grouping clauses, which contain only label names and no metric names. */
const GROUPING = /\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)/g;
/** Matches numbers, so that a unit or an exponent is not mistaken for a name. */
const NUMBERS = /\b\d+(?:\.\d+)?(?:e[+-]?\d+|ms|[smhdwy])?\b/g;
/** Matches quoted text, a name with the bracket that follows it, a range, or matchers without a name. */
const PARTS = /"(?:[^"\\]|\\.)*"|([a-zA-Z_:][a-zA-Z0-9_:]*)\s*(\(|\{(?:[^}"]|"(?:[^"\\]|\\.)*")*\})?|\[[^\]]*\]|\{/g;

/** Returns every selector of a PromQL expression. @throws if a selector has no name, because it would select every metric */
export function selectorsOf(expr: string): readonly Selector[] {
  const found: Selector[] = [];
  // Leave quoted text unchanged, so that matchers keep their values.
  const plain = expr.replaceAll(/"(?:[^"\\]|\\.)*"|[^"]+/g, (part) =>
    part.startsWith('"') ? part : part.replaceAll(GROUPING, ' ').replaceAll(NUMBERS, '0'),
  );
  for (const [part, name, tail] of plain.matchAll(PARTS)) {
    if (part === '{') {
      throw new Error(`a selector without a name: ${expr}`);
    }
    if (name === undefined || tail === '(' || KEYWORDS.has(name.toLowerCase())) {
      continue;
    }
    found.push({ name, matchers: tail ?? '' });
  }
  return found;
}
