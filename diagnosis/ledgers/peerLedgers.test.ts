import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { isoOf } from '../signals/time.ts';
import { compareLedgers } from './compareLedgers.ts';

/** @param ledgers the commit hashes of each peer, where `-` is a commit without a hash and a space is an unknown commit. All are at 10 s. */
async function compare(
  ledgers: string[],
  { seenAt = 10_000, now = 10_000, height = Math.max(...ledgers.map(({ length }) => length)) } = {},
) {
  const commitsOf = (number: number) =>
    ledgers.flatMap((all, n) =>
      (all[number] ?? ' ') === ' '
        ? []
        : { peer: `A/p${n}`, at: isoOf(10_000), commitHash: all[number] === '-' ? null : all[number] },
    );
  const all = await compareLedgers(
    stub({
      channels: () => [
        { channel: 'c', height },
        { channel: 'other', height },
      ],
      nodes: () =>
        ledgers.map(({ length }, n) => ({
          id: `p${n}`,
          lastSeenAt: isoOf(seenAt),
          channels: [{ channel: 'c', height: length }],
        })),
      block: (_: string, number: number) => ({
        number,
        collected: true,
        firstSeenAt: isoOf(10_000),
        hashes: [],
        txs: [],
        commits: commitsOf(number),
      }),
      traces: () => ({ items: [] }),
    }),
    'c',
    now,
  );
  expect(all).toHaveLength(1);
  return all[0]!;
}

test.for<[string[], string, number | undefined, string]>([
  [['a', 'a', ''], 'same', 0, 'same same'],
  [['ab', 'abc', 'abc'], 'same', 1, 'same same same'],
  [['a----', 'abcde'], 'same', 0, 'same same'],
  [['a-----', 'abcdef'], 'unknown', undefined, 'no_commit_hash no_common_block'],
  [['--', 'ab', 'ab'], 'partly_known', 1, 'no_commit_hash same same'],
  [['ax', 'ab', 'ab'], 'different', 1, 'different same same'],
  [['x', 'x', 'a', 'a'], 'different', undefined, 'different different different different'],
  [['a'], 'unknown', undefined, 'no_other_peer'],
])('the ledgers %j are %s and agree up to block %s', async ([ledgers, ...expected]) => {
  const { state, upTo, peers } = await compare(ledgers);
  expect([state, upTo?.number, peers.map(({ reason, ledger }) => reason ?? ledger).join(' ')]).toEqual(expected);
});

test.for<[string, string, string, object]>([
  ['was last seen before the next block', 'unknown', 'abc', { seenAt: 9999 }],
  ['was last seen with it', 'current', 'abc', {}],
  ['was seen 5 s after it', 'current', 'abc', { seenAt: 15_000, now: 70_000 }],
  ['then stayed silent for a minute', 'unknown', 'abc', { seenAt: 15_000, now: 70_001 }],
  ['was seen later', 'behind', 'abc', { seenAt: 15_001, now: 70_001 }],
  ['lacks a block without known commits', 'unknown', 'a c', {}],
  ['was seen well after a later block', 'behind', 'a c', { seenAt: 15_001 }],
  ['has lacked an uncommitted block for a minute', 'current', 'a', { height: 2, now: 70_000 }],
  ['has lacked it for longer', 'unknown', 'a', { height: 2, now: 70_001 }],
  ['has the last block', 'current', 'a', { now: 70_001 }],
])('a peer that %s is %s', async ([, progress, other, situation]) => {
  expect((await compare(['a', other], situation)).peers[0]).toMatchObject({
    id: 'A/p0',
    progress,
    blocksBehind: progress === 'behind' ? 2 : 0,
  });
});
