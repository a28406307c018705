import { expect, it } from 'vitest';
import { ENTRY_SOURCES } from '#trace/entrySources.ts';
import { merged, ranked } from './ranking.ts';
import type { Report, Source } from './schemas.ts';

const report = (source: Source, ids: readonly string[], transactionCount: number | null = ids.length) =>
  ({
    source,
    message: `${source} ${ids.join('')}`,
    at: '2026-11-21T00:00:00Z',
    transactions: ids.map((txId) => ({ channel: 'trade', txId })),
    transactionCount,
  }) as Report;
const many = (source: Source, count: number) =>
  Array.from({ length: count }, (_, n) => report(source, [`${source}${n}`]));
const listOf = (reports: readonly Report[]) =>
  ranked(merged(reports)).map((entry) => entry.reports.map(({ message }) => message));

it.each(ENTRY_SOURCES)('has every source among the first ten entries while %s has 500', (flooding) => {
  const entries = ranked(merged(ENTRY_SOURCES.flatMap((source) => many(source, source === flooding ? 500 : 3))));
  const counts = Map.groupBy(entries.slice(0, 10), ({ reports }) => reports[0]!.source);
  expect([...counts.keys()]).toEqual(ENTRY_SOURCES);
  expect(counts.get(flooding)!.length).toBeLessThanOrEqual(2);
});

it('merges a report into one that has all its transactions, and ranks that entry higher', () => {
  const reports = [
    report('habits', ['x']),
    report('habits', ['a', 'b']),
    report('transitions', ['b']),
    report('behaviour', ['b', 'c']),
  ];
  expect(listOf(reports)).toEqual([['habits ab', 'transitions b'], ['behaviour bc'], ['habits x']]);
});

it('merges no report without transactions, or with more than it lists', () => {
  const reports = [
    report('changes', []),
    report('habits', ['a']),
    report('participants', []),
    report('behaviour', ['a'], null),
  ];
  expect(listOf(reports)).toHaveLength(4);
});
