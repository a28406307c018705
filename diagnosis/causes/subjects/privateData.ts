import { KNOWN_FAULTS } from '#trace/releases/knownFaults.ts';
import type { Subject } from '../entry.ts';

export const PRIVATE_DATA: Subject = {
  required_peer_count: {
    patterns: [
      /required to disseminate to at least (?<required>\d+) peers, but know of only (?<known>\d+) eligible peers/,
    ],
    incident: 'misconfiguration',
    example:
      'could not build private data dissemination plan for chaincode lots and collection quotes: required to disseminate to at least 1 peers, but know of only 0 eligible peers',
    title: ['Too few peers can receive the private data', '可接收私有数据的节点太少'],
    cause: [
      'The collection’s `requiredPeerCount` is {required}, but the number of other member peers that the endorser knows is {known}.',
      '集合的 `requiredPeerCount` 为 {required}，但背书节点已知的其他成员节点数为 {known}。',
    ],
    details: [
      [
        /for chaincode (?<chaincode>\S+) and collection (?<collection>[\w-]+)/,
        'The collection is {collection} of chaincode {chaincode}.',
        '该集合是链码 {chaincode} 的 {collection}。',
      ],
    ],
    remedy: [
      'Add a member peer, or lower `requiredPeerCount` in a new chaincode definition. If enough member peers exist, check that they run and that gossip connects them (anchor peers, `peer.gossip.bootstrap`, `peer.gossip.externalEndpoint`).',
      '请增加成员节点，或在新的链码定义中降低 `requiredPeerCount`。若成员节点足够，请检查它们是否在运行，以及 gossip 是否将其连通（锚节点、`peer.gossip.bootstrap`、`peer.gossip.externalEndpoint`）。',
    ],
  },
  private_data_not_fetched: {
    patterns: [
      /Do not know any peer in the channel\(/,
      /Failed fetching private data from remote peers/,
      /Could not fetch (?:all|\(or mark)/,
      /fetch missing items from different peers/,
      /Failed to reconcile missing private info/,
    ],
    isAmbiguous: true,
    example: 'Do not know any peer in the channel( trade ) that matches the policies , aborting',
    title: ['A peer could not fetch private data', '节点无法获取私有数据'],
    cause: [
      'The peer is a member of a collection, but reached no peer that has the data. It commits the block without the data and requests the data again later.',
      '该节点是集合的成员，但未能连接到持有该数据的节点。它会在缺少该数据的情况下提交区块，稍后再次请求。',
    ],
    remedy: [
      'Shortly after a start, wait for the reconciliation. If it persists, check that other member peers run and that gossip connects them (anchor peers, `peer.gossip.externalEndpoint`).',
      '若节点刚启动，请等待数据对账。若问题持续，请检查其他成员节点是否在运行，以及 gossip 是否将其连通（锚节点、`peer.gossip.externalEndpoint`）。',
    ],
  },
  collection_access_denied: {
    patterns: [
      /tx creator does not have (?:read|write) access permission on privatedata in chaincodeName: ?(?<chaincode>\S+) collectionName: (?<collection>[\w-]+)/,
    ],
    example:
      'tx creator does not have read access permission on privatedata in chaincodeName:basic collectionName: prices',
    title: ['The caller is not a member of the collection', '调用者不是该集合的成员'],
    cause: [
      'The collection {collection} has `memberOnlyRead` or `memberOnlyWrite`, and the caller’s organisation is not a member.',
      '集合 {collection} 设置了 `memberOnlyRead` 或 `memberOnlyWrite`，而调用者的组织不是其成员。',
    ],
    remedy: [
      'Call with a member’s identity, or change the collection in a new chaincode definition.',
      '请使用成员的身份调用，或在新的链码定义中修改该集合。',
    ],
  },
  collection_unknown: {
    patterns: [
      /collection \[[^\]]*\] not defined in the collection config/,
      /collection config not defined for chaincode/,
      /collection \S+\/\S+ could not be found/,
    ],
    example:
      'collection config not defined for chaincode [basic], pass the collection configuration upon chaincode definition/instantiation',
    title: ['The collection is not defined', '集合未定义'],
    cause: [
      'The committed chaincode definition has no collection of this name.',
      '已提交的链码定义中没有此名称的集合。',
    ],
    remedy: [
      'Check the name, or approve and commit a new sequence with `--collections-config`.',
      '请检查名称，或使用 `--collections-config` 批准并提交新的序号。',
    ],
  },
  collection_invalid: {
    patterns: [
      /collection-name: \S+ -- /,
      /existing collection \[[^\]]*\] (?:missing in the proposed|modified)/,
      /does not contain previously defined collections/,
    ],
    example: "collection-name: prices -- collection member 'Org3MSP' is not part of the channel",
    title: ['The collection configuration is not allowed', '集合配置不合法'],
    cause: [
      'A collection’s policy must be an `OR` of organisations of the channel, and `maxPeerCount` must be at least `requiredPeerCount`. An existing collection must not be removed, and its `blockToLive` must not change.',
      '某个集合违反了规则：其策略必须是通道内组织的 `OR`，`maxPeerCount` 不得小于 `requiredPeerCount`，现有集合必须保留且 `blockToLive` 不变。',
    ],
    remedy: [
      'Correct the setting that the message names in the file of `--collections-config`, and approve again.',
      '请在 `--collections-config` 的文件中更正消息所指的内容，然后重新批准。',
    ],
  },
  private_data_missing: {
    patterns: [/private data matching public hash version is not available/],
    isAmbiguous: true,
    example:
      'GET_STATE failed: transaction ID: 5e0cf7bd: private data matching public hash version is not available. Public hash version = {BlockNum: 9, TxNum: 0}, Private data version = <nil>',
    title: ['The peer has only the hash of the private data', '节点只有私有数据的哈希'],
    cause: [
      'The peer lacks the current value. Its organisation is not a member of the collection, or the data has not reached it.',
      '节点没有当前值。其组织不是该集合的成员，或数据尚未到达该节点。',
    ],
    remedy: [
      'Send the call to a member’s peer. If this peer belongs to a member, check its gossip settings (anchor peers, `peer.gossip.externalEndpoint`) and the collection’s `maxPeerCount`.',
      '请将调用发送给成员的节点。若此节点就是成员，请检查其 gossip（锚节点、`peer.gossip.externalEndpoint`）和集合的 `maxPeerCount`。',
    ],
    alternatives: [
      {
        cause: ['The peer’s organisation is not a member of the collection.', '节点所属组织不是该私有数据集合的成员。'],
        test: [
          'The collection’s policy in `peer lifecycle chaincode querycommitted --output json` lacks its MSP ID.',
          '`peer lifecycle chaincode querycommitted --output json` 中该集合的策略没有其 MSP ID。',
        ],
        remedy: ['Send the call to a member’s peer.', '请将调用发送到成员的节点。'],
      },
      {
        cause: ['The data has not reached this member’s peer.', '数据尚未到达该成员的节点。'],
        test: [
          'The policy has its MSP ID, and the same call succeeds on another member’s peer.',
          '策略中有其 MSP ID，且同一调用在其他成员的节点上成功。',
        ],
        remedy: [
          'Check the anchor peers, `peer.gossip.externalEndpoint` and the collection’s `maxPeerCount`. The peer then fetches the data by reconciliation.',
          '请检查锚节点、`peer.gossip.externalEndpoint` 和集合的 `maxPeerCount`。之后节点会通过对账获取数据。',
        ],
      },
    ],
  },
  private_data_not_accepted: {
    patterns: [
      /Failed disseminating \d+ out of \d+ private dissemination plans/,
      /Failed disseminating private RWSet/,
      /Requested to send to at least \d+ peers, but know only of \d+ suitable peers/,
    ],
    isAmbiguous: true,
    example:
      'failed to distribute private collection, txID 5e0cf7bd, channel trade: Failed disseminating 1 out of 2 private dissemination plans',
    title: ['Too few peers confirmed the private data', '确认收到私有数据的节点太少'],
    cause: [
      'Fewer member peers than `requiredPeerCount` confirmed the private data in time. They are down, unreachable or overloaded, they do not accept this peer’s identity, or `peer.gossip.pvtData.pushAckTimeout` is too short.',
      '及时确认收到私有数据的成员节点少于 `requiredPeerCount`。它们已停止、无法访问或过载，不接受此节点的身份，或 `peer.gossip.pvtData.pushAckTimeout` 过短。',
    ],
    remedy: [
      'Check the other member peers. The time limit is `peer.gossip.pvtData.pushAckTimeout`.',
      '请检查其他成员节点。时限为 `peer.gossip.pvtData.pushAckTimeout`。',
    ],
  },
  transient_data_protected: {
    patterns: [/that are not in the distribution policy of the private data collection/],
    example:
      'requires endorsement from organisation(s) that are not in the distribution policy of the private data collection(s): [prices]; retry specifying trusted endorsing organizations to protect transient data',
    title: ['The gateway protects the transient data', '网关在保护瞬态数据'],
    cause: [
      'The policy needs endorsers outside the collection, and the gateway does not send them transient data unless the call names them.',
      '策略需要集合之外的背书节点，而除非调用中指明它们，网关不会向它们发送瞬态数据。',
    ],
    remedy: [
      'Name the endorsing organisations in the call (`endorsingOrganizations`), or give the collection its own `endorsementPolicy`.',
      '请在调用中指定背书组织（`endorsingOrganizations`），或为集合设置自己的 `endorsementPolicy`。',
    ],
  },
  external_endpoint_missing: {
    patterns: [/External endpoint is empty, peer will not be accessible outside of its organization/],
    example: 'External endpoint is empty, peer will not be accessible outside of its organization',
    title: ['The peer has no external endpoint', '节点没有外部端点'],
    cause: [
      'Other organisations and the discovery service do not learn of this peer.',
      '其他组织和服务发现不会得知此节点。',
    ],
    remedy: [
      'Unless that is intended, set `CORE_PEER_GOSSIP_EXTERNALENDPOINT` to an address that others can reach.',
      '若非有意如此，请将 `CORE_PEER_GOSSIP_EXTERNALENDPOINT` 设为其他方可访问的地址。',
    ],
  },
  gossip_channel_not_loaded: {
    patterns: [/Could not acquire policy manager for channel/],
    isRoutine: true,
    example: 'Could not acquire policy manager for channel trade',
    title: ['The peer has not loaded the channel', '节点尚未加载该通道'],
    cause: ['The peer is still starting, or has not joined this channel.', '节点仍在启动，或尚未加入该通道。'],
    remedy: ['If it persists, check `peer channel list`.', '若问题持续，请检查 `peer channel list`。'],
  },
  gossip_identity_unknown: {
    patterns: [/No MSP found able to do that/, /failed classifying identity/],
    rank: 'general',
    example:
      'Authentication failed: failed classifying identity: Peer Identity {"CN":"peer0.org2"} cannot be validated. No MSP found able to do that.',
    title: ['A peer does not know the other peer’s organisation', '节点不认识对方节点的组织'],
    cause: [
      'No MSP in the channel configurations that this peer has received so far accepts the other peer’s identity. While peers are joining a channel, this resolves within seconds.',
      '就此节点已有的区块而言，它的任何通道中都没有接受对方节点身份的 MSP。节点正在加入通道时，此现象会在数秒内消失。',
    ],
    details: [
      [
        /\bCN:(?<name>[^,]+),Issuer-CN:(?<issuer>[^,]+),[^}]*\bMSP:(?<msp>[\w.-]+)/,
        '{name} claims the MSP ID {msp} with a certificate issued by {issuer}.',
        '{name} 声称其 MSP ID 为 {msp}，其证书由 {issuer} 签发。',
      ],
    ],
    remedy: [
      'If it persists, check the other peer’s `peer.localMspId`, that both have joined and are up to date, and that their certificates are from the CAs in the channel configuration.',
      '若问题持续，请检查对方节点的 `peer.localMspId`、双方是否都已加入并已同步，以及其证书是否来自通道配置中的 CA。',
    ],
  },
  gossip_identity_forgotten: {
    patterns: [
      /Remote endpoint claims to be a different peer/,
      /(?:Cannot determine|Failed determining) organization of (?:Endpoint|[\da-f]{64})/,
      /Unable to determine org of message/,
      /(?:OrgByPeerIdentity|peer\.gossip\.sa).*?Invalid Peer Identity\. It must be different from nil/,
    ],
    rank: 'general',
    covers: /PKI-ID|org of message/,
    example: 'Remote endpoint claims to be a different peer, expected 4a119c7b… but got c83f60d1…',
    title: ['Gossip lacks the certificate that it expects from a peer', 'gossip 缺少它所预期的某个节点的证书'],
    cause: [
      'Gossip has no certificate for a peer’s PKI-ID, or a peer with another certificate answered at its address. This passes while peers start, but persists if the certificate expired before gossip saw the renewed one, or if the address now leads to another organisation.',
      'gossip 没有某个节点的 PKI-ID 所对应的证书，或者在其地址上应答的节点持有另一张证书。节点启动期间此现象会自行消失；但如果证书在 gossip 见到续期后的证书之前就已过期，或该地址现在指向另一个组织，它就会持续。',
    ],
    remedy: [
      'If it persists, check that the other peer has a valid certificate, and that its address leads to it. Then restart the peers that log this message, because they keep the old PKI-ID in memory.',
      '若问题持续，请检查对方节点的证书是否有效，以及其地址是否指向它。然后重启记录此消息的节点，因为它们在内存中保留着旧的 PKI-ID。',
    ],
    possibleDefects: [KNOWN_FAULTS.renewed_too_late],
  },
  gossip_same_identity: {
    patterns: [/Received AliveMessage from a peer with the same PKI-ID as myself/],
    incident: 'misconfiguration',
    example: 'Bad configuration detected: Received AliveMessage from a peer with the same PKI-ID as myself',
    title: ['A peer’s certificate appears under two addresses', '同一节点证书出现在两个地址上'],
    cause: [
      'The peer learned of a peer that has the same certificate but a different address. Two peers share an identity, or this peer’s address has just changed.',
      '节点得知有一个节点使用它的证书但地址不同。两个节点共用一个身份，或此节点的地址刚刚变更。',
    ],
    remedy: ['Enrol a separate identity for each peer.', '请为每个节点登记独立的身份。'],
  },
  gossip_bootstrap_foreign: {
    patterns: [/isn't in our organization, cannot be a bootstrap peer/],
    example: "peer0.org2.example.com:9051 isn't in our organization, cannot be a bootstrap peer",
    title: ['The bootstrap peer belongs to another organisation', '引导节点属于其他组织'],
    cause: [
      '`peer.gossip.bootstrap` names a peer of another organisation.',
      '`peer.gossip.bootstrap` 指定了其他组织的节点。',
    ],
    remedy: [
      'Name only peers of the same organisation. Organisations find each other through anchor peers.',
      '请只指定同一组织的节点。组织之间通过锚节点相互发现。',
    ],
  },
  organisation_not_in_channel: {
    patterns: [/isn't among the orgs of the channel/],
    example:
      "Tried joining channel trade but our org( Org3MSP ), isn't among the orgs of the channel: [Org1MSP Org2MSP] , aborting.",
    title: ['The peer’s organisation is not in the channel', '节点所属组织不在通道中'],
    cause: [
      'The channel configuration that the peer has so far does not list its MSP. For an organisation that was added later, this is normal until the peer reaches that block.',
      '节点目前持有的通道配置中没有它的 MSP。对于后来加入的组织，在节点同步到相应区块之前属正常现象。',
    ],
    remedy: [
      'If the peer’s height does not grow, check `CORE_PEER_LOCALMSPID`, and let it pull blocks from the orderers (`peer.gossip.orgLeader: true`).',
      '若节点高度不增长，请检查 `CORE_PEER_LOCALMSPID`，并让它从排序节点拉取区块（`peer.gossip.orgLeader: true`）。',
    ],
  },
  state_transfer_disabled: {
    patterns: [
      /too far behind other peers at height \(\d+\) to be able to receive blocks without state transfer/,
      /too far behind other peers to receive blocks by gossip/,
    ],
    incident: 'peer_behind',
    example:
      '[trade] Current block height (101) is too far behind other peers at height (125) to be able to receive blocks without state transfer which is disabled in the configuration',
    title: ['A peer has no way to catch up', '节点无法追赶区块'],
    cause: [
      'The peer missed blocks. It does not pull from the orderers, and state transfer between peers is disabled.',
      '节点错过了区块。它不从排序节点拉取区块，而节点间的状态传输已被禁用。',
    ],
    remedy: [
      'Set `peer.gossip.orgLeader: true` and `useLeaderElection: false`, or `peer.gossip.state.enabled: true`, and restart it.',
      '请设置 `peer.gossip.orgLeader: true` 和 `useLeaderElection: false`，或设置 `peer.gossip.state.enabled: true`，然后重启节点。',
    ],
  },
  gossip_peer_silent: {
    patterns: [/Closing connection to Endpoint: /, /Haven't heard from \[[\d ]+\] for/],
    isAmbiguous: true,
    example: "Haven't heard from [179 216 220 135] for 27.4s",
    title: ['A peer no longer hears from another', '节点不再收到另一个节点的消息'],
    cause: [
      'The connection to another peer broke, or no alive message from it arrived within `peer.gossip.aliveExpirationTimeout`. That peer is down, frozen or cut off, or this peer was.',
      '与另一个节点的连接中断，或在 `peer.gossip.aliveExpirationTimeout` 内未收到其存活消息。对方已停止、卡住或连接中断，或者此节点曾经如此。',
    ],
    remedy: [
      'The next line “Closing connection to” names the other peer. Check that peer.',
      '随后的“Closing connection to”一行给出了对方节点，请检查它。',
    ],
  },
};
