import { writerOf } from '#trace/topology/eventRecords.ts';
import { type LoadedCertificate, loadedCertificateIn } from '#trace/topology/loadedCertificates.ts';
import type { Network } from '#trace/topology/network.ts';
import { memoised } from '#base/memoised.ts';
import { formatTime } from '#base/timestamps.ts';
import type { NodeSummary, StreamSeen } from '#trace/topology/summaries.ts';

/** A peer height: the highest block that a peer has committed in a channel. */
export interface HeightSeen {
  readonly channel: string;
  /** The peer's name, as in its records (`service.node.name`). */
  readonly node: string;
  readonly block: number;
}

/**
 * Lists all nodes, sorted by ID: the nodes that facts about the network describe, and the nodes that are known only from their stream of
 * records.
 * @param streams sorted by name
 * @param heights as returned by `heightsByPeer`
 */
export function nodeSummaries(
  network: Network,
  streams: readonly StreamSeen[],
  heights: ReadonlyMap<string, ReadonlyMap<string, number>>,
): NodeSummary[] {
  const nodes = new Map<string, NodeSummary>();
  for (const node of network.nodes) {
    const { names: _names, addresses: _addresses, addressTimes: addresses, pkiId, starts, ...identity } = node;
    nodes.set(identity.id, { ...identity, pkiId, starts, addresses, ...UNSEEN });
  }
  const seenBy = new Map<string, { readonly first: number; readonly last: number }>();
  for (const { name, type, first, last } of streams) {
    const identity = network.resolve({ name, kind: kindOf(type) });
    if (!nodes.has(identity.id)) {
      nodes.set(identity.id, { ...identity, pkiId: null, starts: [], addresses: [], ...UNSEEN });
    }
    const seen = seenBy.get(identity.id);
    seenBy.set(identity.id, {
      first: Math.min(seen?.first ?? Infinity, first),
      last: Math.max(seen?.last ?? 0, last),
    });
  }
  const breaks = breaksByNode(network);
  const zones = ambiguousZones(network);
  const certificates = loadedByNode(network);
  const events = Map.groupBy(network.events, ({ node }) => node);
  return [...nodes.values()]
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map((node) => {
      const seen = seenBy.get(node.id);
      const inChannels = [...(heights.get(node.id) ?? [])]
        .map(([channel, block]) => ({ channel, height: block + 1 }))
        .toSorted((a, b) => (a.channel < b.channel ? -1 : 1));
      return Object.assign(node, {
        firstSeenAt: seen === undefined ? null : formatTime(seen.first),
        lastSeenAt: seen === undefined ? null : formatTime(seen.last),
        ...(zones.has(node.id) && { ambiguousZone: zones.get(node.id)! }),
        ...(certificates.has(node.id) && { loadedCertificates: certificates.get(node.id)! }),
        observed: seen !== undefined,
        channels: inChannels,
        streamBreaks: breaks.get(node.id) ?? [],
        events: (events.get(node.id) ?? []).slice(-MAX_EVENTS),
      });
    });
}

/** The ambiguous time zones by node ID. A node's latest fact decides, so that a corrected setting ends the doubt. */
function ambiguousZones(network: Network): Map<string, string> {
  const zones = new Map<string, string>();
  if (network.facts.some(({ record }) => record.ftl.zone !== undefined)) {
    const ofLogs = network.facts.map(({ record }) => record).filter(({ ftl }) => ftl.source === 'log');
    for (const [name, records] of Map.groupBy(ofLogs, writerOf)) {
      const latest = records.reduce((a, b) => (a['@timestamp'] > b['@timestamp'] ? a : b));
      if (name !== null && latest.ftl.zone !== undefined) {
        zones.set(network.resolve({ name, kind: kindOf(latest['service.type']) }).id, latest.ftl.zone);
      }
    }
  }
  return zones;
}

/** Each certificate is listed once, with its latest start. */
const loadedByNode = memoised((network: Network): ReadonlyMap<string, LoadedCertificate[]> => {
  const byNode = new Map<string, LoadedCertificate[]>();
  for (const { record } of network.factsAt('node.identity')) {
    const loaded = loadedCertificateIn(record);
    if (loaded !== null) {
      const { id } = network.resolve({ name: record['service.node.name'], ...record.ftl.sender });
      const others = (byNode.get(id) ?? []).filter(
        (one) => one.role !== loaded.role || one.notAfter !== loaded.notAfter,
      );
      byNode.set(id, [...others, loaded].slice(-MAX_CERTIFICATES));
    }
  }
  return byNode;
});

const kindOf = (serviceType: string | null | undefined) => (serviceType === 'fabric-orderer' ? 'orderer' : 'peer');

/** Highest block that each peer committed, by peer ID and channel. */
export function heightsByPeer(network: Network, heights: readonly HeightSeen[]): Map<string, Map<string, number>> {
  const byPeer = new Map<string, Map<string, number>>();
  for (const { channel, node, block } of heights) {
    const peer = network.resolve({ kind: 'peer', name: node }).id;
    const channels = byPeer.get(peer) ?? new Map<string, number>();
    channels.set(channel, Math.max(channels.get(channel) ?? 0, block));
    byPeer.set(peer, channels);
  }
  return byPeer;
}

const UNSEEN = {
  firstSeenAt: null,
  lastSeenAt: null,
  observed: false,
  channels: [],
  streamBreaks: [],
  events: [],
} as const;
/** Maximum number of entries per node. The latest entries are kept. */
const MAX_BREAKS = 100;
const MAX_EVENTS = 100;
const MAX_CERTIFICATES = 20;

function breaksByNode(network: Network): ReadonlyMap<string, NodeSummary['streamBreaks']> {
  const breaks = Map.groupBy(network.streamBreaks, ({ node }) => node);
  return new Map(
    [...breaks].map(([id, all]) => [id, all.slice(-MAX_BREAKS).map(({ node: _node, ...one }) => one)] as const),
  );
}
