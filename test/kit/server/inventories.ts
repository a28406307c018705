import { hostname } from 'node:os';
import type { FoundNode, Inventory } from '#trace/checkpoints/inventory.ts';
import { INVENTORY_PREFIX, type SavedInventory } from '#trace/checkpoints/savedInventories.ts';

export const STOPPED = { name: 'stopped', image: 'hyperledger/fabric-peer:3.1', isRunning: false };

/** `peer0` of an organisation, in a running container. */
export function foundPeer(org: number, more: Partial<FoundNode> = {}): FoundNode {
  const [name, msp] = [`peer0.org${org}.example.com`, `Org${org}MSP`];
  const container = { ...STOPPED, name, isRunning: true };
  return { id: `${msp}/${name}`, name, msp, kind: 'peer', container, channels: [], lacks: {}, ...more };
}

export const inventoryOf = (nodes: readonly FoundNode[], more: Partial<Inventory> = {}): Inventory => ({
  source: 'docker',
  name: 'engine',
  nodes,
  problems: [],
  ...more,
});

/** Returns an inventory as a collector saves it. It does not expire during a test. */
export function inventoryCheckpoints(inventory: Inventory, host = hostname(), pid = 1): Map<string, string> {
  const saved: SavedInventory = { ...inventory, savedAt: Number.MAX_SAFE_INTEGER, collector: { host, pid } };
  return new Map([[`${INVENTORY_PREFIX}test`, JSON.stringify(saved)]]);
}
