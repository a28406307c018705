import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { picturedWordings } from '../../manual/picturedWordings.ts';
import { productWordings, wordingsIn } from '../../manual/wordings.ts';
import { PAGES, readPage, ROOT } from './pages.ts';

const PICTURES = globSync('docs/images/{,zh-CN/}*.png', { cwd: ROOT }).map((path) => path.replaceAll('\\', '/'));
const [pictured, current] = [picturedWordings(), productWordings()];

it.each(PICTURES)('%s shows only texts that the product still has', (picture) => {
  const remedy = `Take it again: node test/manual/pictures.ts ${basename(picture, '.png')}`;
  expect(pictured[picture]?.length ?? 0, remedy).toBeGreaterThan(2);
  expect(
    pictured[picture]!.filter((wording) => !current.has(wording)),
    remedy,
  ).toEqual([]);
});

it('shows every picture on some page', () => {
  const manual = PAGES.map(readPage).join('\n');
  expect(PICTURES.filter((path) => !manual.includes(`${path.replace('docs/', '')})`))).toEqual([]);
});

it('finds a wording by its fixed parts, and a short one only as a whole line or cell', () => {
  const wordings = [
    '{count} transactions recorded',
    'Open <link>Tables</link> first',
    'Failed',
    'Signed',
    '{a} to {b}s',
  ];
  const text = 'Today, 12 transactions recorded.\nFailed\tSigned by Org1\nOpen Tables first';
  expect(wordingsIn(text, wordings)).toEqual(['Failed', 'Open <link>Tables</link> first', wordings[0]]);
});
