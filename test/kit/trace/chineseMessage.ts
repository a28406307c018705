import { expect } from 'vitest';

interface Told {
  readonly message: string;
  readonly translations?: { readonly 'zh-CN': string } | undefined;
}

/** Product names, log levels, units and similar words, which stay untranslated in Chinese texts. */
const NAMES = new Set(['FTL', 'ID', 'TLS', 'CA', 'debug', 'ms', 's', 'min', 'h']);
const WORDS = /[A-Za-z]+/g;
/** Matches IDs, addresses, numbers, times and codes: words that contain a digit, dot, slash or underscore, or have only capitals. */
const VALUES = /[\w/:.-]*(?:\d|\w[./]\w|_)[\w/:.-]*|\w+(?=…)|\b[A-Z]{2,}\b/g;
const QUOTES = /“([^”]*)”/g;

/**
 * The Chinese message of a finding. It must contain the same values and quotes as the English one, and no English words.
 * @param names values that look like words
 */
export function chineseMessage({ message, translations }: Told, names: readonly string[] = []): string {
  const chinese = translations?.['zh-CN'] ?? '';
  expect(valuesOf(chinese), chinese).toEqual(valuesOf(message));
  // A quoted name need not be quoted in English, because names from Fabric's log get quotation marks only in Chinese.
  for (const [, quoted] of chinese.matchAll(QUOTES)) {
    expect(message).toContain(quoted);
  }
  for (const [quote] of message.matchAll(QUOTES)) {
    expect(chinese).toContain(quote);
  }
  const words = withoutQuotes(chinese).replace(VALUES, '').match(WORDS) ?? [];
  expect(
    words.filter((word) => !NAMES.has(word) && !names.includes(word)),
    chinese,
  ).toEqual([]);
  expect(chinese).toMatch(/\p{Script=Han}.*。$/u);
  expect(chinese, 'punctuation').not.toMatch(/\p{Script=Han}[,;:.]| [，。；：）]|[，。；：（] | {2}|[，。；：]{2}/u);
  return chinese;
}

const withoutQuotes = (text: string) => text.replace(QUOTES, '');
const withoutEnd = (value: string) => value.replace(/[.:]+$/, '');

function valuesOf(text: string): string[] {
  return [...new Set((withoutQuotes(text).match(VALUES) ?? []).map(withoutEnd))].toSorted();
}
