import { MAX_KEY_LENGTH } from '#trace/keys/keyParts.ts';

/** Maximum length of a text from a block in a record. */
export const MAX_TEXT = MAX_KEY_LENGTH;

const SIMPLE = /^[\x20-\x5b\x5d-\x7e]*$/;
/**
 * Control characters, invisible characters, characters that change the text direction, line separators, unassigned characters, and the
 * backslash.
 */
const UNPRINTABLE = /\\|[\p{C}\p{Zl}\p{Zp}]/gu;

/**
 * Makes text from a block readable on one line. Unprintable characters (such as the separators of composite keys) are escaped as `\u0000`
 * or `\u{10ffff}`, a backslash is doubled, and the text is truncated to 512 characters.
 */
export function printable(text: string): string {
  const short = text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT).toWellFormed()}…` : text;
  if (SIMPLE.test(short)) {
    return short;
  }
  return short.replace(UNPRINTABLE, (character) => {
    if (character === '\\') {
      return '\\\\';
    }
    const code = (character.codePointAt(0) as number).toString(16);
    return code.length > 4 ? `\\u{${code}}` : `\\u${code.padStart(4, '0')}`;
  });
}
