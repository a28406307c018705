import type { Template } from '../texts/templates.ts';
import type { AffectedReleases } from './affectedReleases.ts';
import type { GoRole } from './goKeys.ts';

export interface KnownFault extends AffectedReleases {
  /** `security` if a client, a member or an outsider can cause it on purpose. This is FTL's judgement, not Fabric's. */
  readonly kind: 'security' | 'defect';
  /** Absent if both peers and orderers have it. */
  readonly role?: GoRole;
  /** A clause without a full stop, so that other sentences can contain it. */
  readonly words: Template;
}

/** `AffectedReleases` from texts such as `2.2.0 - 2.5.11, 3.0.0`. */
const between = (affected: string, fixedIn: string): AffectedReleases => ({
  affected: affected.split(', '),
  fixedIn: fixedIn.split(', '),
});
/** These fixes were not added to 2.5. */
const before316 = (first = '2.2.0') => between(`${first} - 3.1.5`, '3.1.6');

const fault =
  (kind: KnownFault['kind']) =>
  (role: GoRole | 'both', releases: AffectedReleases, ...words: [english: string, chinese: string]): KnownFault => ({
    kind,
    ...(role !== 'both' && { role }),
    ...releases,
    words,
  });
const [security, defect] = [fault('security'), fault('defect')];

/**
 * The faults of Go's nodes that can stop a node or a channel, change a ledger, or reveal data. They are taken from Fabric's release notes
 * and from the commits with the fixes, the most serious first. Faults of Fabric's tools and of Go's libraries are not listed.
 */
export const KNOWN_FAULTS = {
  shared_config_block: security(
    'both',
    between('2.2.0 - 2.5.16, 3.0.0 - 3.1.5', '2.5.17, 3.1.6'),
    'one signed block with a configuration and a transaction can give peers different ledgers',
    '同时包含配置和交易的一个已签名区块可能使各节点得到不同的账本',
  ),
  joined_transactions: security(
    'both',
    between('2.2.0 - 2.2.13, 2.3.0 - 2.5.4', '2.2.14, 2.5.5'),
    'two transactions of a signed block can be joined into one, which gives peers different ledgers',
    '已签名区块中的两笔交易可被拼接为一笔，使各节点得到不同的账本',
  ),
  bft_unbound_signature: security(
    'orderer',
    before316('3.0.0'),
    'with BFT, a lying consenter can replace a block during a view change',
    '使用 BFT 时，作恶的共识节点可在视图切换期间替换区块',
  ),
  bft_view_data: security(
    'orderer',
    before316('3.0.0'),
    'with BFT, view data counts towards a quorum although its signature was not verified',
    '使用 BFT 时，未经签名验证的视图数据也会计入法定人数',
  ),
  transient_store_leak: security(
    'peer',
    before316(),
    'a member of the channel can obtain uncommitted private data of a collection that it does not belong to',
    '通道成员可获取其无权访问的集合中尚未提交的私有数据',
  ),
  idemix_copied_proof: security(
    'both',
    before316(),
    'with Idemix, a client can copy the proof of another identity, even of an administrator',
    '使用 Idemix 时，客户端可复制其他身份（甚至管理员）的证明',
  ),
  negative_threshold: security(
    'both',
    before316(),
    'a policy with a negative threshold is satisfied without any signature',
    '阈值为负数的策略无需任何签名即可满足',
  ),
  unreadable_key_policy: security(
    'peer',
    before316(),
    'an unreadable endorsement policy of one key stops the channel on every peer',
    '某个键的背书策略无法解析时，所有节点上的该通道都会停止',
  ),
  transaction_without_actions: security(
    'peer',
    before316(),
    'a transaction without actions crashes the peers that validate its block',
    '不含操作的交易会使验证其区块的节点崩溃',
  ),
  blocked_key_validation: security(
    'peer',
    before316(),
    'after an invalid transaction that sets a key’s policy, a later transaction of the block can wait forever, and the peer silently commits nothing more on the channel',
    '在设置键策略的无效交易之后，同一区块中的后续交易可能永远等待，节点不再提交该通道的区块且没有任何日志',
  ),
  reversed_range: security(
    'peer',
    before316(),
    'with LevelDB, a range query whose start lies after its end can crash the peer',
    '使用 LevelDB 时，起始键大于结束键的范围查询可能使节点崩溃',
  ),
  unbounded_input: security(
    'both',
    before316(),
    'a crafted configuration update or deeply nested policy can exhaust the node’s memory or stack',
    '特制的配置更新或深度嵌套的策略可耗尽节点的内存或栈',
  ),
  unbounded_streams: security(
    'both',
    before316(),
    'callers can exhaust the node’s memory with streams, even without an identity',
    '调用方即使没有身份，也可通过大量的流耗尽节点内存',
  ),
  unbounded_peer_memory: security(
    'peer',
    before316(),
    'gossip messages, a read-write set or a compressed chaincode package can exhaust the peer’s memory',
    'gossip 消息、读写集或压缩的链码包可耗尽节点内存',
  ),
  package_path: security(
    'peer',
    before316(),
    'a package ID can name a file outside the peer’s folder of chaincode packages',
    '链码包 ID 可指向节点链码包目录之外的文件',
  ),
  unchecked_submit: security(
    'peer',
    before316('2.4.0'),
    'the gateway passes anybody’s submission on to the orderers',
    '网关会将任何人的提交转发给排序节点',
  ),
  malformed_gateway_request: security(
    'peer',
    between('2.4.0 - 2.4.5', '2.4.6'),
    'a malformed request to the gateway crashes the peer',
    '发往网关的格式错误请求会使节点崩溃',
  ),
  consensus_request_panic: security(
    'orderer',
    between('2.2.0 - 2.2.6, 2.3.0 - 2.4.4', '2.2.7, 2.4.5'),
    'an empty consensus request crashes the orderer',
    '空的共识请求会使排序节点崩溃',
  ),
  forwarded_envelope_panic: security(
    'orderer',
    between('2.2.0 - 2.2.5, 2.3.0 - 2.3.3', '2.2.6, 2.4.0'),
    'a malformed transaction from another consenter crashes the Raft leader',
    '来自其他共识节点的格式错误交易会使 Raft 领导者崩溃',
  ),
  negative_tick_interval: defect(
    'orderer',
    between('2.2.0 - 2.5.16, 3.0.0 - 3.1.5', '2.5.17, 3.1.6'),
    'a negative `TickInterval` is accepted, and then crashes the channel’s orderers at each start',
    '负数的 `TickInterval` 会被接受，随后该通道的排序节点每次启动都会崩溃',
  ),
  wal_entry_limit: defect(
    'orderer',
    between('2.5.0 - 2.5.3', '2.5.4'),
    'the orderer does not start again after a Raft entry above 10 MB',
    '出现超过 10 MB 的 Raft 条目后，排序节点无法再次启动',
  ),
  bft_deadlock: defect(
    'orderer',
    between('3.0.0 - 3.1.0', '3.1.1'),
    'an orderer deadlocks if the view changes while it commits a block',
    '提交区块时发生视图切换会使排序节点死锁',
  ),
  rejected_update_deadlock: defect(
    'orderer',
    before316('3.1.2'),
    'after `osnadmin` has sent an update that is refused, all operations on channels can block',
    '`osnadmin` 发送的更新被拒绝后，所有通道操作都可能阻塞',
  ),
  silent_event_stream: defect(
    'peer',
    before316('2.4.4'),
    'chaincode events that resume after an invalid transaction, or after one without an event, never arrive',
    '在无效交易或没有事件的交易之后恢复监听时，链码事件永远不会到达',
  ),
  range_query_panic: defect(
    'peer',
    between('2.2.0 - 2.5.15, 3.0.0 - 3.1.4', '2.5.16, 3.1.5'),
    'with LevelDB, a range query that times out can crash the peer',
    '使用 LevelDB 时，超时的范围查询可能使节点崩溃',
  ),
  couchdb_content_type: defect(
    'peer',
    before316(),
    'the peer exits if an answer of CouchDB has no readable `Content-Type`',
    'CouchDB 的响应没有可解析的 `Content-Type` 时，节点会退出',
  ),
  gossip_member_panic: defect(
    'peer',
    before316(),
    'the peer can crash when gossip forgets a member whose message it is handling',
    'gossip 在处理某成员的消息时将其清除，可能使节点崩溃',
  ),
  delivery_start_panic: defect(
    'peer',
    before316('3.0.0'),
    'the peer can crash if it stops pulling blocks just after it has started to',
    '节点刚开始拉取区块就停止时可能崩溃',
  ),
  gossip_random_panic: defect(
    'peer',
    between('2.5.0 - 2.5.11, 3.0.0', '2.5.12, 3.1.0'),
    'the peer can crash in gossip’s random number generator',
    '节点可能在 gossip 生成随机数时崩溃',
  ),
  gossip_subscription_panic: defect(
    'peer',
    between('2.2.0 - 2.5.11, 3.0.0', '2.5.12, 3.1.0'),
    'a busy peer can crash in gossip’s subscriptions',
    '繁忙的节点可能在 gossip 的订阅处理中崩溃',
  ),
  gossip_shutdown_panic: defect(
    'peer',
    between('2.2.0 - 3.1.3', '3.1.4'),
    'the peer can crash while gossip is stopping',
    '节点可能在 gossip 停止时崩溃',
  ),
  renewed_too_late: defect(
    'peer',
    between('2.2.0 - 2.5.10, 3.0.0', '2.5.11, 3.1.0'),
    'gossip does not reconnect to a peer that renewed its certificate after it had expired',
    '对方节点在证书过期后才续期时，gossip 不会与其重新连接',
  ),
  docker_api: defect(
    'peer',
    between('2.2.0 - 2.5.14, 3.0.0 - 3.1.3', '2.5.15, 3.1.4'),
    'the peer cannot build chaincode with Docker Engine 29 or newer',
    '节点无法使用 Docker Engine 29 及更新版本构建链码',
  ),
  certificate_chain_panic: defect(
    'both',
    between('2.2.11 - 2.2.12, 2.5.0 - 2.5.3', '2.2.13, 2.5.4'),
    'a misplaced certificate in an MSP crashes the node',
    'MSP 中放置错误的证书会使节点崩溃',
  ),
  expired_tls_authority: defect(
    'both',
    between('2.2.0 - 2.2.5, 2.3.0 - 2.4.2', '2.2.6, 2.4.3'),
    'a node does not start if any TLS CA certificate in a channel has expired',
    '只要通道中有 TLS CA 证书过期，节点就无法启动',
  ),
  gateway_difference_panic: defect(
    'peer',
    between('2.4.4 - 2.4.6', '2.4.7'),
    'the gateway can crash while it compares different endorsements',
    '网关在比较不一致的背书时可能崩溃',
  ),
  collection_index_panic: defect(
    'peer',
    between('2.2.0 - 2.2.3, 2.3.0 - 2.3.2', '2.2.4, 2.3.3'),
    'a collection’s index in the wrong folder of a package crashes the peer',
    '链码包中位于错误目录的集合索引会使节点崩溃',
  ),
} as const satisfies Readonly<Record<string, KnownFault>>;
