import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shortParts, splitAtKeys, withKeyLabels } from './keysInValues.ts';

const [ANN, BOB] = ['\0firm\0F1\0Ann Ltd\0', '\0firm\0F2\0Bob\0'];

it.each([
  [ANN, '⟨firm / F1 / Ann Ltd⟩'],
  [`owner: ${ANN} → ${BOB}, size: 1 → 2`, 'owner: ⟨firm / F1 / Ann Ltd⟩ → ⟨firm / F2 / Bob⟩, size: 1 → 2'],
  [JSON.stringify({ by: [BOB], note: 'a\0b' }), String.raw`{"by":[⟨firm / F2 / Bob⟩],"note":"a\u0000b"}`],
  ['\0firm\0F…', '\0firm\0F…'],
  ['\0', '\0'],
])('labels the whole composite keys in %j', (text, shown) => {
  expect(withKeyLabels(text)).toBe(shown);
});

it('loses no character when it divides a text', () => {
  const unit = fc.constantFrom('\0', '"', '\\', String.raw`\u0000`, ' ', ',', 'a');
  fc.assert(
    fc.property(fc.string({ unit, maxLength: 30 }), (text) => {
      expect(splitAtKeys(text).reduce((all, piece) => all + piece.text, '')).toBe(text);
    }),
  );
});

it('leaves out a package name, but no other beginning of an object type', () => {
  expect(shortParts(['org.example.firm', 'a.b.c'])).toEqual(['…firm', 'a.b.c']);
  expect(shortParts(['firm.v2'])).toEqual(['firm.v2']);
});
