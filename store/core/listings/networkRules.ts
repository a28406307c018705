import type { WholeReader } from '#trace/reader.ts';
import { certificatesOf } from '#trace/topology/certificates.ts';
import { endedTerms, lastingConsensusTerms } from '#trace/topology/endedTerms.ts';
import { compareTerms } from '../compareTerms.ts';
import type { Rows, Rules } from '../rows.ts';
import { load } from '../task.ts';
import { heightsByPeer, nodeSummaries } from './nodeSummaries.ts';

// The rules that answer questions about the network, for both stores: its nodes, leaders, channels and certificates.

type Questions =
  | 'network'
  | 'nodes'
  | 'leaders'
  | 'channels'
  | 'channelSummaries'
  | 'channelHistory'
  | 'certificates'
  | 'encodedFacts';

export const NETWORK_RULES: Rules<Pick<WholeReader, Questions>> = {
  *network(rows) {
    return yield* load(rows.network());
  },

  *nodes(rows) {
    const { network, streams, heights } = yield* topologyOf(rows);
    return nodeSummaries(network, streams, heightsByPeer(network, heights));
  },

  *leaders(rows, channel, isOrderingNow) {
    const termsOf = isOrderingNow === true ? lastingConsensusTerms : endedTerms;
    const { network, streams, channels } = yield* topologyOf(rows);
    return (channel === undefined ? channels : [channel]).flatMap((name) => termsOf(network, name, streams));
  },

  *channels(rows) {
    return (yield* channelSummaries(rows)).map(({ channel, height, peers }) => ({ channel, height, peers }));
  },

  *channelSummaries(rows) {
    return yield* channelSummaries(rows);
  },

  *channelHistory(rows, channel) {
    const network = yield* load(rows.network());
    const configs = network.configs(channel);
    const definitions = network.definitions(channel);
    const approvals = network.approvals(channel);
    if (configs.length + definitions.length + approvals.length === 0) {
      return null;
    }
    return { configs, definitions, ...(approvals.length > 0 && { approvals }) };
  },

  *encodedFacts(rows, channel) {
    const own = (yield* load(rows.network())).facts.filter(({ record }) => record.ftl.channel === channel);
    return [...own, ...(yield* load(rows.certificates()))].filter(({ record }) => record.ftl.encoded !== undefined);
  },

  *certificates(rows) {
    const records = yield* load(rows.certificates());
    const lastUsed = records.length === 0 ? new Map<string, string>() : yield* load(rows.lastUsed());
    return certificatesOf(records, lastUsed, yield* load(rows.network()));
  },
};

function* topologyOf(rows: Rows) {
  const network = yield* load(rows.network());
  const { channels, streams, heights } = yield* load(rows.watermarks());
  return {
    network,
    channels: channels.toSorted(compareTerms),
    streams: streams.toSorted((a, b) => compareTerms(a.name, b.name)),
    heights,
  };
}

function* channelSummaries(rows: Rows) {
  const { network, heights, channels } = yield* topologyOf(rows);
  const byPeer = [...heightsByPeer(network, heights)];
  return (yield* load(rows.channelTotals(channels))).map(({ channel, highestBlock, traces }) => ({
    channel,
    height: (highestBlock ?? -1) + 1,
    peers: byPeer.flatMap(([peer, ofPeer]) => (ofPeer.has(channel) ? [peer] : [])).toSorted(),
    traces,
  }));
}
