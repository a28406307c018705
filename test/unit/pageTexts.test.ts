import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');

/** Matches history, which belongs in the changelog. Readers of the page know only their own version of FTL. */
const HISTORY = [
  // Dates, except the start of Unix time, which is a value in requests.
  /\b(?!1970-01-01)(19|20)\d\d-\d\d-\d\d/,
  /\b(January|February|March|April|May|June|July|August|September|October|November|December) (\d\d?, )?20\d\d\b/,
  /20\d\d ?年/,
  /\b(earlier|older|old|previous|former) (releases?|FTL|versions? of FTL)\b|\bby a release\b/i,
  /(早期|较早|较旧|以前|之前)的?版本|旧版 ?FTL|旧版本的 ?FTL/,
  // Commit hashes have digits and letters.
  /(?<![#\w\\])(?=[a-f]*\d)(?=\d*[a-f])([\da-f]{7,12}|[\da-f]{40})\b/,
];
const COMMENT = /^\s*(\/\/|\/?\*|\{\/\*)/;

const hasHistory = (text: string): boolean => HISTORY.some((pattern) => pattern.test(text));
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

it.each([
  'Since 2026-11-21, stages end earlier.',
  'Changed in November 2026',
  '自 2026 年 11 月起',
  'A store that an earlier release filled',
  '由早期版本写入的存储',
  'as in commit 1a2b3c4',
])('recognises “%s” as history', (text) => {
  expect(hasHistory(text)).toBe(true);
});

it.each([
  ['texts of the page', 'web/src/**/*.{ts,tsx}'],
  ['findings', '{trace/findings,diagnosis/configuration}/*.ts'],
  ['runbooks', 'docs/runbooks/**/*.md'],
])('%s contain no dates, earlier releases or commit hashes', (_what, pattern) => {
  const files = globSync(pattern, { cwd: ROOT }).filter((file) => !file.includes('.test.'));
  expect(files.length).toBeGreaterThan(10);
  const lines = files.flatMap((file) =>
    read(file)
      .split('\n')
      .filter((line) => !COMMENT.test(line) && hasHistory(line))
      .map((line) => `${file}: ${line.trim()}`),
  );
  expect(lines).toEqual([]);
});

it('descriptions of the API contain no dates, earlier releases or commit hashes', () => {
  const texts: string[] = [];
  JSON.parse(read('docs/reference/openapi.json'), (key, value: unknown) => {
    if (typeof value === 'string' && ['description', 'summary', 'title'].includes(key)) {
      texts.push(value);
    }
    return value;
  });
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter(hasHistory)).toEqual([]);
});
