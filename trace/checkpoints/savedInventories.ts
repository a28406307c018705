import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { verbatim } from '../texts/phrases.ts';
import { render } from '../texts/render.ts';
import { Text } from '../texts/text.ts';
import { STOPPED_AFTER_MS } from './heartbeats.ts';
import type { FoundNode, Inventory } from './inventory.ts';

export const INVENTORY_PREFIX = 'inventory:';
/** A collector saves an unchanged inventory again this often, so that the inventory of a killed collector expires. */
export const INVENTORY_RENEWAL_MS = 5000;
/** An engine or a kubelet that takes longer to respond may also delay probes. */
export const SLOW_PING_MS = 3000;
/** An inventory shows a broken route to a node within this time. */
export const CUT_NOTICE_MS = SLOW_PING_MS + 2000;

/** The value of a checkpoint. It is empty once its collector has stopped. */
export interface SavedInventory extends Inventory {
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  readonly collector: { readonly host: string; readonly pid: number };
}

const Saved = z.looseObject({
  savedAt: z.number(),
  collector: z.object({ host: z.string(), pid: z.number() }),
  source: z.string(),
  name: z.string(),
  nodes: z.array(
    z.looseObject({
      id: z.string(),
      name: z.string(),
      channels: z.array(z.string()),
      lacks: z.record(z.string(), Text),
    }),
  ),
  problems: z.array(Text),
});

const inWords = (text: Text): Text => verbatim(render(text));
const nodeInWords = (node: FoundNode): FoundNode => ({
  ...node,
  lacks: Object.fromEntries(Object.entries(node.lacks).map(([what, text]) => [what, inWords(text)])),
});

/** Other threads and processes do not load a source, so they lack the templates of its texts. */
export const withRenderedTexts = (inventory: Inventory): Inventory => ({
  ...inventory,
  nodes: inventory.nodes.map(nodeInWords),
  problems: inventory.problems.map(inWords),
});

/** The inventories of the running collectors. */
export const readInventories = (checkpoints: ReadonlyMap<string, string>, now: number): SavedInventory[] =>
  [...checkpoints.values()]
    .map((text) => tryParseJson(text))
    .filter((value): value is SavedInventory => Saved.safeParse(value).success)
    .filter(({ savedAt }) => now - savedAt < STOPPED_AFTER_MS);
