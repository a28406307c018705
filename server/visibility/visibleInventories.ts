import { isFabricNode } from '#trace/checkpoints/foundNodes.ts';
import type { FoundNode, Inventory } from '#trace/checkpoints/inventory.ts';
import { isOwn } from '#trace/search/view.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Visibility } from '#trace/visibility.ts';

const TEXTS = defineTexts('visibleInventories', {
  hidden: ['Only an account without limits can see the reason.', '不受限制的账户可以查看原因。'],
});

/** Keeps only the user's own peers and orderers, without texts, which could reveal any node, channel or chaincode. */
export function visibleInventories(inventories: readonly Inventory[], visibility: Visibility): Inventory[] {
  const limited = (node: FoundNode): FoundNode => ({
    ...node,
    channels: node.channels.filter((channel) => visibility.channels?.includes(channel) !== false),
    lacks: Object.fromEntries(Object.keys(node.lacks).map((aspect) => [aspect, TEXTS.hidden()])),
  });
  const isSeen = ({ msp, channels }: FoundNode): boolean =>
    visibility.organizations === null ? channels.length > 0 : isOwn(visibility, msp);
  return inventories.map(({ source, nodes }) => ({
    source,
    name: '',
    nodes: nodes.filter(isFabricNode).map(limited).filter(isSeen),
    problems: [],
  }));
}
