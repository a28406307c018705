import { ASPECTS, isFabricNode, mergeFoundNodes } from '#trace/checkpoints/foundNodes.ts';
import type { FoundNode, Inventory } from '#trace/checkpoints/inventory.ts';
import { english } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { countedNodes, listOf, sourceTitle } from './inventoryText.ts';

/** Describes in sentences what the sources have found. Later calls describe only the changes. */
export class InventoryNews {
  /** An inventory is kept here while it is missing from the store, for example while the collector moves to another thread. */
  readonly #last = new Map<string, Inventory>();
  readonly #told = new Set<string>();

  of(inventories: readonly Inventory[]): string[] {
    const nodes = mergeFoundNodes(inventories);
    const channels = nodes.flatMap((node) => node.channels).filter((channel) => this.#isNew(`channel ${channel}`));
    return [
      ...inventories.flatMap((inventory) => this.#changes(inventory, nodes)),
      ...(channels.length > 0 ? [`Reading the blocks of ${listOf(channels)}.`] : []),
      ...this.#lacks(
        nodes.filter((node) => !isStopped(node)),
        inventories,
      ),
    ];
  }

  /** @param known the nodes of all sources */
  #changes(inventory: Inventory, known: readonly FoundNode[]): string[] {
    const title = sourceTitle(inventory);
    const { nodes, problems } = inventory;
    const last = this.#last.get(title) ?? { nodes: [], problems: [] };
    this.#last.set(title, inventory);
    const before = (node: FoundNode) => last.nodes.find(({ name }) => name === node.name);
    // A node with a container counts as present, because discovery also drops a peer whose container has only stopped.
    const present = [...nodes, ...known.filter(({ container }) => container !== undefined)];
    // A missing peer of a profile may only have been renamed, because it takes its certificate's name once discovery reports it.
    const mayBeRenamed = inventory.source === 'profile' && nodes.some((node) => before(node) === undefined);
    const changes = {
      found: nodes.filter((node) => before(node) === undefined),
      'not running': nodes.filter((node) => isStopped(node) && !isStopped(before(node))),
      'running again': nodes.filter((node) => !isStopped(node) && isStopped(before(node))),
      gone: last.nodes.filter((node) => !mayBeRenamed && !present.some(({ name }) => name === node.name)),
    };
    const earlier = new Set(last.problems.map(english));
    const hasRecovered = earlier.size > 0 && problems.length === 0 && changes.found.length === 0;
    return [
      ...Object.entries(changes).flatMap(([change, which]) =>
        which.length === 0 ? [] : [sentence(title, change, which)],
      ),
      ...problems.map(english).filter((problem) => !earlier.has(problem)),
      ...(hasRecovered ? [`${title}: the problem is resolved.`] : []),
    ];
  }

  /** Returns one line for all nodes that lack data and have the same remedy, unless it repeats a problem reported for their source. */
  #lacks(nodes: readonly FoundNode[], inventories: readonly Inventory[]): string[] {
    const problems = inventories.flatMap((one) => one.problems.map(english));
    return ASPECTS.flatMap((aspect) => {
      const lacks = nodes
        .filter(isFabricNode)
        // Skip nodes outside containers, because files or a list of targets may cover them. The Sources page takes that into account.
        .filter(({ container }) => aspect === 'blocks' || container !== undefined)
        .flatMap(({ name, hasNoChannel, lacks: { [aspect]: lack } }) =>
          lack === undefined
            ? []
            : [{ name, hasNoChannel, step: english(lack), opening: openingOf(lack, inventories) }],
        )
        .filter(({ step }) => !problems.some((problem) => step.includes(problem)))
        .filter(({ name, step }) => this.#isNew(`${aspect} ${name} ${step}`));
      return Array.from(Map.groupBy(lacks, ({ opening, step }) => opening + step).values(), (same) => {
        const { hasNoChannel, opening, step } = same[0]!;
        return aspect === 'blocks' && hasNoChannel
          ? step
          : `${opening} the ${aspect} of ${listOf(same.map(({ name }) => name))}. ${step}`;
      });
    });
  }

  #isNew(fact: string): boolean {
    const isNew = !this.#told.has(fact);
    this.#told.add(fact);
    return isNew;
  }
}

/** A source that pulls blocks says "cannot read", not "FTL lacks", because files or a platform may still supply the blocks. */
function openingOf(lack: Text, inventories: readonly Inventory[]): string {
  const origin = inventories.find(({ nodes }) => nodes.some(({ lacks }) => lacks.blocks === lack));
  return origin?.source === 'profile' || origin?.source === 'deliver'
    ? `${sourceTitle(origin)}: cannot read`
    : 'FTL lacks';
}

const isStopped = (node: FoundNode | undefined): boolean => node?.container?.isRunning === false;

const sentence = (title: string, change: string, nodes: readonly FoundNode[]): string =>
  change === 'found'
    ? `${title}: found ${countedNodes(nodes)}.`
    : `${listOf(nodes.map(({ name }) => name))} ${nodes.length === 1 ? 'is' : 'are'} ${change}.`;
