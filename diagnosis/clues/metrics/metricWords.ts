import { countsRefusals } from '#trace/metrics/fabricMetrics.ts';
import { selectorOf } from '#trace/metrics/metricLabels.ts';
import type { MetricSeries } from '#trace/metrics/metricSeries.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const WORDS = defineTexts('clue.metricWords', {
  couchDb: ['the response time of CouchDB', 'CouchDB 的响应时间'],
  state: ['the time to wait for running simulations and commit the state', '等待运行中的模拟并提交状态的耗时'],
  shim: ['the time to answer a chaincode’s state requests', '响应链码状态请求的耗时'],
  blocks: ['the time to write a block to disk', '将区块写入磁盘的耗时'],
  wal: ['the time to write the consensus log (WAL) to disk', '将共识日志（WAL）写入磁盘的耗时'],
  privateData: ['the time to exchange private data with other peers', '与其他节点交换私有数据的耗时'],
  peers: ['the number of known peers', '已知节点的数量'],
  orderers: ['the number of active orderers', '活跃排序节点的数量'],
  send: ['the time to send a message to another orderer', '向其他排序节点发送消息的耗时'],
  launches: ['the rate of failed chaincode launches', '链码启动失败的速率'],
  requests: ['the rate of a chaincode’s requests to its peer', '链码向节点发出请求的速率'],
  validation: ['the time to validate a block', '验证区块的耗时'],
  cpu: ['the number of busy CPU cores', '占用的 CPU 核数'],
  memory: ['the memory use in bytes', '内存用量（字节）'],
  files: ['the number of open files', '打开的文件数'],
  denied: ['the rate of proposals that were denied access', '被拒绝访问的提案的速率'],
  commit: ['the time to commit a block', '提交区块的耗时'],
  calls: ['the duration of calls', '调用的耗时'],
  method: ['the duration of {method} calls', '{method} 调用的耗时'],
  status: ['the rate of {method} calls that ended with {status}', '以 {status} 结束的 {method} 调用的速率'],
  poolTime: ['the time that a transaction waits to be ordered', '交易等待排序的时间'],
  pool: ['the number of transactions that wait to be ordered', '等待排序的交易数'],
  overdue: ['the rate of transactions that were not ordered in time', '未及时排序的交易的速率'],
  agreement: ['the time to agree on a block', '就区块达成共识的耗时'],
  queue: ['the queue of messages for another orderer', '发往其他排序节点的消息队列'],
  streams: ['the number of connections with other orderers', '与其他排序节点的连接数'],
  debug: ['the rate of log lines at the level debug', 'debug 级别日志行的速率'],
});

const STEPS = defineTexts('clue.metricSteps', {
  database: [
    'Check the load and the queries of the state database of {node}.',
    '请检查 {node} 状态数据库的负载和查询。',
  ],
  disk: ['Check the latency of the disk of {node}.', '请检查 {node} 的磁盘延迟。'],
  peers: [
    'Check that the other peers run, and that {node} reaches them.',
    '请检查其他节点是否运行，以及 {node} 能否连接它们。',
  ],
  orderers: ['Check the connections of {node} to the other orderers.', '请检查 {node} 与其他排序节点的连接。'],
  chaincode: ['Read the log of the chaincode of {node}.', '请查看 {node} 的链码日志。'],
});

type Meaning = readonly [
  selector: RegExp,
  what: (call: { method: string; status: string }) => Text,
  nextStep?: (typeof STEPS)['disk'],
];

/** The first match counts. A metric with a next step measures one component, so it locates a fault. */
export const MEANINGS: readonly Meaning[] = [
  [/^couchdb_processing_time/, WORDS.couchDb, STEPS.database],
  [/^ledger_statedb_commit_time/, WORDS.state],
  [/^chaincode_shim_request_duration.*type="(?:GET|QUERY)_/, WORDS.shim, STEPS.database],
  [/^ledger_blockstorage_/, WORDS.blocks, STEPS.disk],
  [/^\w+_(?:data_persist_duration|wal_fsync|latency_batch_save)/, WORDS.wal, STEPS.disk],
  [/^gossip_privdata_(?:fetch|pull|send)_duration/, WORDS.privateData, STEPS.peers],
  [/^gossip_membership_total_peers_known/, WORDS.peers, STEPS.peers],
  [/^consensus_etcdraft_active_nodes/, WORDS.orderers, STEPS.orderers],
  [/^cluster_comm_msg_send_time/, WORDS.send, STEPS.orderers],
  [/^chaincode_launch_(?:failures|timeouts)/, WORDS.launches, STEPS.chaincode],
  [/^chaincode_shim_requests_(?!.*success="false")/, WORDS.requests],
  [/^gossip_privdata_validation_duration/, WORDS.validation],
  [/^process_cpu_/, WORDS.cpu],
  [/^process_resident_/, WORDS.memory],
  [/^process_open_fds/, WORDS.files],
  [/^endorser_proposal_acl_failures/, WORDS.denied],
  [/^gossip_(?:state_commit|privdata_commit_block)_duration/, WORDS.commit],
  [/^consensus_\w+_pool_latency/, WORDS.poolTime],
  [/^consensus_\w+_pool_count_of_elements\b/, WORDS.pool],
  [/^consensus_\w+_pool_count_(?:leader_forward|timeout)/, WORDS.overdue],
  [/^consensus_\w+_latency_batch_processing/, WORDS.agreement],
  [/^cluster_comm_egress_queue_length/, WORDS.queue],
  [/^cluster_comm_\w+_(?:workers|stream_count|connection_count)/, WORDS.streams],
  [/^logging_/, WORDS.debug],
  [/^grpc_server_\w+_completed|^broadcast_processed/, WORDS.status],
  [/^grpc_server_\w+_duration/, WORDS.method],
  [/^(?:endorser|broadcast)_\w+_duration/, WORDS.calls],
];

/** These metrics count or time the calls themselves, so they move with any harm or load. */
export const RESTATES =
  /^(?:endorser_(?!proposal_acl)|grpc_|broadcast_|deliver_|blockcutter_|ledger_transaction|\w+_proposals?_[fr])/;
/** System chaincodes are busy during every deployment, and warnings are clues of their own. */
export const NOISE = /chaincode="(?:_lifecycle|[clq]scc)[".:]|^logging_(?!.*"debug")/;
/** A call waits for these steps once for each key that it reads. */
export const PER_KEY = /^(?:couchdb|chaincode_shim)_/;
const FAILURES = /^\w+_(?:fail|timeout)|success="false"|[{,_](?:code|status)="(?!OK|SUCCESS|VALID)/;

export const countsFailures = (one: MetricSeries): boolean =>
  one.how === 'rate' && (FAILURES.test(selectorOf(one)) || countsRefusals(`${one.name} ${JSON.stringify(one.labels)}`));
