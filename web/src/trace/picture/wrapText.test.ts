import { expect, test } from 'vitest';
import { wrapText } from './wrapText.ts';

const letters = (text: string) => text.length;

test.each([
  ['breaks between words', 'one two three four', 9, ['one two', 'three', 'four']],
  ['breaks words that are longer than a line', 'ab 0123456789', 4, ['ab 0', '1234', '5678', '9']],
  ['breaks Chinese text between characters', '背书节点拒绝了提案', 4, ['背书节点', '拒绝了提', '案']],
  ['keeps a short text', 'short', 9, ['short']],
  ['returns no line for an empty text', ' ', 9, []],
])('%s', (_, text, most, lines) => {
  expect(wrapText(text, most, letters)).toEqual(lines);
});
