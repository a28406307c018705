import { describe, expect, it } from 'vitest';
import { makeTruth } from '#test/truth/make/makeTruth.ts';
import { RECORDINGS } from '#test/truth/make/recordings.ts';
import { edgesOf, readTruth } from '#test/truth/truth.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

describe('the ground truth', () => {
  it.each(RECORDINGS)('derives the ground truth of $name from its vendored logs and blocks', (recording) => {
    expect(makeTruth(vectorPath(recording.name), recording)).toEqual(readTruth(recording.name));
  });

  it('has the documented block and transaction counts for v3.1.5', () => {
    const { transactions, blocks } = readTruth('fabric-v3.1.5');
    const entries = [...transactions, ...transactions.flatMap(({ duplicates }) => duplicates)].map(({ code }) => code);
    const count = (code: string) => entries.filter((one) => one === code).length;
    expect(blocks).toHaveLength(82);
    // These are 226 chaincode transactions and 2 configuration transactions.
    expect(count('VALID')).toBe(228);
    expect(count('MVCC_READ_CONFLICT')).toBe(4);
    expect(count('ENDORSEMENT_POLICY_FAILURE')).toBe(3);
    expect(count('DUPLICATE_TXID')).toBe(2);
    for (const block of blocks) {
      expect(Object.keys(block.commits)).toHaveLength(5);
    }
  });

  it('has broadcast and endorse edges, and a source for each commit, for every ordered transaction', () => {
    for (const { name } of RECORDINGS) {
      const truth = readTruth(name);
      for (const tx of truth.transactions.filter(({ block }) => block !== null && block > 0)) {
        const edges = edgesOf(truth, tx);
        expect(edges.some(({ point }) => point === 'broadcast')).toBe(true);
        expect(edges.filter((edge) => edge.point === 'commit' && edge.from === null)).toEqual([]);
        for (const endorser of tx.endorsers) {
          expect(edges.some(({ point, to }) => point === 'endorse' && to === endorser)).toBe(true);
        }
      }
    }
  });
});
