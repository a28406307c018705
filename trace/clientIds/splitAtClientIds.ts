import { tryOr } from '#base/tryOr.ts';
import { unescapedKey } from '../keys/keyParts.ts';
import { type ClientId, ENCODED_START, MAX_CLIENT_ID, PLAIN_START, readClientId } from './clientId.ts';
import { ATTRIBUTE_TYPE } from './distinguishedName.ts';

/** A piece of a text. The pieces together are the text, with all its escapes. */
export interface TextPiece {
  readonly text: string;
  readonly client: ClientId | null;
}

const START = new RegExp(`${PLAIN_START}|${ENCODED_START}`, 'g');
const ENCODED = /^[A-Za-z\d+/]+(?:=|\\u003d){0,2}/;
const JSON_STRING = /^(?:[^"\\]|\\.)*(?=")/;
const KEY_SEPARATOR = String.raw`\u0000`;
/** Matches from an ID's last character, if the text was cut there or within a further attribute. */
const CUT = /^[^\s"\\]*(?: [A-Z]*=?)?…/;
const PART_END = /\\u0000|\\x00|\p{Cc}/u;
/** Nothing marks the end of an ID in a sentence. Its last value ends with the first word, or with the last of `Example Root CA`. */
const LAST_VALUE = String.raw`[\p{L}\p{N}*]+(?:[-._@][\p{L}\p{N}]+| [\p{Lu}][\p{L}\p{N}]*)*`;
const IN_SENTENCE = new RegExp(
  String.raw`^${PLAIN_START}(?:/.+?::(?:/(?:${ATTRIBUTE_TYPE})?=(?:[^/:\\]|\\.)*)*/(?:${ATTRIBUTE_TYPE})?=${LAST_VALUE}` +
    String.raw`|.+?::(?:(?:C=[A-Z]{2}|(?!C=)${ATTRIBUTE_TYPE}=(?:"[^"]*" ?|(?:[^,+:"\\]|\\.)*))[,+] ?)*(?:C=[A-Z]{2}|[A-Z][A-Z\d.]*=${LAST_VALUE}))`,
  'u',
);

/**
 * Finds the client IDs in a value, in JSON, in a key or in a message. An ID that was truncated stays text.
 * @param isKey the text is escaped as keys are in traces
 */
export function splitAtClientIds(text: string, isKey = false): TextPiece[] {
  const starts = Array.from(text.matchAll(START), ({ index }) => index);
  const pieces: TextPiece[] = [];
  let done = 0;
  for (const [n, start] of starts.entries()) {
    const rest = text.slice(start, Math.min(starts[n + 1] ?? Infinity, start + MAX_CLIENT_ID + 1));
    const before = text.slice(Math.max(0, start - KEY_SEPARATOR.length), start);
    const piece = pieceAt(before, rest, isKey, start + rest.length === text.length);
    if (piece.client !== null && !CUT.test(rest.slice(piece.text.length - 1))) {
      pieces.push({ text: text.slice(done, start), client: null }, piece);
      done = start + piece.text.length;
    }
  }
  return [...pieces, { text: text.slice(done), client: null }].filter((piece) => piece.text !== '');
}

export const mayHaveClientId = (text: string): boolean => text.search(START) !== -1;

export const clientIdsIn = (text: string, isKey = false): ClientId[] =>
  splitAtClientIds(text, isKey).flatMap(({ client }) => client ?? []);

function pieceAt(before: string, rest: string, isKey: boolean, isLast: boolean): TextPiece {
  if (rest.startsWith(ENCODED_START)) {
    const text = ENCODED.exec(rest)![0];
    // Java's Gson escapes the padding.
    return { text, client: readClientId(text.replaceAll(String.raw`\u003d`, '=')) };
  }
  const quoted = before.endsWith('"') && !before.endsWith(String.raw`\"`) ? JSON_STRING.exec(rest)?.[0] : undefined;
  if (quoted !== undefined && !isSentence(quoted)) {
    return { text: quoted, client: readClientId(tryOr(() => JSON.parse(`"${quoted}"`) as string, quoted)) };
  }
  const part = rest.split(PART_END, 1)[0]!;
  const isKeyPart = before === KEY_SEPARATOR;
  const isWhole = (isKeyPart && part !== rest) || (before === '' && isLast && !isSentence(part));
  const text = isWhole ? part : (IN_SENTENCE.exec(part)?.[0] ?? '');
  return { text, client: readClientId(isKey || isKeyPart ? unescapedKey(text) : text) };
}

/** Whether words follow the ID. They must not disappear behind its name. */
const isSentence = (text: string): boolean =>
  /\s\S+\s\S/.test(text.slice(IN_SENTENCE.exec(text)?.[0].length ?? text.length));
