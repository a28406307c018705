import { expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { BlockCache } from './blockCache.ts';
import { encodeRecord } from './blockRecord.ts';

function block(number: number, bytes = 10): readonly [BlockView, Uint8Array] {
  const envelopes = [EnvelopeView.fromBytes(new Uint8Array(bytes).fill(number))];
  const view = BlockView.create({ number, previousHash: new Uint8Array(32) }, envelopes);
  // These records have a length prefix of one byte.
  return [view, encodeRecord(view).record.subarray(1)];
}

it('the block cache shares the decoded transactions of the last stored block, and drops the decoded transactions of earlier blocks', () => {
  const cache = new BlockCache(1000);
  const [first, second] = [block(0), block(1)];
  cache.putStored(...first);
  expect(cache.get(0)?.envelopes[0]).toBe(first[0].envelopes[0]);
  cache.putStored(...second);
  const again = cache.get(0);
  expect(again?.envelopes[0]).not.toBe(first[0].envelopes[0]);
  expect(again?.bytes).toEqual(first[0].bytes);
  expect(cache.get(0)).toBe(again);
  expect(cache.get(1)?.envelopes[0]).toBe(second[0].envelopes[0]);
});

it('the block cache evicts the least recently used block, and keeps none that exceeds its size', () => {
  const cache = new BlockCache(2 * block(0)[1].length);
  cache.putRead(...block(0));
  cache.putRead(...block(1));
  cache.get(0);
  cache.putStored(...block(2));
  cache.putStored(...block(3, 500));
  expect([0, 1, 2, 3].map((number) => cache.get(number)?.number ?? null)).toEqual([0, null, 2, null]);
});
