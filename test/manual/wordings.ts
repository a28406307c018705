import { FILES, readPage } from '../unit/docs/pages.ts';

const LITERAL = String.raw`(?:'((?:[^'\\\n]|\\.)*)'|"((?:[^"\\\n]|\\.)*)")`;
/** Every text of the product is written in English, directly followed by Chinese. */
const TRANSLATED = new RegExp(String.raw`${LITERAL},\s*(?:zh: *)?(?=['"][^'"\n]*\p{Script=Han})${LITERAL}`, 'gu');
const PLACEHOLDER = /\{[^}]*\}/;
const MARKUP = /<\/?\w+>|`/g;
/** A shorter wording can occur within other text by chance, so it counts only if it is a whole line or cell. */
const MIN_DISTINCTIVE_LENGTH = 15;
/** A wording such as "{first} to {last}" matches too many lines. */
const MIN_LETTERS_BESIDE_PLACEHOLDERS = 5;

/** The texts in the product's sources, with their placeholders. */
export function translatedWordings(): readonly (readonly [english: string, chinese: string])[] {
  const sources = FILES.filter((path) => /\.tsx?$/.test(path) && !/^test\/|\.test\.tsx?$/.test(path));
  const pairs = sources.flatMap((path) => Array.from(readPage(path).matchAll(TRANSLATED)));
  return pairs.map((pair) => [pair[1] ?? pair[2] ?? '', pair[3] ?? pair[4] ?? '']);
}

/** The English and Chinese texts in the product's sources, with their placeholders. */
export const productWordings = (): ReadonlySet<string> => new Set(translatedWordings().flat().filter(Boolean));

/** The wordings that a page shows. @param text its `innerText` */
export function wordingsIn(text: string, wordings: Iterable<string>): string[] {
  const lines = text.split(/[\n\t]/).map((line) => line.trim());
  const isShown = (wording: string): boolean => {
    const parts = wording.replaceAll(MARKUP, '').split(PLACEHOLDER);
    const [fixed, pattern] = [parts.join(''), parts.map((part) => RegExp.escape(part)).join('.+')];
    const letters = fixed.match(/\p{L}/gu)?.length ?? 0;
    if (
      (parts.length > 1 && letters < MIN_LETTERS_BESIDE_PLACEHOLDERS) ||
      !parts.every((part) => text.includes(part))
    ) {
      return false;
    }
    const expression = new RegExp(fixed.length < MIN_DISTINCTIVE_LENGTH ? `^${pattern}$` : pattern);
    return lines.some((line) => expression.test(line));
  };
  return [...wordings].filter(isShown).toSorted();
}
