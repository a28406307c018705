import { describe, expect, it } from 'vitest';
import type { BlockDetails } from '../block.ts';
import { peerSpeeds } from './peerSpeeds.ts';

type Commit = BlockDetails['commits'][number];
const commit = (peer: string, delayMs: number | null, catchUp = false) =>
  ({ peer, delayUs: delayMs === null ? null : delayMs * 1000, catchUp }) as Commit;
const blocks = (count: number, ...commits: readonly Commit[]) => Array.from({ length: count }, () => ({ commits }));
const endorsing = (node: string, ms: number, count = 10) => ({
  node,
  endorse: { count, errors: 0, p50: ms * 1000, p95: null, p99: null },
});
const slowOnes = (...input: Parameters<typeof peerSpeeds>) =>
  peerSpeeds(...input).flatMap(({ node, slow }) => slow.map((how) => `${node} ${how}`));

describe('peerSpeeds', () => {
  it('names the peer that commits later than the others', () => {
    const late = blocks(5, commit('a', 0), commit('b', 12), commit('c', 180));
    expect(slowOnes(late, [])).toEqual(['c commit']);
    expect(peerSpeeds(late, [])[2]?.commitDelay).toEqual({ count: 5, medianUs: 180_000, othersUs: 12_000 });
    // There are too few blocks, or no other peers to compare with.
    expect(slowOnes(late.slice(1), [])).toEqual([]);
    expect(slowOnes(blocks(9, commit('c', 180)), [])).toEqual([]);
  });

  it('names the peer that takes longer to endorse', () => {
    expect(slowOnes([], [endorsing('a', 4), endorsing('b', 5), endorsing('c', 60)])).toEqual(['c endorse']);
    expect(slowOnes([], [endorsing('a', 4), endorsing('b', 18)])).toEqual([]);
    expect(slowOnes([], [endorsing('a', 400), endorsing('b', 500)])).toEqual([]);
  });

  it("leaves catch-up blocks out of a peer's commit delay", () => {
    const absent = blocks(6, commit('a', 0), commit('b', 60_000, true));
    expect(slowOnes(absent, [])).toEqual(['b behind']);
    const back = [...absent, ...blocks(3, commit('a', 0), commit('b', 5))];
    expect(peerSpeeds(back, [])[1]).toMatchObject({ catchUps: 6, commitDelay: { count: 3 }, slow: [] });
  });

  it('gives no median when the commit delays are unknown', () => {
    const unknown = peerSpeeds(blocks(5, commit('a', null), commit('b', null)), []);
    expect(unknown.map(({ commitDelay }) => commitDelay.medianUs)).toEqual([null, null]);
  });
});
