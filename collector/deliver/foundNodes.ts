import { compareText } from '#base/compareText.ts';
import type { FoundNode } from '#trace/checkpoints/inventory.ts';
import { identityId } from '#trace/record/identity.ts';
import { hostName } from '#trace/topology/address.ts';
import { isGeneric } from '#trace/topology/sharedNames.ts';
import { type DeliverFault, textOfFault } from './explain.ts';
import type { NodeWatch } from './nodeWatch.ts';
import type { ChannelPeer } from './peerQueries.ts';
import { DELIVER_TEXTS } from './texts.ts';

interface ChannelStatus {
  readonly address: string;
  readonly channel: string;
  readonly fault: DeliverFault | null;
}

/** Returns a peer with a unique name. Peers that were enrolled under one ID differ only in their addresses. */
function withOwnName(peer: ChannelPeer, all: readonly ChannelPeer[]): ChannelPeer {
  const { msp, name, address } = peer;
  const namesakes = all.filter((one) => one.msp === msp && one.name === name && ![address, ''].includes(one.address));
  const host = namesakes.some((one) => hostName(one.address) === hostName(address)) ? null : hostName(address);
  return isGeneric(name) && address !== '' && namesakes.length > 0 ? { ...peer, name: host ?? address } : peer;
}

/** The watched nodes, then the peers that only discovery names. */
export function foundNodes(watches: readonly NodeWatch[], statuses: readonly ChannelStatus[]): FoundNode[] {
  const members = watches.flatMap((watch) => [...watch.peers.values()].flat());
  const peers = members.map((peer) => withOwnName(peer, members));
  const nodes = new Map<string, FoundNode>();
  for (const watch of watches) {
    const { address, serverName, node, service, operations } = watch.target;
    const discovered = node === undefined || node.isAlias === true ? peers.find((peer) => watch.is(peer)) : undefined;
    const { name, msp } = discovered ?? node ?? { name: serverName ?? address, msp: null };
    const id = msp === null ? address : identityId(msp, name);
    const channels = watch.channels(watches);
    const failed = statuses.filter((status) => status.address === address && status.fault !== null);
    const fault = failed[0]?.fault ?? (channels.length > 0 && watch.fault?.code === 'no_access' ? null : watch.fault);
    const hasNoChannel = fault === null && watch.hasAsked && channels.length === 0;
    const blocks = fault === null ? hasNoChannel && DELIVER_TEXTS.noChannelYet({ address }) : textOfFault(fault);
    const read = channels.filter((channel) => !failed.some((status) => status.channel === channel));
    nodes.set(id, {
      id,
      name,
      msp,
      kind: service,
      ...(operations !== undefined && { operations }),
      channels: [...new Set([...(nodes.get(id)?.channels ?? []), ...read])],
      ...(hasNoChannel && { hasNoChannel }),
      lacks: { ...nodes.get(id)?.lacks, ...(blocks && { blocks }) },
    });
  }
  const others = peers.filter((peer) => !watches.some((watch) => watch.is(peer)));
  for (const { name, msp, address } of others.toSorted((a, b) => compareText(a.msp + a.name, b.msp + b.name))) {
    const id = identityId(msp, name);
    nodes.set(id, {
      id,
      name,
      msp,
      kind: 'peer',
      channels: [],
      lacks: { log: DELIVER_TEXTS.discovered({ address: address || name }) },
    });
  }
  return [...nodes.values()];
}
