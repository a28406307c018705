import { tryParseJson } from '#base/json.ts';
import { MAX_KEY_LENGTH } from './keyParts.ts';

// A value can contain a whole composite key, whose separators no screen can show.

/** A piece of a text. The pieces together are the text. */
export interface ValuePiece {
  readonly text: string;
  /** The object type and the attributes, without escapes, if the piece is a composite key. */
  readonly parts: readonly string[] | null;
}

const IN_JSON = String.raw`(?<!\\)"\\u0000(?:[^"\\]|\\.)*"`;
/** The whole text, one of a list, or a side of a change. */
const IN_LINE = String.raw`(?<=^| )\0.{1,${MAX_KEY_LENGTH}}?\0(?=$|[,;]? )`;
const CANDIDATE = new RegExp(`${IN_JSON}|${IN_LINE}`, 'gs');

/** Null unless the whole text is a composite key. */
export function partsOfValue(text: string): string[] | null {
  return text.length > 2 && text.startsWith('\0') && text.endsWith('\0') ? text.slice(1, -1).split('\0') : null;
}

/** Finds the composite keys in a field, in JSON, or in a line that lists fields. A key that was cut stays text. */
export function splitAtKeys(text: string): ValuePiece[] {
  const pieces: ValuePiece[] = [];
  let done = 0;
  for (const { 0: found, index } of text.matchAll(CANDIDATE)) {
    const decoded = found.startsWith('"') ? tryParseJson(found) : found;
    const parts = typeof decoded === 'string' ? partsOfValue(decoded) : null;
    if (parts !== null) {
      pieces.push({ text: text.slice(done, index), parts: null }, { text: found, parts });
      done = index + found.length;
    }
  }
  return [...pieces, { text: text.slice(done), parts: null }].filter((piece) => piece.text !== '');
}

/** Leaves out a package name such as `org.example.` before the object type, because it would fill a cell and is the same for all keys. */
export const shortParts = ([type = '', ...attributes]: readonly string[]): string[] => [
  type.replace(/^(?:[\w-]+\.){2,}(?=[^.]+$)/, '…'),
  ...attributes,
];

/** `⟨company / MAN001 / Aster Labs⟩` */
export const partsLabel = (parts: readonly string[]): string => `⟨${parts.join(' / ')}⟩`;

/** Replaces each composite key in a text with its label. */
export const withKeyLabels = (whole: string): string =>
  splitAtKeys(whole)
    .map(({ text, parts }) => (parts === null ? text : partsLabel(parts)))
    .join('');
