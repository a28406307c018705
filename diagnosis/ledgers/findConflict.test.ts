import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import type { BlockSummary } from '#trace/block.ts';
import { findConflict } from './findConflict.ts';

const HASHES = [
  { hash: 'a', nodes: ['p'] },
  { hash: 'b', nodes: ['q'] },
];
const COMMITS = [
  { peer: 'p', commitHash: 'a' },
  { peer: 'q', commitHash: null },
];

function conflictOf(blocks: Record<string, number>, severity = 'warning', isStored = true) {
  const traces = ({ finding: code, limit }: { finding: string; limit: number }) => ({
    items: times(code in blocks ? limit : 0, () => ({
      block: { number: blocks[code] },
      findings: [{ code: 'other' }, { code, severity }],
    })),
  });
  return findConflict(stub({ traces }), 'c', 9, () =>
    Promise.resolve(isStored ? stub<BlockSummary>({ hashes: HASHES, commits: COMMITS }) : null),
  );
}

test.for<[Record<string, number>, string, object]>([
  [{}, '', { block: 9, finding: null, severalNetworks: false }],
  [{ block_hash_diverges: 5, codes_diverge: 4 }, 'warning', { block: 4, severalNetworks: false }],
  [{ block_hash_diverges: 3, codes_diverge: 4 }, 'warning', { block: 3, severalNetworks: true }],
  [{ block_hash_diverges: 3 }, 'critical', { severalNetworks: false }],
])('takes the first conflict from the findings %j of severity %s', async ([blocks, severity, expected]) => {
  expect(await conflictOf(blocks, severity)).toMatchObject(expected);
});

test('lists only known hashes that differ', async () => {
  expect(await conflictOf({})).toMatchObject({ sides: HASHES });
  expect(await conflictOf({}, '', false)).toMatchObject({ sides: [], at: null });
});
