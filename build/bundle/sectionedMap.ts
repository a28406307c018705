import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { getOrMake } from '#base/getOrMake.ts';
import type { SectionedMap } from './sourceStacks.ts';

/** Decoding this many lines takes about a millisecond. */
const SECTION_LINES = 250;

/**
 * Splits a source map into the sections of an index map. A stack needs only a few of them, whereas the whole map would take tens of
 * megabytes when it is decoded.
 */
export function sectionedMap({ sources, mappings }: { sources: readonly string[]; mappings: string }): SectionedMap {
  const lines = decode(mappings);
  const sections: SectionedMap['sections'] = [];
  for (let line = 0; line < lines.length; line += SECTION_LINES) {
    const used = new Map<number, number>();
    const renumber = ([column, source, ...place]: SourceMapSegment): SourceMapSegment =>
      source === undefined ? [column] : [column, getOrMake(used, source, () => used.size), place[0]!, place[1]!];
    const part = encode(lines.slice(line, line + SECTION_LINES).map((segments) => segments.map(renumber)));
    const map = {
      version: 3,
      sources: Array.from(used.keys(), (source) => sources[source]!),
      names: [],
      mappings: part,
    };
    sections.push({ offset: { line, column: 0 }, map });
  }
  return { version: 3, sections };
}
