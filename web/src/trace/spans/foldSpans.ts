import type { SpanNode } from '../../../../trace/spans/spanTree.ts';

/**
 * Selects at most `most` spans for a first look, in their order: those that name the transaction, then those that failed, each with their
 * ancestors, then those near the top of the tree.
 */
export function foldSpans(nodes: readonly SpanNode[], txId: string, most: number): readonly SpanNode[] {
  if (nodes.length <= most) {
    return nodes;
  }
  const ranks = new Map<SpanNode, number>();
  for (const node of nodes) {
    const rank = node.span.txId === txId ? 0 : node.span.status === 'error' ? 1 : 2;
    for (let one: SpanNode | null = node; one !== null && (ranks.get(one) ?? 3) > rank; one = one.parent) {
      ranks.set(one, rank);
    }
  }
  const rankOf = (node: SpanNode) => ranks.get(node) ?? 0;
  // An ancestor never ranks after its descendants, so every chosen span has its ancestors too.
  const chosen = new Set(nodes.toSorted((a, b) => rankOf(a) - rankOf(b) || a.depth - b.depth).slice(0, most));
  return nodes.filter((node) => chosen.has(node));
}
