import { createHash } from 'node:crypto';
import { basename, posix } from 'node:path';
import { expect, it } from 'vitest';
import { type Block, type Inline, readRunbook } from '../../../web/src/alerts/model/runbook.ts';
import { PAGES, readPage } from './pages.ts';

const ENGLISH = PAGES.filter((page) => posix.dirname(page) === 'docs/runbooks');
const CHINESE = PAGES.filter((page) => posix.dirname(page) === 'docs/runbooks/zh-CN');
const chineseOf = (page: string) => `docs/runbooks/zh-CN/${basename(page)}`;

/** Extracts the parts that must be equal in both languages, in any order: code, panel titles, link targets, numbers and names. */
function factsOf(parts: readonly Inline[], page: string): readonly string[] {
  const facts = parts.flatMap((part) => {
    if (typeof part === 'string') {
      return part.match(/\d+(?:\.\d+)*|[A-Za-z]+(?:_[A-Za-z]+)+/g) ?? [];
    }
    if (part.kind === 'link') {
      // Chinese runbooks link to each other.
      return posix.join(posix.dirname(page), part.to).replace('runbooks/zh-CN/', 'runbooks/');
    }
    return `${part.kind} ${part.text}`;
  });
  return facts.toSorted();
}

/** Returns the structure of each block of a runbook, and its facts apart from the prose. */
function outlineOf(page: string) {
  return readRunbook(readPage(page)).map((block: Block) => {
    switch (block.kind) {
      case 'code':
        return [block.kind, block.text];
      case 'list':
        return [block.kind, block.ordered, block.items.map((item) => factsOf(item, page))];
      case 'heading':
        return [block.kind, block.level];
      default:
        return [block.kind, factsOf(block.text, page)];
    }
  });
}

it('each runbook has a Chinese translation', () => {
  expect(ENGLISH.length).toBeGreaterThan(30);
  expect(CHINESE).toEqual(ENGLISH.map(chineseOf));
});

it.each(ENGLISH)('%s has the same steps, commands, links and numbers in Chinese', (page) => {
  const chinese = chineseOf(page);
  expect(readPage(chinese).match(/^#+ .*$/gm)).toEqual([
    `# ${basename(page, '.md')}`,
    '## 含义',
    '## 影响',
    '## 诊断',
    '## 处理',
  ]);
  expect(outlineOf(chinese)).toEqual(outlineOf(page));
});

it('the Chinese runbooks translate the current version of the English runbooks', async () => {
  const hashes = ENGLISH.map((page) => {
    const hash = createHash('sha256').update(readPage(page)).digest('hex').slice(0, 16);
    return `${hash} ${basename(page, '.md')}\n`;
  });
  const remedy =
    'An English runbook has changed. Make the same change in docs/runbooks/zh-CN, then run this test with --update=all';
  await expect(hashes.join(''), remedy).toMatchFileSnapshot('../../vectors/runbooks/translated.txt');
});
