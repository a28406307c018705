import type { Registry } from 'prom-client';
import { labelledMetrics, seriesOf } from '#fabric/operations/labelledMetrics.ts';
import { smartBftMetrics } from './smartBftMetrics.ts';

/** The series of one channel. */
export type BftMetrics = ReturnType<ReturnType<typeof bftMetrics>>;

/** Registers the metrics of BFT, with Fabric's names and labels. @returns a function that gives the series of a channel */
export function bftMetrics(registry: Registry) {
  const { gauge } = labelledMetrics(registry, ['channel'], 'consensus_BFT_');
  const metrics = {
    clusterSize: gauge('cluster_size', 'Number of nodes in this channel.'),
    committedBlock: gauge('committed_block_number', 'The number of the latest committed block.'),
    isLeader: gauge('is_leader', 'The leadership status of the current node: 1 if it is the leader else 0.'),
    leaderId: gauge('leader_id', 'The id of the current leader.'),
  };
  const protocolOf = smartBftMetrics(registry);
  return (channel: string) => ({ ...seriesOf(metrics, channel), protocol: protocolOf(channel) });
}
