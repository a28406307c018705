import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import { ALL_DOCUMENTS } from '#trace/record/richQuery.ts';
import { isoOf } from '../signals/time.ts';
import { indexAdvice, type QueryingTrace } from './indexAdvice.ts';

const queryOf = (n: number) => `{"selector":{"f${n}":"?"}}`;
const warning = (query: string, at = 0) =>
  stub<NodeEvent>({
    kind: 'query_without_index',
    to: isoOf(at),
    message: `The query [${query}] caused the following warning: [No matching index found]`,
  });
const traceOf = (txId: string, n = 0, startedAt: string | null = isoOf(0)) =>
  stub<QueryingTrace>({
    txId,
    startedAt,
    richQueries: ['q', 'p'].map((peer) => ({ peer, query: queryOf(n), index: ALL_DOCUMENTS })),
  });

test('lists the five newest queries of records and of warnings', () => {
  expect(
    indexAdvice(
      times(6, (n) => warning(queryOf(n), n)),
      times(6, (n) => traceOf('a', n)),
    ),
  ).toMatchObject([0, 1, 2, 3, 4, 5, 4, 3, 2, 1].map((n) => ({ fields: [`f${n}`] })));
});

test('counts a transaction once, however many peers ran its query', () => {
  expect(indexAdvice([], [traceOf('new'), traceOf('old')])).toMatchObject([
    { nodes: ['p', 'q'], recorded: { transactions: 2, example: { txId: 'new' } } },
  ]);
});

test('ignores other events, and traces without a time', () => {
  expect(indexAdvice([stub({ kind: 'panic' })], [traceOf('a', 0, null)])).toBe('no_log');
});

test('offers no file without fields', () => {
  expect(indexAdvice([warning('{"selector":{}}')])[0]).not.toHaveProperty('file');
});
