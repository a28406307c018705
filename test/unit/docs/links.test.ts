import { existsSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { describe, expect, it } from 'vitest';
import { anchorsOf, FILES, PAGES, readPage, ROOT, withoutCode } from './pages.ts';

/** Whether the file exists and, if an anchor is given, has that heading. */
function isThere(path: string, anchor: string | undefined): boolean {
  return existsSync(join(ROOT, path)) && (anchor === undefined || anchorsOf(readPage(path)).has(anchor));
}

function brokenLinks(page: string): string[] {
  const links = withoutCode(readPage(page)).matchAll(/\]\((?!https?:|mailto:)([^)#\s]*)(?:#([^)\s]*))?\)/g);
  return Array.from(links)
    .filter(([, path = '', anchor]) => !isThere(path === '' ? page : normalize(join(dirname(page), path)), anchor))
    .map(([link]) => link.slice(1));
}

describe('links of the manual', () => {
  it.each(PAGES)('%s links only to pages and headings that exist', (page) => {
    expect(brokenLinks(page)).toEqual([]);
  });

  it('every page can be reached from docs/README.md', () => {
    const reached = new Set(['docs/README.md']);
    for (const page of reached) {
      for (const [, path = ''] of withoutCode(readPage(page)).matchAll(/\]\((?!https?:)([^)#\s]+\.md)/g)) {
        reached.add(normalize(join(dirname(page), path)));
      }
    }
    expect(PAGES.filter((page) => page.startsWith('docs/') && !reached.has(page))).toEqual([]);
  });

  it('code, configuration and messages name only pages that exist', () => {
    const broken = FILES.filter((path) => !path.endsWith('.md') && !path.endsWith('.test.ts')).flatMap((path) =>
      Array.from(readPage(path).matchAll(/\b(docs\/[\w/.-]+\.(?:md|json))(?:#([\w-]+))?/g))
        .filter(([, page = '', anchor]) => !isThere(page, anchor))
        .map(([named]) => `${path}: ${named}`),
    );
    expect(broken).toEqual([]);
  });
});
