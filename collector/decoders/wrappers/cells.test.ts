import { describe, expect, it } from 'vitest';
import { CELLS, cellNamed } from './cells.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC [endorser] x';

describe('the CSV wrapper', () => {
  const [csv] = CELLS;
  const isEntry = (text: string): boolean => text === ENTRY;

  it.each([
    [`1,${ENTRY},a text that is longer than the entry of the log`, ENTRY],
    [`peer0\t${ENTRY}`, ENTRY],
    [`"${ENTRY}";1,2,3`, ENTRY],
    ['1,the longest,3', 'the longest'],
    ['"one; alone"', 'one; alone'],
  ])('chooses the cell with a log entry, or else the longest cell: %s', (line, text) => {
    const inside = csv?.open(line, isEntry);
    expect(inside?.text).toBe(text);
    const onward = inside?.onward;
    expect(onward?.open(line, isEntry)?.text).toBe(text);
    expect(cellNamed(onward?.saved ?? '')?.open(line, isEntry)?.text).toBe(text);
  });

  it('does not unwrap a line without cells', () => {
    expect(csv?.open(ENTRY, isEntry)).toBeUndefined();
    expect(csv?.open('"a', isEntry)).toBeUndefined();
  });

  it('restores a cell from a checkpoint only for a valid delimiter and position', () => {
    expect(cellNamed('cell of a row: ,0')).toBeDefined();
    expect(cellNamed('cell of a row: ;255')).toBeDefined();
    for (const name of ['', 'cell of a row: ', ':cell of a row ,0', 'cell of a row: |0', 'cell of a row: ,-1']) {
      expect(cellNamed(name), name).toBeUndefined();
    }
    expect(cellNamed('cell of a row: ,256')).toBeUndefined();
    expect(cellNamed('cell of a row: ,x')).toBeUndefined();
    expect(cellNamed('cell of a row: ,1')?.open('a', isEntry)).toBeUndefined();
  });
});
