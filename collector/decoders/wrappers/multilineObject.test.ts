import { describe, expect, it } from 'vitest';
import { LineUnwrapper } from './lineUnwrapper.ts';
import { MultilineObject } from './multilineObject.ts';

const ENTRY = '2026-11-21 01:24:48.082 UTC [endorser] x';

/** Formats a value over several lines, as `jq` does. */
function linesOf(value: unknown): string[] {
  return JSON.stringify(value, null, 2).split('\n');
}

function objectsIn(lines: readonly string[], spread = new MultilineObject()): unknown[] {
  return lines
    .map((line) => spread.take(line))
    .filter((taken) => typeof taken === 'string')
    .map((text) => JSON.parse(text) as unknown);
}

describe('an object spread over several lines', () => {
  it.each([
    ['flat', { time: 't', log: ENTRY, n: -1, is: true, isNot: false, none: null }],
    ['with an object after the message', { log: ENTRY, kubernetes: { pod_name: 'p', labels: { app: 'a' } } }],
    ['with an object before the message', { kubernetes: { pod_name: 'p', labels: { app: 'a' } }, log: ENTRY }],
    ['with lists', { fields: { message: [ENTRY, 'with "quotes"', 1, [{ a: 1 }]] }, tags: ['a'] }.fields],
    ['a record of FTL, its members sorted', { ftl: { event: 'commit', v: 1 }, msg: 'm' }],
    ['empty members', { a: {}, b: [], message: ENTRY }],
  ])('reassembles the object: %s', (_, value) => {
    expect(objectsIn(linesOf(value))).toEqual([value]);
    expect(objectsIn(linesOf([value, value]))).toEqual([value, value]);
    expect(objectsIn(linesOf(value).map((line) => `${line}\r`))).toEqual([value]);
  });

  it('returns each entry of an export, not the export as a whole', () => {
    const entries = [{ message: 'a' }, { message: 'b' }];
    expect(objectsIn(linesOf({ took: 1, hits: { hits: entries } }))).toEqual(entries);
    expect(objectsIn(linesOf({ 1: entries[0], 2: entries[1] })).slice(0, 2)).toEqual(entries);
  });

  it('reports for each line whether it is inside an object', () => {
    const spread = new MultilineObject();
    expect(['x', '{', '"a": 1', 'a: 1', '"b": 2', '}'].map((line) => spread.take(line))).toEqual([
      false,
      true,
      true,
      false,
      false,
      false,
    ]);
    expect(spread.isOpen).toBe(false);
  });

  it('starts a new object after a truncated object', () => {
    expect(objectsIn(['{', '  "log": "lost",', ...linesOf({ log: ENTRY })])).toEqual([{ log: ENTRY }]);
  });

  it('resumes from a snapshot at any line', () => {
    const value = { kubernetes: { pod_name: 'p' }, log: ENTRY };
    const lines = linesOf(value);
    for (let at = 1; at < lines.length; at += 1) {
      const before = new MultilineObject();
      expect(objectsIn(lines.slice(0, at), before)).toEqual([]);
      expect(before.isOpen).toBe(true);
      expect(objectsIn(lines.slice(at), new MultilineObject(before.snapshot()))).toEqual([value]);
    }
  });

  it('accepts an object of up to a million characters, including its first and last line', () => {
    const most = 1_000_000 - '{'.length - '"log": ""'.length - '}'.length;
    expect(objectsIn(['{', `"log": "${'x'.repeat(most)}"`, '}'])).toHaveLength(1);
    expect(objectsIn(['{', `"log": "${'x'.repeat(most + 1)}"`, '}'])).toEqual([]);
  });

  it('keeps its memory small for a document with many entries', () => {
    const spread = new MultilineObject();
    const entries = Object.fromEntries(Array.from({ length: 2000 }, (_, n) => [`e${n}`, { _source: { log: `${n}` } }]));
    const lines = linesOf(entries).slice(0, -1);
    const found = objectsIn(lines, spread).filter((object) => Object.hasOwn(object as object, 'log'));
    expect(found).toEqual(Object.values(entries).map(({ _source }) => _source));
    expect(spread.snapshot().length).toBeLessThan(1010);
  });

  it("finds an entry's pod before or after the entry", () => {
    for (const value of [
      { kubernetes: { pod_name: 'peer0' }, log: ENTRY },
      { log: ENTRY, kubernetes: { pod_name: 'peer0' } },
    ]) {
      const opener = new LineUnwrapper((text) => text === ENTRY);
      const opened = linesOf(value).map((line) => opener.open(line));
      expect(opened.at(-1)).toEqual({ source: 'peer0', text: ENTRY });
    }
  });
});
