import { expect, it } from 'vitest';
import { printable } from '#collector/blocks/printable.ts';
import { compositeKey, keyLabel, keyParts, keyPrefix } from './keyParts.ts';

it.each([
  ['\0color~name\0blue\0marble1\0', { objectType: 'color~name', attributes: ['blue', 'marble1'] }],
  ['\0type\0\0', { objectType: 'type', attributes: [''] }],
  ['\0type\0a\\u0000b\0', { objectType: 'type', attributes: [String.raw`a\\u0000b`] }],
  ['\0type\0cut', null],
  ['\0', null],
  [String.raw`\u0000type\u0000`, null],
  ['item22', null],
])('splits the key %j into its parts only if it is composite', (raw, parts) => {
  const key = printable(raw);
  expect(keyParts(key)).toEqual(parts);
  expect(parts === null ? keyLabel(key) : compositeKey(parts.objectType, parts.attributes)).toBe(key);
});

it.each([
  ['item22', 'item'],
  ['order:a7', 'order:'],
  ['counter', 'counter'],
  ['7f3a', ''],
  [compositeKey('utxo', ['ann', '1']), compositeKey('utxo')],
])('groups the key %s under the prefix %j', (key, prefix) => {
  expect(keyPrefix(key)).toBe(prefix);
});
