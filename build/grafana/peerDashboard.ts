import { type DashboardSpec, mean, p95, processPanels, rate, transactionsWith } from './panels.ts';

const NODE = '{kind="peer", node=~"$node"}';
const CHANNEL = '{node=~"$node", channel=~"$channel"}';

export const PEER: DashboardSpec = {
  uid: 'ftl-peer',
  title: 'FTL: peers',
  about:
    'Ledgers, commits, proposals and resources of peers. Panels that apply only to FTL’s or only to Go peers say so in their title.',
  variables: ['node', 'channel'],
  rows: {
    Ledger: [
      {
        title: 'Block height',
        about: 'Blocks in the ledger.',
        queries: [[`ledger_blockchain_height${CHANNEL}`, '{{node}} {{channel}}']],
      },
      {
        title: 'Blocks behind',
        about: 'Number of blocks by which the peer is behind the channel’s height of a minute ago.',
        queries: [[`node_channel:ledger_blockchain_height:behind${CHANNEL}`, '{{node}} {{channel}}']],
        leadsTo: ['Transactions that are missing on peers', '/?q=finding:not_committed_by'],
      },
      {
        title: 'Transactions by result',
        about: 'Committed transactions per second, by validation code.',
        queries: [
          [rate('ledger_transaction_count', 'node, channel, validation_code', CHANNEL), '{{node}} {{validation_code}}'],
        ],
        leadsTo: transactionsWith('code', 'validation_code'),
      },
    ],
    Commit: [
      {
        title: 'Time to commit a block',
        about: '95th percentile, from validation to the state database.',
        queries: [[p95('gossip_state_commit_duration', 'node, channel', CHANNEL), '{{node}} {{channel}}']],
        unit: 's',
      },
      {
        title: 'Time to commit a block, by step',
        about: 'Average. If commits become slow, check which step has increased.',
        queries: [
          [mean('gossip_privdata_validation_duration', 'node', CHANNEL), '{{node}} validation'],
          [mean('ledger_block_processing_time', 'node', CHANNEL), '{{node}} MVCC check'],
          [mean('ledger_blockstorage_and_pvtdata_commit_time', 'node', CHANNEL), '{{node}} blocks and private data'],
          [mean('ledger_statedb_commit_time', 'node', CHANNEL), '{{node}} state database'],
        ],
        unit: 's',
      },
      {
        title: 'Duration of each step (FTL peers)',
        about: 'Seconds per second that the peer spends in each step of a commit.',
        queries: [[rate('ftl_commit_step_seconds_total', 'node, step', CHANNEL), '{{node}} {{step}}']],
        unit: 's',
      },
    ],
    Clients: [
      {
        title: 'Proposals',
        about: 'Received and endorsed proposals per second.',
        queries: [
          [rate('endorser_proposals_received', 'node', NODE), '{{node}} received'],
          [rate('endorser_successful_proposals', 'node', NODE), '{{node}} endorsed'],
        ],
        leadsTo: ['Failed endorsements in FTL', '/?q=finding:endorsement_failed'],
      },
      {
        title: 'Time to endorse',
        about: '95th percentile.',
        queries: [[p95('endorser_proposal_duration', 'node, chaincode', CHANNEL), '{{node}} {{chaincode}}']],
        unit: 's',
      },
      {
        title: 'gRPC calls by method',
        about: 'Unary calls and streams started per second.',
        queries: [
          [rate('grpc_server_unary_requests_received', 'node, method', NODE), '{{node}} {{method}}'],
          [rate('grpc_server_stream_requests_received', 'node, method', NODE), '{{node}} {{method}}'],
        ],
      },
      {
        title: 'gRPC calls by status',
        about: 'Unary calls completed per second, by gRPC status.',
        queries: [[rate('grpc_server_unary_requests_completed', 'node, code', NODE), '{{node}} {{code}}']],
      },
      {
        title: 'Blocks sent',
        about: 'To clients of the Deliver service, per second.',
        queries: [[rate('deliver_blocks_sent', 'node, data_type', CHANNEL), '{{node}} {{data_type}}']],
      },
      {
        title: 'Connections',
        about: 'Open gRPC connections.',
        queries: [[`grpc_comm_conn_opened${NODE} - grpc_comm_conn_closed${NODE}`, '{{node}}']],
      },
    ],
    Resources: [
      ...processPanels(NODE),
      {
        title: 'Open files',
        about: 'Share of the maximum number of open file descriptors.',
        queries: [[`process_open_fds${NODE} / process_max_fds${NODE}`, '{{node}}']],
        unit: 'percentunit',
      },
      {
        title: 'Goroutines (Go peers)',
        about: 'A number that keeps increasing indicates a leak.',
        queries: [[`go_goroutines${NODE}`, '{{node}}']],
      },
      {
        title: 'Event loop utilisation (FTL peers)',
        about: 'Share of the time in which the event loop is busy. Near 1, requests are delayed.',
        queries: [[`rate(ftl_event_loop_active_seconds_total${NODE}[$__rate_interval])`, '{{node}}']],
        unit: 'percentunit',
      },
      {
        title: 'Queued signature checks (FTL peers)',
        about: 'Signatures that wait for a worker thread.',
        queries: [[`ftl_worker_waiting_signatures${NODE}`, '{{node}}']],
      },
      {
        title: 'Free disk space (FTL nodes)',
        about: 'On the file system that contains the ledgers. Go nodes have no metric for it.',
        queries: [[`ftl_disk_free_bytes{node=~"$node"}`, '{{node}}']],
        unit: 'bytes',
      },
      {
        title: 'Certificate expiry (FTL nodes)',
        about: 'Time until each certificate expires. Go nodes only log a warning.',
        queries: [[`ftl_certificate_expiry_seconds{node=~"$node"}`, '{{node}} {{certificate}}']],
        unit: 's',
      },
      {
        title: 'Tracing overhead (FTL nodes)',
        about: 'Share of the event loop’s time that is spent on trace records.',
        queries: [[`rate(ftl_trace_seconds_total{node=~"$node"}[$__rate_interval])`, '{{node}}']],
        unit: 'percentunit',
      },
    ],
  },
};
