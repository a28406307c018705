import { afterEach, expect, test } from 'vitest';
import { NETWORK_FINDING_CODES, NETWORK_FINDINGS } from '../../../../diagnosis/configuration/kinds.ts';
import type { NetworkFinding } from '../api/types.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { networkFindingWords } from './networkFindingWords.ts';

afterEach(() => {
  setLanguage('en');
});

const numbersOf = (text: string) => (text.match(/\d+(?:[./]\d+)*/g) ?? []).toSorted();

test.each(NETWORK_FINDING_CODES)('%s has a Chinese title, and an explanation with the same numbers', (code) => {
  const kind = NETWORK_FINDINGS[code];
  const finding = { code, title: kind.title[0], explanation: kind.explanation[0] } as NetworkFinding;
  expect(networkFindingWords(finding).title).toBe(finding.title);
  setLanguage('zh');
  const { title, explanation } = networkFindingWords(finding);
  expect(title).toMatch(/^\p{Script=Han}/u);
  expect(numbersOf(explanation)).toEqual(numbersOf(finding.explanation));
});
