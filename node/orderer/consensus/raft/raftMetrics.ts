import type { Registry } from 'prom-client';
import { labelledMetrics, seriesOf } from '#fabric/operations/labelledMetrics.ts';
import { blockFillHistogram } from '../../ordererMetrics.ts';

/** The series of one channel. */
export type ChannelMetrics = ReturnType<ReturnType<typeof raftMetrics>>;

/** Registers the metrics of Raft, with Fabric's names and labels. @returns a function that gives the series of a channel */
export function raftMetrics(registry: Registry) {
  const { gauge, counter, heldCounter, heldHistogram } = labelledMetrics(registry, ['channel'], 'consensus_etcdraft_');
  const metrics = {
    clusterSize: gauge('cluster_size', 'Number of nodes in this channel.'),
    isLeader: gauge('is_leader', 'The leadership status of the current node: 1 if it is the leader else 0.'),
    activeNodes: gauge('active_nodes', 'Number of active nodes in this channel.'),
    committedBlock: gauge('committed_block_number', 'The block number of the latest block committed.'),
    snapshotBlock: gauge('snapshot_block_number', 'The block number of the latest snapshot.'),
    leaderChanges: counter('leader_changes', 'The number of leader changes since process start.'),
    proposalFailures: counter('proposal_failures', 'The number of proposal failures.'),
    normalProposals: heldCounter(
      'normal_proposals_received',
      'The total number of proposals received for normal type transactions.',
    ),
    configProposals: counter(
      'config_proposals_received',
      'The total number of proposals received for config type transactions.',
    ),
    duplicates: labelledMetrics(registry, ['channel']).counter(
      'ftl_duplicate_transactions_total',
      'Extra copies in blocks of transactions that this orderer handed to a leader more than once.',
    ),
    persist: heldHistogram(
      'data_persist_duration',
      'The time taken for etcd/raft data to be persisted in storage (in seconds).',
    ),
    blockFill: blockFillHistogram(registry),
  };
  return (channel: string) => seriesOf(metrics, channel);
}
