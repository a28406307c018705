import { expect, test } from 'vitest';
import { contradictionsOf } from './contradictions.ts';

const commits = (...hashes: (string | null)[]) =>
  hashes.map((commitHash, n) => ({ peer: `peer${n}`, at: '2026-11-21T00:20:00Z', commitHash }));

test('reports a contradiction only between hashes that are known', () => {
  const hashes = [{ hash: 'a', nodes: [] }];
  expect(contradictionsOf({ commits: commits('x', null, 'x'), hashes, previousHashMatches: null })).toEqual([]);
  expect(contradictionsOf({ commits: commits('x', 'y'), hashes })).toEqual(['commitsDiffer']);
  expect(
    contradictionsOf({ commits: [], hashes: [...hashes, { hash: 'b', nodes: ['o'] }], previousHashMatches: false }),
  ).toEqual(['hashesDiffer', 'chainBroken']);
});
