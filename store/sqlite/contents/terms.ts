import type { ContentsMatch } from '#trace/search/contentsMatch.ts';

/**
 * The terms of the index are numbers, in sorted lists. Each name of a field has a list of its numeric values. The list `HASHES` has the
 * hashes of everything else. Hashes may collide, because searches test each row that the index names.
 */
export interface TermRange {
  readonly list: number;
  readonly min: number;
  readonly max: number;
}

/** The columns of `contents` that searches read. */
export type SearchedColumns = readonly [numbers: string, texts: string, fields: string];

const HASHES = -1;
/** Each substring up to this length is a term, so that text needs no word splitting in any language. */
const GRAM = 3;
const NEWLINE = 10;

/** FNV-1a, truncated to the small integers that V8 stores without allocation. Stored indices depend on this hash. */
const SEED = 0x811c9dc5;
const mix = (hash: number, code: number): number => Math.imul(hash ^ code, 0x01000193) & 0x3fffffff;

function hashOf(text: string, start = 0, end = text.length): number {
  let hash = SEED;
  for (let at = start; at < end; at++) {
    hash = mix(hash, text.charCodeAt(at));
  }
  return hash;
}

/** Gets the terms of whole lines of a column, some of them repeatedly. */
type Visit = (list: number, term: number) => void;

export function visitTexts(texts: string, visit: Visit): void {
  for (let start = 0; start < texts.length; start++) {
    const end = Math.min(start + GRAM, texts.length);
    for (let at = start, hash = SEED; at < end && texts.charCodeAt(at) !== NEWLINE; at++) {
      hash = mix(hash, texts.charCodeAt(at));
      visit(HASHES, hash);
    }
  }
}

export function visitFields(fields: string, visit: Visit): void {
  visitNames(fields, (dot, value, end) => {
    visit(HASHES, hashOf(fields, dot, value));
    visit(HASHES, hashOf(fields, dot, end));
  });
}

export function visitNumbers(numbers: string, visit: Visit): void {
  visitNames(numbers, (dot, value, end) => visit(hashOf(numbers, dot, value), Number(numbers.slice(value, end))));
}

/** Visits each name by which a line such as `.write.owner\tzoe` is found: `.write.owner` and `.owner`. */
function visitNames(lines: string, visit: (dot: number, value: number, end: number) => void): void {
  for (let start = 0; start < lines.length; ) {
    const value = lines.indexOf('\t', start) + 1;
    const end = lines.indexOf('\n', value);
    for (let dot = start; dot !== -1 && dot < value; dot = lines.indexOf('.', dot + 1)) {
      visit(dot, value, end);
    }
    start = end + 1;
  }
}

const termOf = (text: string): TermRange => ({ list: HASHES, min: hashOf(text), max: hashOf(text) });

/** A row can match only if it has a term of each group. */
export function requiredTerms(match: ContentsMatch): TermRange[][] {
  if ('text' in match) {
    const { text } = match;
    const length = text === '' ? 0 : Math.max(1, text.length - GRAM + 1);
    return [...new Set(Array.from({ length }, (_, at) => text.slice(at, at + GRAM)))].map((gram) => [termOf(gram)]);
  }
  if ('exists' in match) {
    return match.exists === '' ? [] : [[termOf(`.${match.exists}\t`)]];
  }
  const start = `.${match.name}\t`;
  if ('dates' in match) {
    return [[termOf(start)]];
  }
  return 'values' in match
    ? [match.values.map((value) => termOf(start + value))]
    : [[{ list: hashOf(start), min: match.min, max: match.max }]];
}
