import { type DashboardSpec, failuresOf, mean, rate } from './panels.ts';

const NODE = '{kind="peer", node=~"$node"}';
const CHANNEL = '{node=~"$node", channel=~"$channel"}';

export const GOSSIP: DashboardSpec = {
  uid: 'ftl-gossip',
  title: 'FTL: gossip',
  about:
    'Gossip leaders, membership, and the dissemination of blocks and private data. Peers that receive blocks only from orderers have few of these metrics.',
  variables: ['node', 'channel'],
  rows: {
    'Leaders and members': [
      {
        title: 'Leaders by organisation',
        about: 'Peers that receive blocks from the orderers. Without leader election, this can be every peer.',
        queries: [
          ['sum by (msp, channel) (gossip_leader_election_leader{channel=~"$channel"})', '{{msp}} {{channel}}'],
        ],
      },
      {
        title: 'Leader',
        about: '1 if the peer is the leader of its organisation.',
        queries: [[`gossip_leader_election_leader${CHANNEL}`, '{{node}} {{channel}}']],
      },
      {
        title: 'Known peers',
        about: 'Live members of the channel that each peer knows, excluding itself.',
        queries: [[`gossip_membership_total_peers_known${CHANNEL}`, '{{node}} {{channel}}']],
      },
    ],
    Messages: [
      {
        title: 'Messages',
        about: 'Per second.',
        queries: [
          [rate('gossip_comm_messages_received', 'node', NODE), '{{node}} received'],
          [rate('gossip_comm_messages_sent', 'node', NODE), '{{node}} sent'],
        ],
        width: 12,
      },
      {
        title: 'Overflows',
        about: 'Messages dropped in the last hour because the send queue of a connection was full.',
        ...failuresOf('gossip_comm_overflow_count', 'messages'),
      },
    ],
    'Blocks and private data': [
      {
        title: 'Block height',
        about: 'Block height according to gossip.',
        queries: [[`gossip_state_height${CHANNEL}`, '{{node}} {{channel}}']],
      },
      {
        title: 'Buffered blocks',
        about: 'Blocks that arrived out of order, or faster than the peer commits them.',
        queries: [[`gossip_payload_buffer_size${CHANNEL}`, '{{node}} {{channel}}']],
      },
      {
        title: 'Time to commit',
        about: 'Average time to validate a block, and to commit the block and its private data.',
        queries: [
          [mean('gossip_privdata_validation_duration', 'node', CHANNEL), '{{node}} validation'],
          [mean('gossip_privdata_commit_block_duration', 'node', CHANNEL), '{{node}} block and private data'],
        ],
        unit: 's',
      },
      {
        title: 'Private data',
        about: 'Average time to send private data to other peers, to list missing data, and to reconcile it.',
        queries: [
          [mean('gossip_privdata_send_duration', 'node', CHANNEL), '{{node}} send'],
          [mean('gossip_privdata_list_missing_duration', 'node', CHANNEL), '{{node}} list missing'],
          [mean('gossip_privdata_reconciliation_duration', 'node', CHANNEL), '{{node}} reconcile'],
        ],
        unit: 's',
      },
    ],
  },
};
