import { afterEach, expect, test } from 'vitest';
import { FINDINGS } from '../../../../trace/findings/kinds.ts';
import { FINDING_CODES } from '../../../../trace/findings/codes.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { findingExplanation, findingTitle } from './findingTitles.ts';

afterEach(() => {
  setLanguage('en');
});

/** Limits, codes and names, which are the same in all languages. */
const factsOf = (text: string) => (text.match(/\d+(?: m?s)?|[A-Z][A-Za-z]*_[A-Z_]+|[a-z]+_[a-z]+/g) ?? []).toSorted();

test.each(FINDING_CODES)('%s has a Chinese title, and an explanation with the same facts', (code) => {
  const [title] = FINDINGS[code].title;
  const explanation = findingExplanation(code);
  expect(explanation).toBe(FINDINGS[code].explanation[0]);
  expect(findingTitle(code, title)).toBe(title);
  setLanguage('zh');
  expect(findingTitle(code, title)).toMatch(/^\p{Script=Han}/u);
  expect(findingExplanation(code)).toMatch(/\p{Script=Han}/u);
  expect(factsOf(findingExplanation(code))).toEqual(factsOf(explanation));
});
