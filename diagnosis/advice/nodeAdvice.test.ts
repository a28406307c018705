import { describe, expect, it } from 'vitest';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { Edge } from '#trace/trace.ts';
import { indexAdvice } from './indexAdvice.ts';
import { slowEndorsers } from './slowEndorser.ts';

const traces = (msOf: (n: number) => Readonly<Record<string, number | null>>) =>
  Array.from({ length: 20 }, (_, n) => ({
    channel: 'trade',
    txId: `tx${n}`,
    edges: Object.entries(msOf(n)).map(
      ([to, ms]) => ({ point: 'endorse', to, status: 200, durationUs: ms && ms * 1000 }) as Edge,
    ),
  }));

describe('slowEndorsers', () => {
  it('names the peer that is always the slowest, and the time until the next slowest', () => {
    expect(slowEndorsers(traces(() => ({ a: 5, b: 90, c: 10 })))).toMatchObject([
      { node: 'b', compared: 20, slowest: 20, medianUs: 90_000, othersUs: 10_000, savedUs: 80_000 },
    ]);
  });

  it.each<[string, Parameters<typeof traces>[0]]>([
    ['is slower by only a few milliseconds', () => ({ a: 2, b: 9 })],
    ['is slower only most of the time', (n) => ({ a: 10, b: n % 3 === 0 ? 5 : 90 })],
    ['is asked for a slower function', (n) => (n % 2 === 0 ? { a: 5, c: 5 } : { b: 90, d: 90 })],
  ])('does not name a peer that %s', (_, msOf) => {
    expect(slowEndorsers(traces(msOf))).toEqual([]);
  });

  it('says that it needs logs when only one endorser has a time', () => {
    expect(slowEndorsers(traces(() => ({ a: 5, b: null })))).toBe('no_times');
  });
});

const warning = (query: string, node = 'peer0') =>
  ({
    node,
    kind: 'query_without_index',
    to: '2026-05-01T00:00:00Z',
    message: `The query [${query}] caused the following warning: [No matching index found, create an index to optimize query time.]`,
  }) as NodeEvent;

describe('indexAdvice', () => {
  it.each([
    ['{"selector":{"size":{"$gt":5},"owner":{"name":"Zoe"}},"sort":[{"at":"desc"}]}', ['owner.name', 'at', 'size']],
    ['{"selector":{"$and":[{"type":{"$eq":"car"}},{"color":{"$regex":"^r"}}]}}', ['type']],
    ['{"selector":{"$or":[{"a":1},{"b":2}]}}', []],
    ['{"selector":{"owner":"cut in the mid', []],
  ])('proposes for the query %s an index on %j', (query, fields) => {
    expect(indexAdvice([warning(query)])).toMatchObject([{ fields }]);
  });

  it('gives the indexes of two Chinese fields different files', () => {
    expect(indexAdvice(['色', '主'].map((field) => warning(`{"selector":{"${field}":1}}`)))).toMatchObject([
      { file: { path: 'META-INF/statedb/couchdb/indexes/indexU8272.json' } },
      { file: { path: 'META-INF/statedb/couchdb/indexes/indexU4e3b.json' } },
    ]);
  });

  it('groups queries that differ only in their values, and shows none of the values', () => {
    const events = ['Zoe', 'Max'].map((owner, n) => warning(`{"selector":{"owner":{"$in":["${owner}"]}}}`, `peer${n}`));
    expect(indexAdvice(events)).toMatchObject([
      { query: '{"selector":{"owner":{"$in":"?"}}}', nodes: ['peer0', 'peer1'] },
    ]);
  });
});
