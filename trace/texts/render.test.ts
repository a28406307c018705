import { expect, test } from 'vitest';
import { mapValues, valuesIn } from './mapValues.ts';
import { joined, LIST_COMMA, sentenceOf } from './phrases.ts';
import { messageOf, render } from './render.ts';
import { defineTexts, paragraph } from './templates.ts';
import type { Text, TextValue } from './text.ts';

const TEXTS = defineTexts('renderTest', {
  plain: ['{value}', '{value}'],
  wrote: ['Block {block} wrote {key}.', '区块 {block} 写入了 {key}。'],
  read: ['{who} read it', '由 {who} 读取'],
  peer: ['the peer', '节点'],
  block: ['block {number}', '区块 {number}'],
  calls: ['calls the {what} {name}', '调用 {what} {name} 的交易'],
  blocks: ['{count} blocks', '{count} 个区块', 'one block'],
  behind: ['{peer} is behind', '{peer} 落后'],
});
const behind = (peer: string) => TEXTS.behind({ peer });

test('values are never read as templates', () => {
  expect(render(TEXTS.wrote({ block: 7, key: '{block} $& {key}' }))).toEqual({
    en: 'Block 7 wrote {block} $& {key}.',
    zh: '区块 7 写入了 {block} $& {key}。',
  });
});

test.for<[TextValue, string, string?]>([
  [{ node: 'Org1MSP/peer0.org1' }, 'peer0.org1'],
  [{ client: 'Org1MSP/Ann' }, 'Org1MSP/Ann'],
  [{ quote: ' two\n lines' }, 'two lines'],
  [{ time: '2026-11-21T00:20:43.511985Z' }, '00:20:43.511'],
  [{ durationUs: 21_400_000 }, '21.4 s'],
  [{ list: ['a', 'b', 'c'] }, 'a, b and c', 'a、b 和 c'],
  [joined(['a', 'b'], LIST_COMMA), 'a, b', 'a、b'],
])('shows %j as %s', ([value, en, zh = en]) => {
  expect(render(TEXTS.plain({ value }))).toEqual({ en, zh });
});

test('in Chinese, spaces set off names and numbers, but not Chinese words', () => {
  expect(
    ['a.example', TEXTS.peer(), TEXTS.block({ number: 4 }), ''].map((who) => render(TEXTS.read({ who })).zh),
  ).toEqual(['由 a.example 读取', '由节点读取', '由区块 4 读取', '由读取']);
  expect(render(TEXTS.calls({ what: TEXTS.peer(), name: 'basic' })).zh).toBe('调用节点 basic 的交易');
});

test('uses the English singular when the count is 1', () => {
  expect([0, 1, 2].map((count) => render(TEXTS.blocks({ count })).en)).toEqual(['0 blocks', 'one block', '2 blocks']);
  expect(render(TEXTS.blocks({ count: 1 })).zh).toBe('1 个区块');
});

test('each language has its own punctuation', () => {
  expect(messageOf(paragraph(sentenceOf([behind('a'), behind('b')]), null, sentenceOf([behind('c')])))).toEqual({
    message: 'a is behind; b is behind. c is behind.',
    translations: { 'zh-CN': 'a 落后；b 落后。c 落后。' },
  });
});

test('a text reads the same after it was sent as JSON', () => {
  const text = paragraph(sentenceOf([behind('a'), TEXTS.read({ who: { list: [{ node: 'x' }, 3] } })]));
  const sent = JSON.stringify(text);
  expect(render(JSON.parse(sent) as Text)).toEqual(render(text));
});

test('shows the ID of a text that is not declared', () => {
  expect(render({ id: 'later.release', values: {} }).en).toBe('later.release');
});

test('mapValues reaches every value, and leaves out a sentence that becomes empty', () => {
  const text = paragraph(behind('a'), TEXTS.read({ who: { list: ['b', joined(['c'], LIST_COMMA)] } }));
  expect(valuesIn(text).filter((value) => typeof value === 'string')).toEqual(['a', 'b', 'c']);
  const shorter = mapValues(text, (value) => (JSON.stringify(value) === JSON.stringify(behind('a')) ? '' : value));
  expect(render(shorter).en).toBe('b and c read it');
});
