import { expect, it } from 'vitest';
import { functionNameOf } from './functionName.ts';

it.each([
  'TransferAsset',
  'shop:sell all',
  '登记',
  '仓单:注销_2',
  'Überweisung',
  'Cre\u0301er',
  'передать',
  'ユーザー登録',
  'पंजीकरण',
  'ลงทะเบียน',
  'ثبت\u200cنام',
])('takes %s for the name of a function', (name) => {
  expect(functionNameOf([Buffer.from(name), Buffer.from('argument')])).toBe(name);
});

it.each([
  ['nothing', ''],
  ['JSON with other scripts', '{"姓名":"张三"}'],
  ['a sentence', '张三，欠款五百元。'],
  ['a full name', 'José García'],
  ['a line break', '登记\n'],
  ['a change of direction', '登记\u202e'],
  ['an invisible letter', 'Transfer\u3164'],
  ['a joiner in a Latin word', 'Trans\u200dfer'],
  ['a byte order mark', '\ufeffTransfer'],
  ['more than 256 bytes', '登'.repeat(86)],
  ['invalid UTF-8', Uint8Array.of(0xe7, 0x99)],
])('does not take %s for a name', (_, first) => {
  expect(functionNameOf([Buffer.from(first)])).toBeNull();
});

it('finds no name in a call without arguments', () => {
  expect(functionNameOf([])).toBeNull();
});
