import type { Span } from './span.ts';

/** A span with its place in the tree of calls. */
export interface SpanNode {
  readonly span: Span;
  /** Null if the span has no parent, or if its parent was not received. */
  readonly parent: SpanNode | null;
  /** Number of known ancestors. */
  readonly depth: number;
}

/**
 * Returns the spans in the order of a tree, with each span followed by its descendants. Otherwise, their order stays. Spans whose parent
 * was not received are at the top, and so is the first of several that are each other's ancestors.
 */
export function spanTree(spans: readonly Span[]): SpanNode[] {
  const byId = new Map<string, Span>();
  for (const span of spans) {
    const id = `${span.traceId} ${span.spanId}`;
    // Keep the first span with each ID, because faulty applications use an ID several times.
    byId.set(id, byId.get(id) ?? span);
  }
  const children = Map.groupBy(spans, ({ traceId, parentId }) => byId.get(`${traceId} ${parentId}`) ?? null);
  const nodes: SpanNode[] = [];
  const placed = new Set<Span>();
  for (const top of [...(children.get(null) ?? []), ...spans]) {
    const next: SpanNode[] = [{ span: top, parent: null, depth: 0 }];
    for (let node = next.pop(); node !== undefined; node = next.pop()) {
      if (placed.has(node.span)) {
        continue;
      }
      placed.add(node.span);
      nodes.push(node);
      const parent = node;
      const below = (children.get(node.span) ?? []).map((span) => ({ span, parent, depth: parent.depth + 1 }));
      next.push(...below.toReversed());
    }
  }
  return nodes;
}
