import { afterEach, expect, test } from 'vitest';
import { PROBLEMS } from '#trace/apiProblems.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { problemWords } from './problemWords.ts';

afterEach(() => {
  setLanguage('en');
});

test.each(Object.entries(PROBLEMS))('%s has a Chinese title', (code, { title: [title] }) => {
  expect(problemWords({ code, title })).toMatchObject({ title, detailLanguage: undefined });
  setLanguage('zh');
  expect(problemWords({ code, title }).title).toMatch(/\p{Script=Han}/u);
});

test('keeps an untranslated error detail and marks it as English', () => {
  const problem = { code: 'internal', title: 'Internal server error', detail: 'It broke.' };
  setLanguage('zh');
  expect(problemWords(problem)).toEqual({ title: '服务器内部错误', detail: 'It broke.', detailLanguage: 'en' });
  expect(problemWords({ code: 'of_a_newer_server', title: 'Odd' }).title).toBe('Odd');
  const translated = problemWords({ ...problem, translations: { 'zh-CN': '它坏了。' } });
  expect(translated).toMatchObject({ detail: '它坏了。', detailLanguage: undefined });
});
