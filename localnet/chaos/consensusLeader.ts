import { isBft } from '../bftLayout.ts';
import { type ChannelLayout, channelNamed, type Layout, type OrdererLayout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import { channelMetric, metricIn, nodeMetrics } from '../nodeMetric.ts';
import { allOrderers } from '../orderers.ts';
import { HOST } from '../ports.ts';

const ASK_MS = 2000;

type MetricsType = 'BFT' | 'etcdraft';

/** An orderer's own view of who leads a channel. */
export interface LeaderClaim {
  readonly leads: boolean;
  /** The consenter ID of its leader. Raft has no such metric. */
  readonly leaderId: number | null;
}

export interface OrdererClaim extends LeaderClaim {
  readonly host: string;
  readonly channelId: string;
}

/** A channel that is not in the layout is treated as a Raft channel. */
const typeOf = (channel?: ChannelLayout): MetricsType => (channel !== undefined && isBft(channel) ? 'BFT' : 'etcdraft');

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
  const metric = `consensus_${typeOf(channel)}_${name}`;
  return channelMetric(`${HOST}:${operationsPort}`, metric, channel.name, ASK_MS);
}

export async function isLeader(orderer: OrdererLayout, channel: ChannelLayout): Promise<boolean> {
  return (await consensusMetric(orderer, 'is_leader', channel)) === 1;
}

export async function leaderClaim(
  { channels }: Pick<Layout, 'channels'>,
  { host, operationsPort }: OrdererLayout,
  channelId: string,
): Promise<OrdererClaim> {
  const channel = channels.find(({ name }) => name === channelId);
  const metrics = await nodeMetrics(`${HOST}:${operationsPort}`, ASK_MS);
  return { host, channelId, ...claimIn(metrics, typeOf(channel), channelId) };
}

/** @param metrics in the text format of Prometheus */
export function claimIn(metrics: string, type: MetricsType, channelId: string): LeaderClaim {
  return {
    leads: metricIn(metrics, `consensus_${type}_is_leader`, channelId) === 1,
    leaderId: metricIn(metrics, `consensus_${type}_leader_id`, channelId) || null,
  };
}

/**
 * A leader that is cut off does not learn that the others have replaced it. So a claim to lead counts only if no other leader has more
 * followers.
 * @param claims of all orderers of one channel
 * @returns null if no claim counts, or several do
 */
export function supportedLeader<Claim extends LeaderClaim>(claims: readonly Claim[]): Claim | null {
  const support = ({ leaderId }: Claim): number =>
    leaderId === null ? 0 : claims.filter((one) => one.leaderId === leaderId).length;
  const most = Math.max(...claims.map(support));
  const [leader = null, ...rivals] = claims.filter((one) => one.leads && support(one) === most);
  return rivals.length === 0 ? leader : null;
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
  const channel = channelNamed(layout, channelId);
  const claims = await Promise.all(allOrderers(layout).map(({ orderer }) => leaderClaim(layout, orderer, channelId)));
  const leader = supportedLeader(claims);
  if (leader !== null) {
    return leader.host;
  }
  const claimants = claims.filter(({ leads }) => leads).map(({ host }) => host);
  if (claimants.length > 1) {
    throw new NetworkError(
      'not_found',
      `${claimants.join(' and ')} both lead channel ${channelId} at the moment. Try again`,
    );
  }
  if (channel.consensus === 'kafka' && !isBft(channel)) {
    throw new NetworkError(
      'not_found',
      `no orderer leads channel ${channelId}. A channel on Kafka has no leader, so name an orderer instead`,
    );
  }
  throw new NetworkError(
    'not_found',
    `no orderer leads channel ${channelId} at the moment. Try again when ${isBft(channel) ? 'a quorum of the orderers has changed the view' : 'a majority of the orderers has elected one'}`,
  );
}
