import { describe, expect, it, vi } from 'vitest';
import { Pieces } from './pieces.ts';

const WHOLE = 'aé€😀 ü';
const BYTES = Buffer.from(WHOLE);

/** Splits a line at byte offsets, as a container runtime does, even inside a character. */
const cutAt = (...places: readonly number[]) =>
  [0, ...places].map((from, index) => BYTES.subarray(from, places[index] ?? BYTES.length));

function joined(parts: readonly Buffer[], hasBytes: boolean) {
  let pieces = new Pieces();
  const results = parts.map((part, index) => {
    const result = pieces.add('k', part.toString(), index < parts.length - 1, () =>
      hasBytes ? part.toString('latin1') : undefined,
    );
    pieces = new Pieces(JSON.parse(JSON.stringify(pieces.snapshot())) as ConstructorParameters<typeof Pieces>[0]);
    return result;
  });
  expect(results.slice(0, -1)).toEqual(Array(parts.length - 1).fill(null));
  expect(pieces.snapshot()).toEqual([]);
  return results.at(-1);
}

describe('a line in pieces', () => {
  it('restores a line that was split anywhere, if its bytes are available', () => {
    for (let one = 1; one < BYTES.length; one++) {
      expect([one, joined(cutAt(one), true)]).toEqual([one, { text: WHOLE, damaged: false }]);
    }
    expect(joined(cutAt(2, 5, 12), true)).toEqual({ text: WHOLE, damaged: false });
  });

  it('loses only the split character if the bytes are not available', () => {
    const damaged = Array.from({ length: BYTES.length - 1 }, (_, at) => joined(cutAt(at + 1), false)?.damaged);
    // The characters have 1, 2, 3, 4, 1 and 2 bytes.
    expect(damaged).toEqual([false, true, false, true, true, false, true, true, true, false, false, true]);
    expect(joined(cutAt(2, 6), false)?.damaged).toBe(true);
  });

  it("asks for a line's bytes only if a character was split", () => {
    const bytes = vi.fn<() => string | undefined>();
    const pieces = new Pieces([['old', 'a']]);
    expect(pieces.add('old', 'b', false, bytes)).toEqual({ text: 'ab', damaged: false });
    expect(pieces.add('new', 'c', false, bytes)).toEqual({ text: 'c', damaged: false });
    expect(bytes).not.toHaveBeenCalled();
  });

  it('limits the length and the number of incomplete lines', () => {
    const pieces = new Pieces();
    const add = (key: string, text: string, more = true) => pieces.add(key, text, more, () => undefined);
    for (let count = 0; count < 5; count++) {
      add('long', 'x'.repeat(1_000_001));
    }
    expect(add('long', 'x', false)?.text).toHaveLength(4_000_004);
    for (let key = 0; key < 257; key++) {
      add(`${key}`, 'a');
      add('256', 'b');
    }
    expect([add('0', 'c', false)?.text, add('1', 'c', false)?.text]).toEqual(['c', 'ac']);
    expect(pieces.takeAll()).toHaveLength(255);
    expect(pieces.takeAll()).toEqual([]);
  });
});
