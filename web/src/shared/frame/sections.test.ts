import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SECTIONS, sectionOf } from './sections.ts';

const ROUTES = Array.from(
  readFileSync(new URL('../../app.tsx', import.meta.url), 'utf8').matchAll(/<Route\s+path="([^"]+)"/g),
  ([, path = '']) => path,
);

test('each page belongs to an entry of the navigation, except the account pages', () => {
  expect(ROUTES.filter((path) => sectionOf(path) === undefined)).toEqual(['/sign-in', '/account', '/accounts', '*']);
});

test('each link of the navigation leads to a page', () => {
  const paths = SECTIONS.flatMap(({ path, pages }) => [path].concat(pages.map((page) => page.path)));
  expect(paths.filter((path) => !ROUTES.includes(path))).toEqual([]);
});

test.each([
  ['/report/trade/0a1b', 'transactions'],
  ['/reports/period', 'audit'],
  ['/runbooks/FtlPeerDown', 'incidents'],
  ['/channels/trade', 'ledger'],
])('%s belongs to %s', (path, name) => {
  expect(sectionOf(path)?.name).toBe(name);
});
