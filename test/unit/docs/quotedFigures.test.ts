import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readPage } from './pages.ts';

const numbersIn = (text: string): string[] => text.match(/\d+(?:[.,]\d+)*/g) ?? [];

/** A figure stands on the page with its method. These pages quote it as the text of a link to that page. */
test.each(['README.md', 'README.zh-CN.md', 'docs/papers.md'])(
  '%s quotes only figures that the linked pages state',
  (page) => {
    const quotes = Array.from(readPage(page).matchAll(/\| \[([^\]]*\d[^\]]*)\]\(([^)#]+\.md)/g));
    const unstated = quotes.flatMap(([, text = '', path = '']) => {
      const stated = new Set(numbersIn(readPage(join(dirname(page), path))));
      return numbersIn(text).filter((number) => !stated.has(number));
    });
    expect(quotes.length).toBeGreaterThan(4);
    expect(unstated).toEqual([]);
  },
);
