import { isBft } from '../bftLayout.ts';
import type { ChannelLayout, Layout, OrdererLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { channelMetric } from '../nodeMetric.ts';
import { allOrderers } from '../orderers.ts';
import { HOST } from '../ports.ts';

const ASK_MS = 2000;

/** Returns an orderer's `consensus_etcdraft_NAME` for a channel; null if it does not respond. */
export function raftMetric({ operationsPort }: OrdererLayout, name: string, channelId: string): Promise<number | null> {
  return channelMetric(`${HOST}:${operationsPort}`, `consensus_etcdraft_${name}`, channelId, ASK_MS);
}

export async function isRaftLeader(orderer: OrdererLayout, channelId: string): Promise<boolean> {
  return (await raftMetric(orderer, 'is_leader', channelId)) === 1;
}

/** Returns a metric that Raft and BFT both have; null if the orderer does not respond. */
export function consensusMetric(
  { operationsPort }: OrdererLayout,
  name: 'is_leader' | 'cluster_size',
  channel: ChannelLayout,
): Promise<number | null> {
  const metric = `consensus_${isBft(channel) ? 'BFT' : 'etcdraft'}_${name}`;
  return channelMetric(`${HOST}:${operationsPort}`, metric, channel.name, ASK_MS);
}

export async function isLeader(orderer: OrdererLayout, channel: ChannelLayout): Promise<boolean> {
  return (await consensusMetric(orderer, 'is_leader', channel)) === 1;
}

/**
 * Finds the orderer that leads a channel.
 * @returns the orderer's host name
 * @throws NetworkError `not_found`
 */
export async function consensusLeader(
  layout: Pick<Layout, 'channels' | 'organizations'>,
  channelId: string,
): Promise<string> {
  const channel = layout.channels.find(({ name }) => name === channelId);
  if (channel === undefined) {
    throw new NetworkError('not_found', `this network has no channel ${channelId}`);
  }
  const answers = await Promise.all(
    allOrderers(layout).map(async ({ orderer }) => ((await isLeader(orderer, channel)) ? [orderer.host] : [])),
  );
  const leaders = answers.flat();
  const [leader] = leaders;
  if (leader === undefined && channel.consensus === 'kafka' && !isBft(channel)) {
    throw new NetworkError(
      'not_found',
      `no orderer leads channel ${channelId}. A channel on Kafka has no leader, so name an orderer instead`,
    );
  }
  if (leader === undefined) {
    throw new NetworkError(
      'not_found',
      `no orderer leads channel ${channelId} at the moment. Try again when ${isBft(channel) ? 'a quorum of the orderers has changed the view' : 'a majority of the orderers has elected one'}`,
    );
  }
  if (leaders.length > 1) {
    throw new NetworkError(
      'not_found',
      `${leaders.join(' and ')} both lead channel ${channelId} at the moment. Try again`,
    );
  }
  return leader;
}
