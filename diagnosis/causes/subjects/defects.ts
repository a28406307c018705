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

/** This defect shows in several messages, which can also have other causes. */
export const RENEWED_TOO_LATE = {
  affected: ['2.2.0 - 2.5.10', '3.0.0'],
  fixedIn: ['2.5.11', '3.1.0'],
  words: [
    'gossip does not reconnect to a peer that renewed its certificate after it had expired',
    '对方节点在证书过期后才续期时，gossip 不会与其重新连接',
  ],
} as const;

/**
 * Taken from Fabric's release notes and from the commits with the fixes. If a defect's message can also have other causes, the defect is
 * listed in the `possibleDefects` of that message's entry.
 */
export const DEFECTS: Subject = {
  wal_entry_limit: {
    patterns: [/wal: max entry size limit exceeded(?!, recBytes)/],
    defect: { affected: ['2.5.0 - 2.5.3'], fixedIn: ['2.5.4'] },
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
    defect: { affected: ['2.5.0 - 2.5.11', '3.0.0'], fixedIn: ['2.5.12', '3.1.0'] },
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
    defect: { affected: ['2.2.0 - 2.5.11', '3.0.0'], fixedIn: ['2.5.12', '3.1.0'] },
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
    defect: { affected: ['2.2.0 - 3.1.3'], fixedIn: ['3.1.4'] },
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
    defect: { affected: ['2.2.0 - 2.5.15', '3.0.0 - 3.1.4'], fixedIn: ['2.5.16', '3.1.5'] },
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
    defect: { affected: ['2.2.11 - 2.2.12', '2.5.0 - 2.5.3'], fixedIn: ['2.2.13', '2.5.4'] },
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
    defect: { affected: ['2.4.4 - 2.4.6'], fixedIn: ['2.4.7'] },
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
    defect: { affected: ['2.2.0 - 2.2.3', '2.3.0 - 2.3.2'], fixedIn: ['2.2.4', '2.3.3'] },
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
    defect: { affected: ['2.2.0 - 2.2.6', '2.3.0 - 2.4.4'], fixedIn: ['2.2.7', '2.4.5'] },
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
    defect: { affected: ['2.2.0 - 2.2.5', '2.3.0 - 2.3.3'], fixedIn: ['2.2.6', '2.4.0'] },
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
};
