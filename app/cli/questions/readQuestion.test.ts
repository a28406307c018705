import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { readQuestion } from './readQuestion.ts';

const folder = temporaryFolder();
afterAll(() => folder.remove());

const QUESTION = { from: { name: '货物 a+b?question=%20\n  c' } };
const WINDOWS_TEXT = `\uFEFF${JSON.stringify(QUESTION, null, 2).replaceAll('\n', '\r\n')}\r\n`;

it.each([
  JSON.stringify(QUESTION),
  questionPath(QUESTION),
  `https://ftl.example/networks/a${questionPath(QUESTION)}#rows`,
])('reads the argument %s', async (given) => {
  expect(JSON.parse(await readQuestion(given))).toEqual(QUESTION);
});

it.each(['utf8', 'utf16le'] as const)(
  'reads a file and standard input in %s, as Windows writes them',
  async (encoding) => {
    const [file, bytes] = [join(folder.path, encoding), Buffer.from(WINDOWS_TEXT, encoding)];
    writeFileSync(file, bytes);
    expect(JSON.parse(await readQuestion(file))).toEqual(QUESTION);
    expect(JSON.parse(await readQuestion('-', () => Readable.from([bytes])))).toEqual(QUESTION);
  },
);

it('refuses a missing file, and an address without a question', async () => {
  await expect(readQuestion(join(folder.path, 'none'))).rejects.toThrow('not JSON, an address or a readable file');
  await expect(readQuestion('https://ftl.example/tables')).rejects.toThrow('no parameter `question`');
});
