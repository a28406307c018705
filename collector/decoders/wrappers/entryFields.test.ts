import { expect, it } from 'vitest';
import { entryLine, parseObject } from './entryFields.ts';

it("a record of FTL's own nodes is unchanged by the fields that a shipper added", () => {
  const record = { host: 'node7', '@timestamp': '2026-05-01T12:00:00.000000Z', ftl: { version: 1, point: 'tx.seen' } };
  expect(entryLine(record)).toBe(JSON.stringify(record));
  expect(entryLine({ ...record, '@timestamp': 5 })).toBeUndefined();
  expect(entryLine({ ...record, ftl: 'text' })).toBeUndefined();
});

it('the digits of numbers stay as they were written', () => {
  const text = '{"seq":12345678901234567890,"ts":1795220418.10,"n":1}';
  expect(JSON.stringify(parseObject(text))).toBe(text);
  expect(parseObject('[1]')).toBeUndefined();
});
