import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { hex } from './bytes.ts';
import { sha256, sha256Hex } from './sha256.ts';

it.each([[[]], [[0, 0]], [[24, 900]], [[16_383, 1]], [[16_384, 1]], [[1, 40_000, 2]]])(
  'hashes parts of %j bytes like their concatenation',
  (sizes: number[]) => {
    const parts = sizes.map((size, index) => new Uint8Array(size).fill(index + 1));
    const expected = createHash('sha256').update(Buffer.concat(parts)).digest('hex');
    expect([sha256Hex(...parts), hex(sha256(...parts))]).toEqual([expected, expected]);
  },
);
