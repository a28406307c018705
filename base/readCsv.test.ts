import { describe, expect, it } from 'vitest';
import { cellsOf, DELIMITERS, readCsv, strictRows } from './readCsv.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC [endorser] x';
const TEXTS = ['', 'a', 'b c', '"', '""', 'say "x", or "y"', 'a,b;c\td', ',', ' ', ENTRY];

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

describe('cellsOf', () => {
  it.each(DELIMITERS)('returns the original texts of any three quoted cells separated by %j', (delimiter) => {
    for (const one of TEXTS) {
      for (const two of TEXTS) {
        for (const three of TEXTS) {
          const row = [one, two, three];
          expect(cellsOf(row.map(quoted).join(delimiter), delimiter)).toEqual(row);
        }
      }
    }
  });

  it('reads unquoted and empty cells', () => {
    expect(cellsOf('a,,b c;d', ',')).toEqual(['a', '', 'b c;d']);
    expect(cellsOf('a,"b,""c"""', ',')).toEqual(['a', 'b,"c"']);
    expect(cellsOf('say "x",b', ',')).toEqual(['say "x"', 'b']);
    expect(cellsOf('', ',')).toEqual(['']);
    expect(cellsOf('a,', ',')).toEqual(['a', '']);
  });

  it.each(['"a', 'a,"b', '"a""', '"a"b', '"a" ,b', '"a";b'])('rejects a misplaced quotation mark in %s', (line) => {
    expect(cellsOf(line, ',')).toBeUndefined();
  });

  it('returns at most 256 cells', () => {
    expect(cellsOf(Array.from({ length: 256 }, (_, at) => at).join(','), ',')).toHaveLength(256);
    expect(cellsOf(Array.from({ length: 300 }, (_, at) => at).join(','), ',')).toHaveLength(256);
  });
});

describe('strictRows', () => {
  it('joins the lines of a quoted cell, and returns a line with a stray quotation mark as text', () => {
    expect(strictRows('a,"b\r\nc"\r\n\r\n"d"e,f\ng,h', ',')).toEqual([['a', 'b\nc'], '"d"e,f', ['g', 'h']]);
  });
});

describe('readCsv', () => {
  it('numbers rows by their first line, with any kind of line break, and leaves out empty rows', () => {
    expect(readCsv('a,b\r\n,\n"c\nd",e\rf,')).toEqual([
      { line: 1, cells: ['a', 'b'] },
      { line: 3, cells: ['c\nd', 'e'] },
      { line: 5, cells: ['f', ''] },
    ]);
  });

  it('trims cells, and tolerates blanks before and text after quotation marks', () => {
    expect(readCsv(' a , "b,""c""" d,e "f"')[0]?.cells).toEqual(['a', 'b,"c" d', 'e "f"']);
  });

  it('uses the delimiter of a sep= line, or else the most frequent delimiter of the first line', () => {
    expect(readCsv('sep=|\na|b;c', ';')).toEqual([{ line: 2, cells: ['a', 'b;c'] }]);
    expect(readCsv('a;b;c,d')[0]?.cells).toEqual(['a', 'b', 'c,d']);
  });

  it('marks a row whose quotation mark is not closed', () => {
    expect(readCsv('a,"b\nc,d')).toEqual([{ line: 1, cells: ['a', 'b\nc,d'], isUnclosed: true }]);
  });
});
