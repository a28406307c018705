import { type DashboardSpec, grown, p95, processPanels, rate } from './panels.ts';

const NODE = '{kind="orderer", node=~"$node"}';
const CHANNEL = '{kind="orderer", node=~"$node", channel=~"$channel"}';

export const ORDERER: DashboardSpec = {
  uid: 'ftl-orderer',
  title: 'FTL: orderers',
  about:
    'Broadcasts, blocks, consensus and resources of orderers. Panels that apply only to FTL’s or only to Go orderers say so in their title.',
  variables: ['orderer', 'channel'],
  rows: {
    Ordering: [
      {
        title: 'Broadcasts by status',
        about: 'Received transactions per second, by status of the response.',
        queries: [
          [rate('broadcast_processed_count', 'node, channel, status', CHANNEL), '{{node}} {{status}} {{channel}}'],
        ],
        leadsTo: ['Rejected transactions in FTL', '/?q=finding:rejected_by_orderer'],
      },
      {
        title: 'Time to enqueue a transaction',
        about: '95th percentile of the time to validate a transaction and to enqueue it for consensus.',
        queries: [
          [p95('broadcast_validate_duration', 'node', CHANNEL), '{{node}} validate'],
          [p95('broadcast_enqueue_duration', 'node', CHANNEL), '{{node}} enqueue'],
        ],
        unit: 's',
      },
      {
        title: 'Time to fill a block',
        about:
          '95th percentile of the time from a block’s first transaction until the leader cuts the block. The batch timeout is the maximum.',
        queries: [[p95('blockcutter_block_fill_duration', 'node, channel', CHANNEL), '{{node}} {{channel}}']],
        unit: 's',
      },
      {
        title: 'Block height',
        about: 'Blocks in the ledger.',
        queries: [[`ledger_blockchain_height${CHANNEL}`, '{{node}} {{channel}}']],
      },
      {
        title: 'Blocks sent',
        about: 'To peers and clients, per second.',
        queries: [[rate('deliver_blocks_sent', 'node, channel', CHANNEL), '{{node}} {{channel}}']],
      },
      {
        title: 'Time to write a block',
        about: '95th percentile. Depends on the disk.',
        queries: [[p95('ledger_blockstorage_commit_time', 'node, channel', CHANNEL), '{{node}} {{channel}}']],
        unit: 's',
      },
    ],
    Consensus: [
      {
        title: 'Leader',
        about: '1 if the orderer is the leader. With BFT, updated with each block.',
        queries: [
          [`consensus_etcdraft_is_leader${CHANNEL} or consensus_BFT_is_leader${CHANNEL}`, '{{node}} {{channel}}'],
        ],
      },
      {
        title: 'Leader changes (Raft)',
        about: 'In the last hour. Many changes indicate slow disks or an unreliable network.',
        queries: [[grown(`consensus_etcdraft_leader_changes${CHANNEL}`), '{{node}} {{channel}}']],
      },
      {
        title: 'Consenters',
        about: 'All consenters of the channel and, with Raft, those that the leader considers active.',
        queries: [
          [`consensus_etcdraft_active_nodes${CHANNEL}`, '{{node}} active {{channel}}'],
          [
            `consensus_etcdraft_cluster_size${CHANNEL} or consensus_BFT_cluster_size${CHANNEL}`,
            '{{node}} all {{channel}}',
          ],
        ],
      },
      {
        title: 'Proposals (Raft)',
        about: 'Normal and configuration transactions per second that were proposed to consensus.',
        queries: [
          [rate('consensus_etcdraft_normal_proposals_received', 'node', CHANNEL), '{{node}} normal'],
          [rate('consensus_etcdraft_config_proposals_received', 'node', CHANNEL), '{{node}} config'],
        ],
      },
      {
        title: 'Time to persist (Raft)',
        about:
          '95th percentile of the time to persist Raft data. Above a tenth of the election timeout, leader changes become likely.',
        queries: [[p95('consensus_etcdraft_data_persist_duration', 'node, channel', CHANNEL), '{{node}} {{channel}}']],
        unit: 's',
      },
      {
        title: 'Queued cluster messages',
        about: 'Messages that wait to be sent to other orderers, by receiver.',
        queries: [[`cluster_comm_egress_queue_length${CHANNEL}`, '{{node}} {{host}} {{msg_type}}']],
      },
    ],
    Resources: [
      ...processPanels(NODE),
      {
        title: 'gRPC streams',
        about: 'Streams opened per second.',
        queries: [[rate('grpc_server_stream_requests_received', 'node, method', NODE), '{{node}} {{method}}']],
      },
    ],
  },
};
