import type { Registry } from 'prom-client';
import { metricFactory } from '#base/metricFactory.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

export type GossipMetrics = ReturnType<typeof gossipMetrics>;

/** Connections, members and buffers of gossip, under Fabric's names (gossip/metrics). */
export function gossipMetrics(registry: Registry) {
  const { counter } = metricFactory(registry);
  const { gauge } = labelledMetrics(registry, ['channel']);
  const sent = counter('gossip_comm_messages_sent', 'Number of messages sent');
  const received = counter('gossip_comm_messages_received', 'Number of messages received');
  const overflowed = counter('gossip_comm_overflow_count', 'Number of outgoing queue buffer overflows');
  const overBudget = counter(
    'gossip_comm_receive_budget_drops',
    'Number of connections dropped for exceeding the per-connection receive byte budget',
  );
  const evicted = counter(
    'gossip_comm_receive_shared_evictions',
    'Number of connections evicted for exceeding the node-wide receive byte budget',
  );
  const overcommitted = counter(
    'gossip_comm_receive_shared_overcommit',
    'Number of times the node-wide receive byte budget was exceeded by undelivered bytes of removed connections',
  );
  const members = gauge('gossip_membership_total_peers_known', 'Total known peers');
  const buffer = gauge('gossip_payload_buffer_size', 'Size of the payload buffer');
  const leader = gauge('gossip_leader_election_leader', 'Peer is leader (1) or follower (0)');
  return {
    sent: () => sent.inc(),
    received: () => received.inc(),
    overflowed: () => overflowed.inc(),
    overBudget: () => overBudget.inc(),
    evicted: () => evicted.inc(),
    overcommitted: () => overcommitted.inc(),
    /** Other peers of the channel that are alive. */
    members: (channel: string, count: number) => members.set({ channel }, count),
    /** Records the number of blocks that wait in the buffer to be committed. */
    buffered: (channel: string, count: number) => buffer.set({ channel }, count),
    /** Whether the peer takes its organisation's blocks from the orderers. */
    leads: (channel: string, leads: boolean) => leader.set({ channel }, leads ? 1 : 0),
  };
}
