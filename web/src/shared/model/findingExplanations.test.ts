import { afterEach, expect, test } from 'vitest';
import { FINDINGS } from '../../../../trace/findings/catalogue.ts';
import { FINDING_CODES } from '../../../../trace/findings/codes.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { findingTitle } from './findingTitles.ts';
import { CHINESE_EXPLANATIONS } from './findingExplanations.ts';

afterEach(() => {
  setLanguage('en');
});

/** Limits, codes and names, which are the same in all languages. */
const factsOf = (text: string) => (text.match(/\d+(?: m?s)?|[A-Z][A-Za-z]*_[A-Z_]+|[a-z]+_[a-z]+/g) ?? []).toSorted();

test.each(FINDING_CODES)('%s has a Chinese title, and an explanation with the same facts', (code) => {
  const { title, explanation } = FINDINGS[code];
  expect(findingTitle(code, title)).toBe(title);
  setLanguage('zh');
  expect(findingTitle(code, title)).toMatch(/^\p{Script=Han}/u);
  expect(factsOf(CHINESE_EXPLANATIONS[code])).toEqual(factsOf(explanation));
});
