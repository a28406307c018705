import { describe, expect, it } from 'vitest';
import { ordered, type Sketch } from '#test/kit/trace/orderedTransactions.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { deltasAdvice, kindOfValue } from './deltasAdvice.ts';
import { MVCC } from './orderedTransaction.ts';
import { staleReadsOf } from './staleReads.ts';
import { reorderAdvice } from './reorderAdvice.ts';
import { submittedQueries } from './submittedQueries.ts';

type InBlock = Omit<Sketch, 'block' | 'index'>;

/** Twelve blocks with the same transactions. `previous` is the version that the first transaction of the previous block wrote. */
const repeated = (inBlock: (previous: string) => readonly InBlock[]) =>
  Array.from({ length: 12 }, (_, n) =>
    inBlock(`${n}:0`).map((sketch, index) => ordered({ ...sketch, block: n + 1, index })),
  ).flat();

const reorderOf = (inBlock: Parameters<typeof repeated>[0]) => {
  const all = repeated(inBlock);
  return reorderAdvice(all, staleReadsOf(all));
};

const buy = (version: string) => ({ function: 'Buy', code: MVCC, reads: { price: version }, writes: ['order'] });

const counting = (version: string) => ({ ...buy(version), reads: { price: version, order: null } });

describe('reorderAdvice', () => {
  const setPrice = { function: 'SetPrice', writes: ['price'] };

  it('predicts that reordering avoids the conflict of a reader that follows the writer in the same block', () => {
    expect(reorderOf((previous) => [setPrice, buy(previous)])).toMatchObject([
      { saved: 12, conflicts: 12, first: { function: 'Buy' }, second: { function: 'SetPrice' } },
    ]);
  });

  it('predicts that reordering saves only one of two readers that also update a common key', () => {
    expect(reorderOf((previous) => [setPrice, counting(previous), counting(previous)])).toMatchObject([
      { saved: 12, conflicts: 24 },
    ]);
  });

  it.each<[string, Parameters<typeof repeated>[0]]>([
    [
      'both update the key',
      (at) => [
        { ...setPrice, reads: { price: at } },
        { ...buy(at), writes: ['price'] },
      ],
    ],
    ['an earlier block had changed the key too', () => [setPrice, buy('0:0')]],
    ['the writer queried a range that it writes to', (at) => [{ ...setPrice, hasRange: true }, buy(at)]],
    ['a valid transaction has unknown keys', (at) => [setPrice, buy(at), { truncated: true }]],
    [
      'a third transaction closes a cycle',
      (at) => [
        { ...setPrice, reads: { tax: `${parseInt(at, 10)}:1` } },
        { reads: { order: null }, writes: ['tax'] },
        buy(at),
      ],
    ],
  ])('predicts that reordering avoids no conflict when %s', (_, inBlock) => {
    expect(reorderOf(inBlock)).toEqual([]);
  });

  it('says that it needs blocks when no transaction has a validation code', () => {
    expect(reorderOf(() => [{ ...setPrice, code: null }])).toBe('no_blocks');
  });
});

const deltasOf = (inBlock: Parameters<typeof repeated>[0]) => {
  const all = repeated(inBlock);
  return deltasAdvice(all, staleReadsOf(all));
};

const add = (version: string, keys = ['total']) => ({
  reads: Object.fromEntries(keys.map((key) => [key, version])),
  writes: keys,
});

const json = (value: object, more = {}): ContentValue => ({
  form: 'json',
  text: JSON.stringify(value),
  size: 9,
  ...more,
});

describe('deltasAdvice', () => {
  it('counts the updates that failed because of one key alone', () => {
    const both = ['total', 'stock'];
    expect(
      deltasOf((at) => [add(at, both), { ...add(at), code: MVCC }, { ...add(at, both), code: MVCC }]),
    ).toMatchObject([{ key: 'total', namespace: 'basic', updates: 36, saved: 12, value: 'unknown' }]);
  });

  it('ignores transactions that only read the key', () => {
    expect(deltasOf((at) => [add(at), { ...add(at), writes: [], code: MVCC }])).toEqual([]);
  });

  it.each<[string, string, (n: number) => ContentValue]>([
    ['counter', 'plain numbers', (n) => ({ form: 'text', text: `${n}`, size: 1 })],
    [
      'counter',
      'objects in which a number and a time change',
      (n) => json({ id: 'a', sum: n, at: `2026-05-0${n}T00:00Z` }),
    ],
    ['other', 'objects in which a text changes', (n) => json({ owner: `user${n}`, sum: n })],
    ['unknown', 'objects with a masked field', (n) => json({ owner: '***', sum: n }, { masked: ['owner'] })],
    ['unknown', 'bytes', (n) => ({ form: 'bytes', text: `0${n}`, size: 1 })],
  ])('classifies a key as %s if its values are %s', (kind, _, valueOf) => {
    expect(kindOfValue([1, 2, 3].map(valueOf))).toBe(kind);
  });
});

describe('submittedQueries', () => {
  it('finds a function that never writes, with the time that a query would take', () => {
    const all = repeated(() => [{ function: 'Read', reads: { a: '0:0' }, waitMs: 2000 }, { writes: ['b'] }]);
    expect(submittedQueries(all)).toMatchObject([
      { function: 'Read', transactions: 12, latencyUs: 2_030_000, endorseUs: 10_000 },
    ]);
  });

  it.each([{ writes: ['a'] }, { truncated: true }])('ignores a function if one of its calls has %o', (other) => {
    expect(submittedQueries([...repeated(() => [{}]), ordered({ block: 20, index: 0, ...other })])).toEqual([]);
  });
});
