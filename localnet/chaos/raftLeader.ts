import type { Layout, OrdererLayout } from '../layout.ts';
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

/**
 * Finds the orderer that leads a channel.
 * @returns the orderer's host name
 * @throws NetworkError `not_found`
 */
export async function raftLeader(
  layout: Pick<Layout, 'channels' | 'organizations'>,
  channelId: string,
): Promise<string> {
  const channel = layout.channels.find(({ name }) => name === channelId);
  if (channel === undefined) {
    throw new NetworkError('not_found', `this network has no channel ${channelId}`);
  }
  const answers = await Promise.all(
    allOrderers(layout).map(async ({ orderer }) => ((await isRaftLeader(orderer, channelId)) ? [orderer.host] : [])),
  );
  const leaders = answers.flat();
  const [leader] = leaders;
  if (leader === undefined && channel.consensus === 'kafka') {
    throw new NetworkError(
      'not_found',
      `no orderer leads channel ${channelId}. A channel on Kafka has no leader, so name an orderer instead`,
    );
  }
  if (leader === undefined) {
    throw new NetworkError(
      'not_found',
      `no orderer leads channel ${channelId} at the moment. Try again when a majority of the orderers has elected one`,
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
