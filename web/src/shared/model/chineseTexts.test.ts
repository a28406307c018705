import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { NODE_EVENT_KINDS } from '../../../../trace/record/nodeEvents.ts';
import { VALIDATION_CODES } from '../../../../trace/validationCodes.ts';
import { setLanguage } from '../i18n/i18n.ts';
import { ALERT_TITLES } from './alertTitles.ts';
import { eventWords } from './nodeEvents.ts';
import { codeLook } from './outcome.ts';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const CHINESE = /\p{Script=Han}/u;

beforeAll(() => {
  setLanguage('zh');
});
afterAll(() => {
  setLanguage('en');
});

test('each validation code is explained', () => {
  for (const code of VALIDATION_CODES) {
    expect(codeLook(code).plain).toMatch(CHINESE);
    expect(codeLook(code).plain).not.toContain(code);
  }
});

test('each kind of node event has a display name', () => {
  for (const kind of NODE_EVENT_KINDS) {
    expect(eventWords(kind)).toMatch(CHINESE);
  }
});

test('each runbook has a title, and each title a runbook', () => {
  const names = globSync('docs/runbooks/*.md', { cwd: ROOT }).map((path) => basename(path, '.md'));
  expect(names.length).toBeGreaterThan(30);
  expect(Object.keys(ALERT_TITLES).toSorted()).toEqual(names.toSorted());
  expect(Object.values(ALERT_TITLES).filter(([, title]) => !CHINESE.test(title))).toEqual([]);
});

test('the server explains each error in both languages', () => {
  const files = globSync('server/**/*.ts', { cwd: ROOT }).filter((path) => !path.endsWith('.test.ts'));
  const inEnglishOnly = files.flatMap((path) =>
    Array.from(
      readFileSync(`${ROOT}${path}`, 'utf8').matchAll(/new ApiProblem\([^;]*?\b(?:detail|message):\s*(['`].*)/g),
      ([, text = '']) => `${path}: ${text}`,
    ),
  );
  expect(files.length).toBeGreaterThan(100);
  expect(inEnglishOnly).toEqual([]);
});
