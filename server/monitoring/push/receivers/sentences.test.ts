import { expect, test } from 'vitest';
import { sentencesIn, wordCount } from './sentences.ts';

test.each([
  [['Start peer0.org1.example.com.', ' peer1 waited 2.5 s.']],
  [['It reported “failed. Retrying”.', ' Run `a. b` (see it. Now).', ' No end']],
  [['请启动节点（先备份。再启动）。', '然后重试。']],
  [['A quote “that never ends. Stays whole.']],
])('splits into %j', (sentences) => {
  expect(sentencesIn(sentences.join(''))).toEqual(sentences);
});

test('counts a name as one word, and two Chinese characters as one', () => {
  expect(['Start peer0.org1.example.com – now.', '请启动节点 peer0。'].map(wordCount)).toEqual([3, 4]);
});
