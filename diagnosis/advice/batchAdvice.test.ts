import { describe, expect, it } from 'vitest';
import { ordered, type Sketch } from '#test/kit/trace/orderedTransactions.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { batchAdvice } from './batchAdvice.ts';
import { MVCC } from './orderedTransaction.ts';

const config = (block: number, timeoutMs: number, size: number, more: Partial<ChannelConfig> = {}) => ({
  block,
  at: '2026-05-01T00:00:00Z',
  value: { sequence: 0, organizations: [], batch_timeout_us: timeoutMs * 1000, max_message_count: size, ...more },
});
const CONFIGS = [config(0, 2000, 100)];

/** Blocks 1 to 20. In each, a second transaction starts a second after the first, and gets an MVCC conflict with it. */
const pairs = (change: (sketch: Sketch) => Sketch = (sketch) => sketch) =>
  Array.from({ length: 40 }, (_, n) => {
    const [block, index] = [1 + Math.floor(n / 2), n % 2];
    const keys = { reads: { [`k${block}`]: '0:0' }, writes: [`k${block}`], code: index === 0 ? 'VALID' : MVCC };
    return ordered(
      change({ block, index, ...keys, startMs: block * 5000 + index * 1000, waitMs: 2000 - index * 1000 }),
    );
  });

const withCommitMs = (commitMs: number) =>
  batchAdvice(
    pairs((sketch) => ({ ...sketch, commitMs })),
    CONFIGS,
  );

describe('batchAdvice', () => {
  it('predicts the latency, conflicts and block count for a shorter batch timeout if the current timeout cuts nearly empty blocks', () => {
    expect(batchAdvice(pairs(), CONFIGS)).toMatchObject([
      {
        change: 'shorter_timeout',
        cutByTimeout: 20,
        cutByCount: 0,
        medianFill: 2,
        recorded: { blocks: 20, waitUs: 1_500_000, latencyUs: 1_530_000, conflicts: 20 },
        recommended: { timeoutUs: 250_000, maxMessageCount: 100, blocks: 40, latencyUs: 280_000, conflicts: 0 },
      },
    ]);
  });

  it('predicts a conflict across blocks while the first write is not committed, and lists a smaller batch size as an alternative', () => {
    expect(batchAdvice(pairs(), CONFIGS)[0]).toMatchObject({
      alternatives: [
        { timeoutUs: 1_000_000, blocks: 40, conflicts: 20 },
        { timeoutUs: 500_000, conflicts: 0 },
        { timeoutUs: 250_000 },
        { timeoutUs: 100_000 },
        { timeoutUs: 2_000_000, maxMessageCount: 1, waitUs: 0, blocks: 40 },
      ],
    });
  });

  it('recommends no batch timeout that is shorter than four times the commit duration', () => {
    expect(withCommitMs(200)).toMatchObject([{ recommended: { timeoutUs: 1_000_000 } }]);
    expect(withCommitMs(400)).toEqual([]);
  });

  it('predicts only the wait when nothing but blocks was collected', () => {
    expect(
      batchAdvice(
        pairs(({ waitMs: _wait, ...sketch }) => sketch),
        CONFIGS,
      ),
    ).toMatchObject([{ recommended: { timeoutUs: 500_000, waitUs: 500_000, latencyUs: null } }]);
  });

  it.each([
    ['the replay does not reproduce them', (sketch: Sketch) => ({ ...sketch, reads: {} })],
    ['5 % of the read-write sets are truncated', (sketch: Sketch) => ({ ...sketch, truncated: sketch.block === 3 })],
    ['the blocks have no validation codes', (sketch: Sketch) => ({ ...sketch, code: null })],
  ])('predicts no number of conflicts when %s', (_, change) => {
    expect(batchAdvice(pairs(change), CONFIGS)).toMatchObject([{ recommended: { conflicts: null } }]);
  });

  it('advises larger blocks when full blocks keep the peers busy', () => {
    const all = Array.from({ length: 200 }, (_, n) =>
      ordered({ block: 1 + Math.floor(n / 10), index: n % 10, startMs: n * 3, waitMs: 27 - (n % 10) * 3 }),
    );
    expect(batchAdvice(all, [config(0, 2000, 10)])).toMatchObject([
      { change: 'larger_blocks', cutByCount: 20, recommended: { maxMessageCount: 20, blocks: 10 } },
    ]);
  });

  it('uses only the blocks since the settings last changed', () => {
    const configs = [config(0, 50, 10), config(5, 2000, 100), config(8, 2000, 100), config(21, 50, 10)];
    expect(batchAdvice(pairs(), configs)).toMatchObject([{ transactions: 30, recorded: { timeoutUs: 2_000_000 } }]);
  });

  it('says why it cannot predict instead of guessing', () => {
    expect(batchAdvice(pairs(), [])).toBe('no_blocks');
    expect(batchAdvice(pairs().slice(0, 8), CONFIGS)).toBe('too_few');
    expect(batchAdvice(pairs(), [config(0, 2000, 100, { consensus: 'BFT' })])).toBe('consensus');
    expect(batchAdvice(pairs(), [config(0, 30_000, 100)])).toBe('model');
  });
});
