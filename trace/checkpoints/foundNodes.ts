import type { FoundNode, Inventory } from './inventory.ts';

export const ASPECTS = ['log', 'blocks', 'metrics'] as const;

const OFFERS: Readonly<Record<(typeof ASPECTS)[number], (node: FoundNode) => boolean>> = {
  log: ({ container }) => container !== undefined,
  blocks: ({ channels }) => channels.length > 0,
  metrics: ({ operations }) => operations !== undefined,
};

export const isFabricNode = <T extends { readonly kind: string }>(
  node: T,
): node is T & { readonly kind: 'peer' | 'orderer' } => node.kind === 'peer' || node.kind === 'orderer';

/** Merges the inventories into one entry per node. Data that one source reads does not count as missing because another cannot. */
export function mergeFoundNodes(inventories: readonly Inventory[]): FoundNode[] {
  const all = inventories.flatMap(({ nodes }) => nodes);
  return Array.from(
    Map.groupBy(all, (node) => (isFabricNode(node) ? node.id : `${node.id} ${node.name}`)).values(),
    merge,
  );
}

function merge(same: readonly FoundNode[]): FoundNode {
  const lacks = ASPECTS.flatMap((aspect) => {
    const offering = same.filter(OFFERS[aspect]);
    const isRead = offering.some((node) => node.lacks[aspect] === undefined);
    const [lack] = [...offering, ...same].flatMap((node) => node.lacks[aspect] ?? []);
    return isRead || lack === undefined ? [] : [[aspect, lack] as const];
  });
  return {
    ...(Object.assign({}, ...same) as FoundNode),
    channels: [...new Set(same.flatMap(({ channels }) => channels))].toSorted(),
    lacks: Object.fromEntries(lacks),
  };
}
