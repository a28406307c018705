/** List separators on English and Chinese keyboards. */
export const SEPARATOR = /[,，、､;；\r\n]/;

const QUOTES = /^["'“”‘’「」]+|["'“”‘’「」]+$/g;
/** Matches brackets around a whole list, but not the brackets of an IPv6 address. */
const BRACKETED = /^(?!\[[\da-f]*:[\da-f]*:[\da-f:.]*\]$)[[［【]([^[［【]*)[\]］】]$/i;

/** Replaces full-width characters with their ASCII forms, and removes invisible characters from pasted text. */
export const halfWidth = (text: string): string =>
  text
    .replaceAll(/[！-～\u00a0\u3000]/g, (sign) => sign.normalize('NFKC'))
    .replaceAll(/[。｡]/g, '.')
    .replaceAll(/\p{Cf}/gu, '');

export const withoutBrackets = (list: string): string => list.trim().replace(BRACKETED, '$1');
export const withoutQuotes = (entry: string): string => entry.trim().replaceAll(QUOTES, '').trim();

/** The entries of `a, b`, `a，b`, `[a, b]` or `【“a”、“b”】`. */
export const splitList = (text: string): string[] =>
  withoutBrackets(text)
    .split(SEPARATOR)
    .map(withoutQuotes)
    .filter((entry) => entry !== '');

/** Splits a list whose entries cannot contain spaces, such as addresses. Spaces count as separators, as on a command line. */
export const splitWords = (text: string): string[] => splitList(halfWidth(text).trim().replaceAll(/\s+/g, ','));
