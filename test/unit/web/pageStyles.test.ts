import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';

const PAGES = join(import.meta.dirname, '../../../web/src');

/** Returns the folder of a page, or the folder of the shared code. */
const folderOf = (path: string) => relative(PAGES, path).split('/')[0] ?? '';

function files(
  extension: string,
): readonly { readonly folder: string; readonly path: string; readonly text: string }[] {
  return globSync(`${PAGES}/*/**/*.${extension}`).map((path) => ({
    folder: folderOf(path),
    path: `${basename(dirname(path))}/${basename(path)}`,
    text: readFileSync(path, 'utf8'),
  }));
}

/** The folders whose elements have each class. */
function usersOfClasses(): ReadonlyMap<string, ReadonlySet<string>> {
  const users = new Map<string, Set<string>>();
  for (const { folder, text } of files('tsx')) {
    for (const [, plain = '', computed = ''] of text.matchAll(/className=(?:"([^"]*)"|\{([^}]*)\})/g)) {
      for (const [name] of `${plain} ${computed}`.matchAll(/[\w-]+/g)) {
        users.set(name, (users.get(name) ?? new Set<string>()).add(folder));
      }
    }
  }
  return users;
}

test('the styles of a page change no other page', () => {
  // A page's styles stay loaded after navigation, so another page would look different than when it is opened directly.
  const users = usersOfClasses();
  const astray = files('css')
    .filter(({ folder }) => folder !== 'shared')
    .flatMap(({ folder, path, text }) =>
      Array.from(text.replaceAll(/\/\*.*?\*\//gs, '').matchAll(/([^{}]+)\{/g))
        .flatMap(([, selectors = '']) => (selectors.includes('@') ? [] : selectors.split(',')))
        .filter((selector) => {
          const classes = Array.from(
            selector.matchAll(/\.([\w-]+)/g),
            ([, name = '']) => users.get(name) ?? new Set<string>(),
          );
          const [first = new Set<string>(), ...rest] = classes;
          return [...first].some((other) => other !== folder && rest.every((one) => one.has(other)));
        })
        .map((selector) => `${path}: ${selector.trim()}`),
    );
  expect(astray).toEqual([]);
});
