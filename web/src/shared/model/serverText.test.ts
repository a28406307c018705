import { afterEach, expect, test } from 'vitest';
import { setLanguage } from '../i18n/i18n.ts';
import { serverText } from './serverText.ts';

afterEach(() => {
  setLanguage('en');
});

test('a sentence is in the language of the page, or in English if there is no translation', () => {
  const english = 'Block 4 is missing on a.example.';
  const translations = { 'zh-CN': 'a.example 缺少区块 4。' };
  expect([serverText(english, translations), serverText(english)]).toEqual([{ text: english }, { text: english }]);
  setLanguage('zh');
  expect(serverText(english, translations)).toEqual({ text: 'a.example 缺少区块 4。', lang: undefined });
  expect(serverText(english)).toEqual({ text: english, lang: 'en' });
});
