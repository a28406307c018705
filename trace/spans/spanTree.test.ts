import { expect, it } from 'vitest';
import { exampleSpan, traceId } from '#store/conformance/exampleSpans.ts';
import type { Span } from './span.ts';
import { spanOf } from './spansOf.ts';
import { spanTree } from './spanTree.ts';

const span = (id: number, parent?: number, trace = traceId('a')): Span =>
  spanOf(exampleSpan({ trace, id, ...(parent !== undefined && { parent }) }))!;
const drawn = (spans: readonly Span[]) =>
  spanTree(spans).map(({ span: { name }, depth }) => `${'  '.repeat(depth)}${name.replace('span ', '')}`);

it('puts each span below its parent', () => {
  expect(drawn([span(4, 2), span(1), span(2, 1), span(3, 1), span(5, 4)])).toEqual([
    '1',
    '  2',
    '    4',
    '      5',
    '  3',
  ]);
});

it('keeps all spans despite cyclic, missing or duplicate parents', () => {
  // 2 and 3 are each other's parents, 4 is its own parent, 5 has its parent in another trace, and 6 was sent twice with different contents.
  const faulty = [
    span(2, 3),
    span(3, 2),
    span(4, 4),
    span(5, 7),
    span(7, undefined, traceId('b')),
    span(6, 2),
    span(6),
  ];
  expect(drawn(faulty)).toEqual(['5', '7', '6', '2', '  3', '  6', '4']);
});
