import { describe, expect, it } from 'vitest';
import { compositeKey } from '#trace/keys/keyParts.ts';
import { analyseConflicts, type Conflict, MAX_GROUPS } from './conflicts.ts';

const lost = (keys: Readonly<Record<string, boolean | null>>, loser = 'Buy', winner = 'Sell'): Conflict => ({
  loser: { channel: 'trade', txId: 'tx', chaincode: 'basic', function: loser },
  writes: Object.entries(keys).map(([key, isInSameBlock]) => ({
    namespace: 'basic',
    key,
    isInSameBlock,
    by: { chaincode: 'basic', function: winner },
  })),
});

describe('analyseConflicts', () => {
  it('counts a transaction for each of its keys, but once for a prefix and a pair of functions', () => {
    const analysis = analyseConflicts([lost({ item1: true, item2: false }), lost({ item2: true }, 'Sell'), lost({})]);
    expect(analysis).toMatchObject({
      analysed: 3,
      withoutKey: 1,
      sameBlock: 1,
      earlierBlock: 1,
      keys: [
        { key: 'item2', conflicts: 2, sameBlock: 1, earlierBlock: 1 },
        { key: 'item1', conflicts: 1 },
      ],
      prefixes: [{ prefix: 'item', conflicts: 2, keyCount: 2 }],
      pairs: [
        { winner: { function: 'Sell' }, loser: { function: 'Buy' }, conflicts: 1, earlierBlock: 1 },
        { winner: { function: 'Sell' }, loser: { function: 'Sell' }, conflicts: 1, sameBlock: 1 },
      ],
    });
  });

  it('counts a conflict as neither same-block nor earlier-block if the block of the write is unknown', () => {
    expect(analyseConflicts([lost({ a: null })]).keys).toMatchObject([{ conflicts: 1, sameBlock: 0, earlierBlock: 0 }]);
  });

  it('lists only the first keys, and counts all composite keys under their object type', () => {
    const many = Array.from({ length: 30 }, (_, n) => lost({ [compositeKey('order', [`${n}`])]: true }));
    const { keys, keyCount, prefixes } = analyseConflicts(many);
    expect([keys.length, keyCount]).toEqual([MAX_GROUPS, 30]);
    expect(prefixes).toMatchObject([{ prefix: compositeKey('order'), conflicts: 30, keyCount: 30 }]);
  });
});

it('lists only prefixes of at least two public keys', () => {
  const { loser, writes } = lost({ hash1: true, hash2: true });
  const ofPrivate = { loser, writes: writes.map((write) => Object.assign({ collection: 'c' }, write)) };
  const { keys, prefixes } = analyseConflicts([ofPrivate, lost({ item1: true }), lost({ 1: true, 2: true })]);
  expect([keys[0]?.collection, prefixes]).toEqual(['c', []]);
});
