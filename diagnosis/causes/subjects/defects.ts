import { KNOWN_FAULTS } from '#trace/releases/knownFaults.ts';
import type { Subject } from '../entry.ts';

/** Matches a Go runtime error whose first Fabric function is `source`, in a pasted stack trace or as the decoder records it. */
const crashIn = ({ source }: RegExp): RegExp =>
  new RegExp(
    String.raw`panic: (?:runtime error|send on)(?:(?!hyperledger/fabric/(?!vendor)|panic: ).){0,3000}?(?:hyperledger/fabric/|, in )${source}`,
  );

const RESTART = [
  'Until you upgrade, start the node again. The crash can recur.',
  '升级之前，请重新启动节点。崩溃可能再次发生。',
] as const;

/**
 * Taken from Fabric's release notes and from the commits with the fixes. If a defect's message can also have other causes, the defect is
 * listed in the `possibleDefects` of that message's entry.
 */
export const DEFECTS: Subject = {
  wal_entry_limit: {
    patterns: [/wal: max entry size limit exceeded(?!, recBytes)/],
    defect: KNOWN_FAULTS.wal_entry_limit,
    example: 'failed to create or read WAL: failed to read WAL and cannot repair: wal: max entry size limit exceeded',
    title: ['The orderer cannot read a Raft entry above 10 MB', '排序节点无法读取超过 10 MB 的 Raft 条目'],
    cause: [
      'The orderer’s Raft library writes entries above 10 MB, such as a large block, but refuses to read them at the next start. In that case, the data is intact.',
      '其 Raft 库会写入超过 10 MB 的条目（例如大区块），但在下次启动时拒绝读取。此时数据是完好的。',
    ],
    remedy: [
      'Keep the ledger and the Raft data. Do not restart the other orderers before they are upgraded, because they have the same entry.',
      '请保留账本和 Raft 数据。其他排序节点也有该条目，升级之前不要重启它们。',
    ],
  },
  gossip_random_panic: {
    patterns: [crashIn(/gossip\/util\.(?:RandomU?Int|GetRandomIndices)/)],
    context: /index out of range \[-\d/,
    defect: KNOWN_FAULTS.gossip_random_panic,
    example: 'panic: runtime error: index out of range [-1], in gossip/util.RandomUInt64',
    title: ['The peer crashed in gossip’s random number generator', '节点在 gossip 生成随机数时崩溃'],
    cause: [
      'Gossip uses one random number generator from several goroutines without a lock.',
      'gossip 在多个 goroutine 中未加锁地使用同一个随机数生成器。',
    ],
    remedy: RESTART,
  },
  gossip_subscription_panic: {
    patterns: [crashIn(/gossip\/util\.\(\*?(?:Set\)\.Remove|PubSub\)\.unSubscribe)/)],
    defect: KNOWN_FAULTS.gossip_subscription_panic,
    example: 'panic: runtime error: invalid memory address or nil pointer dereference, in gossip/util.(*Set).Remove',
    title: ['The peer crashed in gossip’s subscriptions', '节点在 gossip 的订阅处理中崩溃'],
    cause: [
      'A gossip subscription expired while another subscription to the same topic was being added. This happens in busy networks with many peers and channels.',
      'gossip 的一个订阅过期时，同一主题的另一个订阅正在加入。节点和通道较多的繁忙网络中会出现这种情况。',
    ],
    remedy: RESTART,
  },
  gossip_shutdown_panic: {
    patterns: [crashIn(/gossip\/state\.\(\*?GossipStateProviderImpl\)\.directMessage/)],
    context: /send on closed channel/,
    defect: KNOWN_FAULTS.gossip_shutdown_panic,
    example: 'panic: send on closed channel, in gossip/state.(*GossipStateProviderImpl).directMessage',
    title: ['The peer crashed while gossip was stopping', '节点在 gossip 停止时崩溃'],
    cause: [
      'A gossip state transfer message arrived while the peer was closing the channel.',
      '节点关闭通道时收到了 gossip 状态传输的消息。',
    ],
    remedy: ['The peer was already stopping. Start it again.', '节点当时已在停止。重新启动即可。'],
  },
  range_query_panic: {
    patterns: [crashIn(/core\/ledger\/kvledger\/txmgmt\/statedb\/stateleveldb\.\(\*?kvScanner\)\.Next/)],
    defect: KNOWN_FAULTS.range_query_panic,
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in core/ledger/kvledger/txmgmt/statedb/stateleveldb.(*kvScanner).Next',
    title: ['The peer crashed in a range query', '节点在范围查询中崩溃'],
    cause: [
      'When a transaction times out during a range query, the peer closes the LevelDB iterator while it is still being read.',
      '交易在范围查询期间超时时，节点会关闭仍在读取的 LevelDB 迭代器。',
    ],
    remedy: [
      'Until you upgrade, use pagination or narrower ranges, so that queries end within `chaincode.executetimeout`.',
      '升级之前请使用分页或更小的范围，使查询在 `chaincode.executetimeout` 内结束。',
    ],
  },
  certificate_chain_panic: {
    patterns: [crashIn(/msp\.\(\*?bccspmsp\)\.sanitizeCert/)],
    context: /index out of range \[1\]/,
    defect: KNOWN_FAULTS.certificate_chain_panic,
    example: 'panic: runtime error: index out of range [1] with length 1, in msp.(*bccspmsp).sanitizeCert',
    title: ['The node crashed on a misplaced certificate', '节点因证书放置错误而崩溃'],
    cause: [
      'An MSP lists a root certificate that does not belong to a root CA. The node crashes instead of reporting that certificate.',
      '某个 MSP 将非根 CA 的证书列为根证书。节点没有指出该证书，而是直接崩溃。',
    ],
    remedy: [
      'The MSP must be corrected too: only self-signed CA certificates belong in `cacerts`, and intermediate ones in `intermediatecerts`.',
      '还必须修正 MSP：`cacerts` 中只能放自签名的 CA 证书，中间证书应放入 `intermediatecerts`。',
    ],
  },
  gateway_difference_panic: {
    patterns: [crashIn(/internal\/pkg\/gateway\.rwsetDifference/)],
    defect: KNOWN_FAULTS.gateway_difference_panic,
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in internal/pkg/gateway.rwsetDifference',
    title: ['The gateway crashed while it compared endorsements', '网关在比较背书时崩溃'],
    cause: [
      'Endorsers returned different results, and the gateway crashed while it listed the differences. This happens, for example, after a read of a key that does not exist.',
      '背书节点返回了不同的结果，网关在列出差异时崩溃，例如交易读取了不存在的键。',
    ],
    remedy: RESTART,
  },
  collection_index_panic: {
    patterns: [crashIn(/core\/ledger\/kvledger\/txmgmt\/privacyenabledstate\.getIndexInfo/)],
    defect: KNOWN_FAULTS.collection_index_panic,
    example:
      'panic: runtime error: index out of range [5] with length 5, in core/ledger/kvledger/txmgmt/privacyenabledstate.getIndexInfo',
    title: ['The peer crashed on the path of a collection’s index', '节点因集合索引的路径而崩溃'],
    cause: [
      'A chaincode package has a collection’s index in the wrong folder.',
      '链码包中某个集合的索引位于错误的目录。',
    ],
    remedy: [
      'Put the index into `META-INF/statedb/couchdb/collections/NAME/indexes`.',
      '请将索引放入 `META-INF/statedb/couchdb/collections/NAME/indexes`。',
    ],
  },
  consensus_request_panic: {
    patterns: [crashIn(/orderer\/consensus\/etcdraft\.\(\*?Consenter\)\.TargetChannel/)],
    defect: KNOWN_FAULTS.consensus_request_panic,
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in orderer/consensus/etcdraft.(*Consenter).TargetChannel',
    title: ['An empty consensus request crashed the orderer', '空的共识请求导致排序节点崩溃'],
    cause: [
      'A caller of the cluster service sent a request without content.',
      '集群服务的某个调用方发送了没有内容的请求。',
    ],
    remedy: [
      'Until you upgrade, let only the other orderers reach the cluster port.',
      '升级之前，请只允许其他排序节点访问集群端口。',
    ],
  },
  forwarded_envelope_panic: {
    patterns: [/(?:panic:|PANI\b.*) failed to extract channel header from envelope/],
    defect: KNOWN_FAULTS.forwarded_envelope_panic,
    example: 'panic: failed to extract channel header from envelope',
    title: ['A malformed transaction crashed the Raft leader', '格式错误的交易导致 Raft 领导者崩溃'],
    cause: [
      'Another consenter forwarded a transaction without a valid header.',
      '另一个共识节点转发了没有有效头部的交易。',
    ],
    remedy: [
      'Find out which consenter sent it, because an unmodified orderer rejects such a transaction.',
      '请查明是哪个共识节点发送的，因为未经修改的排序节点会拒绝此类交易。',
    ],
  },
  rsa_authority_unsupported: {
    patterns: [/public key type not recognized\. Supported keys: \[ECDSA\]/],
    defect: { affected: ['2.0.0 - 2.2.10'], fixedIn: ['2.2.11', '2.3.0'] },
    example: "Failed importing key with opts: Certificate's public key type not recognized. Supported keys: [ECDSA]",
    title: ['The node refuses a certificate without an ECDSA key', '节点拒绝不含 ECDSA 密钥的证书'],
    cause: [
      'The node refuses an MSP whose CA has an RSA key, although Fabric 1.4 accepted such an MSP. In 2.2.2 and newer, this affects only nodes with an HSM.',
      '它拒绝 CA 使用 RSA 密钥的 MSP，而 Fabric 1.4 可以接受。自 2.2.2 起，这只影响使用 HSM 的节点。',
    ],
    remedy: [
      'Identities that sign cannot have RSA keys in any release.',
      '在任何版本中，用于签名的身份都不能使用 RSA 密钥。',
    ],
  },
  address_overrides_variable: {
    patterns: [/could not unmarshal peer\.deliveryclient\.addressOverrides.*?got string/],
    defect: { affected: ['2.2.0 - 2.5.14', '3.0.0 - 3.1.3'], fixedIn: ['2.5.15', '3.1.4'] },
    example: "could not unmarshal peer.deliveryclient.addressOverrides: '[0]' expected a map, got 'string'",
    title: ['The peer cannot read address overrides from an environment variable', '节点无法从环境变量读取地址覆盖'],
    cause: [
      'The peer does not parse the list in `CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES`.',
      '节点无法解析 `CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES` 中的列表。',
    ],
    remedy: [
      'Alternatively, write the list into `core.yaml`, with `from`, `to` and `caCertsFile` for each orderer.',
      '也可以将列表写入 `core.yaml`，为每个排序节点给出 `from`、`to` 和 `caCertsFile`。',
    ],
  },
  delivery_start_panic: {
    patterns: [crashIn(/core\/deliverservice\.\(\*?deliverServiceImpl\)\.StartDeliverForChannel/)],
    context: /nil pointer/,
    defect: KNOWN_FAULTS.delivery_start_panic,
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in core/deliverservice.(*deliverServiceImpl).StartDeliverForChannel.func1',
    title: ['The peer crashed as it began to pull blocks', '节点在开始拉取区块时崩溃'],
    cause: [
      'The peer stopped pulling a channel’s blocks just after it had started to, for example because it lost gossip’s leadership.',
      '节点刚开始拉取通道的区块就停止了拉取，例如因为失去了 gossip 的领导者身份。',
    ],
    remedy: RESTART,
  },
  gossip_member_panic: {
    patterns: [crashIn(/gossip\/discovery\.\(\*?gossipDiscoveryImpl\)\.learnExistingMembers/)],
    context: /nil pointer/,
    defect: KNOWN_FAULTS.gossip_member_panic,
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in gossip/discovery.(*gossipDiscoveryImpl).learnExistingMembers',
    title: ['The peer crashed in gossip’s membership', '节点在 gossip 的成员管理中崩溃'],
    cause: [
      'Gossip forgot another peer while it was handling that peer’s alive message.',
      'gossip 在处理另一个节点的存活消息时将该节点清除了。',
    ],
    remedy: RESTART,
  },
  unreadable_key_policy_halt: {
    patterns: [/could not translate policy for \S+ could not unmarshal signature policy envelope/],
    context: /Failed executing VSCC|Got error while committing/,
    defect: KNOWN_FAULTS.unreadable_key_policy,
    example:
      'Failed executing VSCC due to could not translate policy for basic:asset1: could not unmarshal signature policy envelope: proto: cannot parse invalid wire-format data. Aborting chain processing',
    title: ['An unreadable policy of a key has stopped the channel', '某个键的策略无法解析，导致通道停止'],
    cause: [
      'Chaincode has set bytes that are not a policy as a key’s endorsement policy. No peer can validate a block that writes this key.',
      '链码将并非策略的字节设为某个键的背书策略。任何节点都无法验证写入该键的区块。',
    ],
    remedy: [
      'A restart does not help, and the ledger is intact. An upgraded peer marks the transaction as invalid and continues. Correct the chaincode too.',
      '重启无济于事，账本是完好的。升级后的节点会将该交易标记为无效并继续运行。还需修正链码。',
    ],
  },
  transaction_without_actions_panic: {
    patterns: [
      crashIn(/core\/common\/validation\/statebased\.\(\*?KeyLevelValidator\)\.extractDependenciesForTx/),
      crashIn(/core\/committer\/txvalidator\/v14\.\(\*?TxValidator\)\.getTxCCInstance/),
      crashIn(/gossip\/privdata\.getTxInfoFromTransactionBytes/),
    ],
    context: /index out of range \[0\] with length 0/,
    defect: KNOWN_FAULTS.transaction_without_actions,
    example:
      'panic: runtime error: index out of range [0] with length 0, in core/common/validation/statebased.(*KeyLevelValidator).extractDependenciesForTx',
    title: ['A transaction without actions crashed the peer', '不含操作的交易导致节点崩溃'],
    cause: [
      'A block contains a transaction that has no action. Fabric’s SDKs never send such a transaction.',
      '某个区块包含没有任何操作的交易。Fabric 的 SDK 不会发送这样的交易。',
    ],
    remedy: [
      'The peer meets the same block again after a restart. Find out who submitted the transaction.',
      '节点重启后会再次遇到该区块。请查明是谁提交了这笔交易。',
    ],
  },
  reversed_range_panic: {
    patterns: [crashIn(/common\/ledger\/util\/leveldbhelper\.\(\*?DB\)\.GetIterator/)],
    context: /slice bounds out of range/,
    defect: KNOWN_FAULTS.reversed_range,
    example:
      'panic: runtime error: slice bounds out of range [3:1], in common/ledger/util/leveldbhelper.(*DB).GetIterator',
    title: ['A reversed range query crashed the peer', '反向的范围查询导致节点崩溃'],
    cause: [
      'The start key of a range query lies after its end key. LevelDB can crash on such a range, also while the peer validates a block.',
      '范围查询的起始键大于结束键。LevelDB 可能因此崩溃，节点验证区块时也是如此。',
    ],
    remedy: [
      'Let the chaincode refuse such a range. If the query is in a block, the peer meets it again after a restart.',
      '请让链码拒绝这样的范围。若该查询已在区块中，节点重启后会再次遇到它。',
    ],
  },
  couchdb_content_type_exit: {
    patterns: [/(?:^|\d\d:\d\d:\d\d )mime: (?:no media type|expected (?:slash|token)|invalid media parameter)/],
    defect: KNOWN_FAULTS.couchdb_content_type,
    example: '2026/03/02 10:15:07 mime: no media type',
    title: ['The peer exited on an answer without a content type', '节点因响应缺少内容类型而退出'],
    cause: [
      'If this is the peer’s last line, an answer of CouchDB had no readable `Content-Type`. A proxy between them can cause that.',
      '若这是节点的最后一行日志，则 CouchDB 的某个响应没有可解析的 `Content-Type`。两者之间的代理可能导致这种情况。',
    ],
    remedy: ['Start the peer again, and check any proxy before CouchDB.', '请重新启动节点，并检查 CouchDB 前的代理。'],
  },
  negative_tick_interval_panic: {
    patterns: [/panic: non-positive interval for NewTicker/],
    context: /etcdraft/,
    // A release with the fix only refuses the update, and still crashes on a channel that has the value.
    possibleDefects: [KNOWN_FAULTS.negative_tick_interval],
    example: 'panic: non-positive interval for NewTicker, in orderer/consensus/etcdraft.(*node).run',
    title: ['The orderer crashed on a negative tick interval', '排序节点因 tick 间隔为负数而崩溃'],
    cause: [
      'The Raft option `TickInterval` of a channel, or the orderer’s `Consensus.TickIntervalOverride`, is not positive.',
      '某个通道的 Raft 选项 `TickInterval`，或排序节点的 `Consensus.TickIntervalOverride` 不是正数。',
    ],
    remedy: [
      'Start the orderers with `Consensus.TickIntervalOverride: 500ms` in `orderer.yaml`, and then correct the channel with an update. Do not restart the other orderers without it.',
      '请在 `orderer.yaml` 中设置 `Consensus.TickIntervalOverride: 500ms` 后启动排序节点，再通过配置更新修正通道。未设置该项时不要重启其他排序节点。',
    ],
  },
  null_index_panic: {
    patterns: [crashIn(/internal\/ccmetadata\.(?:validateIndexJSON|processIndexMap|validateFieldMap)/)],
    defect: { affected: ['2.2.0 - 3.1.5'], fixedIn: ['3.1.6'] },
    example:
      'panic: runtime error: invalid memory address or nil pointer dereference, in internal/ccmetadata.validateIndexJSON',
    title: ['The `peer` command crashed on an index file', '`peer` 命令因索引文件而崩溃'],
    cause: [
      'An index file under `META-INF/statedb/couchdb` has `null` in the place of its index, a field or a name.',
      '`META-INF/statedb/couchdb` 下的某个索引文件在索引、字段或名称的位置写了 `null`。',
    ],
    remedy: ['Correct the index file, because no release accepts it.', '请修正索引文件，因为任何版本都不接受它。'],
  },
};
