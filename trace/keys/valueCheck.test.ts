import { expect, it } from 'vitest';
import { sha256Hex } from '#base/sha256.ts';
import { english } from '../texts/render.ts';
import { checkValue } from './valueCheck.ts';

const write = (block: number, value?: string, outcome: 'applied' | 'failed' = 'applied') =>
  ({ txId: `tx${block}`, block, index: 0, outcome, action: 'write', valueHash: value && sha256Hex(value) }) as const;
const items = [write(9, 'refused', 'failed'), write(8, '{"price":2}'), write(7, 'line\n'), write(6, '{"price":1}')];
const check = (value: string, history: Parameters<typeof checkValue>[1] = { items, gaps: [] }) =>
  checkValue(Buffer.from(value), history, sha256Hex);

it.each([
  ['{"price":2}', 'latest', null, 'block 8'],
  ['{"price":1}', 'earlier', null, 'block 6'],
  ['refused', 'none', null, 'tried to write this value, but is invalid'],
  ['{"price":2}\n', 'none', 'without_newline', 'block 8'],
  ['{"price":2}\r\n', 'none', 'without_newline', 'block 8'],
  ['\uFEFF{"price":1}', 'none', 'without_bom', 'block 6'],
  ['\uFEFF{"price":1}\n', 'none', 'without_bom_and_newline', 'block 6'],
  ['line', 'none', 'with_newline', 'block 7'],
  ['', 'none', null, 'matches no version'],
])('judges the value %j as %s', (value, result, wouldMatch, words) => {
  expect(check(value)).toMatchObject({ result, wouldMatch, valueHash: sha256Hex(value) });
  expect(check(value).texts.map(english).join(' ')).toContain(words);
});

it('does not deny a value if versions or their hashes are missing', () => {
  expect(check('other', { items, gaps: [{ kind: 'hidden' }] }).result).toBe('unknown');
  expect(check('other', { items: [write(3)], gaps: [] }).result).toBe('unknown');
  expect(check('other', { items, gaps: [{ kind: 'attempts' }] }).result).toBe('none');
});
