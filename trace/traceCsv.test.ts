import { expect, test } from 'vitest';
import { SUMMARY_EXAMPLE } from '#server/traces/examples.ts';
import { csvHeading, csvRow } from './traceCsv.ts';

const functionCell = (name: string) =>
  csvRow({ ...SUMMARY_EXAMPLE, chaincode: 'CHAINCODE', function: name }).split('CHAINCODE,')[1];

test('starts the heading with a byte order mark, and names the time zone', () => {
  expect(csvHeading()).toMatch(/^\uFEFF"Started \(UTC\)","Transaction ID",Channel,/);
  expect(csvHeading().split(',')).toHaveLength(csvRow(SUMMARY_EXAMPLE).split(',').length);
});

test.each([
  ['=1+1', "'=1+1"],
  ['=HYPERLINK("http://a","b")', `"'=HYPERLINK(""http://a"",""b"")"`],
  ['+1', "'+1"],
  ['-2.5', '-2.5'],
  ['-2+3', "'-2+3"],
  ['@SUM(A1)', "'@SUM(A1)"],
  ['\t=1', `"'\t=1"`],
  ['\r=1', `"'\r=1"`],
  ['＝1', "'＝1"],
  ['a=1', 'a=1'],
  ['a,b', '"a,b"'],
  ['two\nlines', '"two\nlines"'],
  ['<img src=x onerror="window.__pwned=1">', '"<img src=x onerror=""window.__pwned=1"">"'],
  ['nul\u0000 \u001B[2J \u202Eevil', '"nul\uFFFD \uFFFD[2J \uFFFDevil"'],
  ['资产', '资产'],
])('writes %j as text', (name, expected) => {
  expect(functionCell(name)?.startsWith(`${expected},`)).toBe(true);
});
