import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { WireWriter } from './wireWriter.ts';

const text = fc.oneof(
  fc.string({ minLength: 1, maxLength: 140, size: 'max' }),
  fc.string({ unit: 'grapheme', minLength: 1, maxLength: 70, size: 'max' }),
  fc.tuple(fc.string(), fc.constantFrom('\u007f', '\u0080', 'é', '链')).map((parts) => parts.join('')),
);
/** Sizes around the boundaries at which a length prefix needs another byte. */
const size = fc.oneof(fc.integer({ min: 0, max: 140 }), fc.integer({ min: 16_200, max: 16_400 }));

describe('WireWriter', () => {
  it('writes texts and nested messages of any size as protobufjs does, from a buffer that must grow', () => {
    fc.assert(
      fc.property(text, size, text, (before, count, after) => {
        const bytes = Buffer.alloc(count, 7);
        const written = new WireWriter(1)
          .message(1, (outer) => outer.string(1, before).message(2, (inner) => inner.element(1, bytes)))
          .message(2, () => {})
          .string(3, after)
          .finish();
        const expected = protobuf.Writer.create();
        expected.uint32(10).fork().uint32(10).string(before).uint32(18).fork().uint32(10).bytes(bytes);
        expected.ldelim().ldelim().uint32(18).uint32(0).uint32(26).string(after);
        expect(Buffer.from(written).toString('hex')).toBe(Buffer.from(expected.finish()).toString('hex'));
      }),
      { numRuns: 300 },
    );
  });
});
