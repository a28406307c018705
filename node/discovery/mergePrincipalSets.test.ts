import { describe, expect, it } from 'vitest';
import { mergePrincipalSets, smallest } from './mergePrincipalSets.ts';
import type { PrincipalSet } from './principalSets.ts';

/* The cases are those of Fabric's common/policies/inquire/merge_test.go. A peer of organisation n is number n, any member 10 + n. */
const implied = (principal: number): readonly number[] => (principal < 10 ? [principal + 10] : []);
const [member1, member2, member3, member4, member5] = [11, 12, 13, 14, 15];
const [peer1, peer2, peer3, peer4, peer5] = [1, 2, 3, 4, 5];

const ordered = (sets: readonly PrincipalSet[]): readonly PrincipalSet[] =>
  sets
    .map((set) => set.toSorted((one, other) => one - other))
    .toSorted((one, other) => (one.join() < other.join() ? -1 : 1));

function merged(one: readonly PrincipalSet[], other: readonly PrincipalSet[]): readonly PrincipalSet[] {
  const result = ordered(mergePrincipalSets(ordered(one), ordered(other), implied));
  expect(ordered(mergePrincipalSets(ordered(other), ordered(one), implied))).toEqual(result);
  return result;
}

describe('merging the combinations of two policies', () => {
  it("lets a peer's signature satisfy a member principal, but counts it only once", () => {
    const sets = merged(
      [
        [member1, member2, member2],
        [peer3, peer4],
      ],
      [
        [peer1, peer2],
        [member3, member4],
      ],
    );
    expect(sets).toEqual(
      ordered([
        [peer1, peer2, member2],
        [peer3, peer4],
      ]),
    );
  });

  it('joins combinations that do not contain each other', () => {
    const sets = merged(
      [
        [member1, member2, member2],
        [peer3, peer4],
      ],
      [
        [member2, member3],
        [peer4, peer5],
      ],
    );
    expect(sets).toEqual(
      ordered([
        [member1, member2, member2, member3],
        [peer3, peer4, peer5],
        [member1, member2, member2, peer4, peer5],
        // One signature of organisation 3's peer satisfies both policies.
        [peer3, peer4, member2],
      ]),
    );
  });

  it('leaves out combinations that contain another', () => {
    const sets = merged(
      [
        [member1, member2],
        [peer3, peer4, member5],
      ],
      [
        [member2, member3],
        [peer3, member4, member4],
        [peer4, member5],
      ],
    );
    expect(sets).toEqual(
      ordered([
        [member1, member2, member3],
        [peer3, peer4, member5],
      ]),
    );
    expect(merged([[member1, member2]], [[member1], [member2]])).toEqual([[member1, member2]]);
  });
});

it('keeps the smallest combinations', () => {
  const sets = [
    [1, 2],
    [3, 4],
    [1, 2, 3],
    [1, 2, 3],
    [1, 2, 4, 5],
    [4, 5],
  ];
  expect(smallest(sets)).toEqual([
    [1, 2],
    [3, 4],
    [4, 5],
  ]);
});
