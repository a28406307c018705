import { isAtLeast } from '#trace/releases/release.ts';
import type { NodeSetup } from '../nodes/nodeSetup.ts';
import type { Server } from '../tls/server.ts';
import type { Channel, ChannelUse } from './channel.ts';

/** What tells whether a block is in use. */
export interface BlockUsers {
  readonly servers: readonly Server[];
  /** The paths that the user gave. */
  readonly roots: readonly string[];
  /** All files that were found. */
  readonly files: readonly string[];
}

function startsFrom(node: NodeSetup | null, file: string): boolean {
  if (node?.kind !== 'orderer' || isAtLeast(node.source.release, '3')) {
    return false;
  }
  const { method, file: written } = node.bootstrap;
  const location = method === 'file' && written !== null ? node.source.locate(written) : 'absent';
  return typeof location === 'object' && location.path === file;
}

/**
 * A system channel's block serves only as an orderer's bootstrap file. No setting names the block of another channel, because
 * commands join the nodes to it. It is probably in use if it is made for the given nodes, or if the user gave it by name.
 * @param channel null if the block cannot be read
 */
export function blockUse(file: string, channel: Channel | null, { servers, roots }: BlockUsers): ChannelUse {
  const nodes = servers.flatMap(({ node }) => node ?? []);
  if (nodes.some((node) => startsFrom(node, file))) {
    return 'loaded';
  }
  const isMember = (node: NodeSetup) =>
    channel === null || channel.organizations.some(({ mspId }) => mspId === node.text(node.keys.mspId));
  return roots.includes(file) || (!channel?.config.system_channel && nodes.some(isMember)) ? 'likely' : 'unproven';
}

/** Whether a flaw is proven to do harm. A block or profile may simply be unused if another one can serve instead. */
export const isNeeded = (use: ChannelUse, hasAlternative: boolean): boolean =>
  use === 'loaded' || (use === 'likely' && !hasAlternative);
