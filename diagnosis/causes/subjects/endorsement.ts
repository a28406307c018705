import {
  CHAINCODE_MISSING,
  CHAINCODE_NAME_WRONG,
  CHANNEL_NOT_JOINED,
  PEERS_UNKNOWN,
  PEER_DOWN,
} from '../commonAlternatives.ts';
import { REPLAY_TWICE } from '#trace/texts/replayAdvice.ts';
import type { Subject } from '../entry.ts';
import { APPLICATIONS, FABRIC_PROGRAMS, NODE_PROGRAMS } from '../programs.ts';

export const ENDORSEMENT: Subject = {
  no_anchor_peers: {
    patterns: [/No configured anchor peers of \S+ for channel (?<channel>\S+)/],
    unless: /Learning about the configured anchor peers/,
    incident: 'misconfiguration',
    example: 'No configured anchor peers of BakeryMSP for channel grain to learn about',
    title: ['An organisation has no anchor peer', '组织没有锚节点'],
    cause: [
      'The configuration of channel {channel} lacks an organisation’s anchor peers. If no organisation has one, peers do not learn of other organisations’ peers, and the gateway cannot collect their endorsements.',
      '通道 {channel} 的配置缺少某个组织的锚节点。若所有组织都没有锚节点，节点就无法得知其他组织的节点，网关也无法收集它们的背书。',
    ],
    remedy: [
      'Add `AnchorPeers` for each organisation with a configuration update, and set `CORE_PEER_GOSSIP_EXTERNALENDPOINT` on the peers.',
      '请通过配置更新为每个组织添加 `AnchorPeers`，并在节点上设置 `CORE_PEER_GOSSIP_EXTERNALENDPOINT`。',
    ],
  },
  no_peer_combination: {
    patterns: [
      /no peer combination can satisfy the endorsement policy/,
      /no combination of peers can be derived/,
      /cannot satisfy any principal combination/,
      /no endorsement plan available/,
      /failed to select a set of endorsers that satisfy the endorsement policy/,
      /no endorsement combination can be satisfied/,
    ],
    rank: 'general',
    incident: 'misconfiguration',
    isAmbiguous: true,
    example:
      '9 FAILED_PRECONDITION: no combination of peers can be derived which satisfy the endorsement policy: no peer combination can satisfy the endorsement policy',
    title: ['The known peers cannot satisfy the endorsement policy', '已知节点无法满足背书策略'],
    cause: [
      'The peer does not know enough peers with this chaincode to satisfy the endorsement policy. The channel has no anchor peers, a needed peer has no external endpoint, is down, is cut off or lacks the chaincode, or the policy names an organisation or role that no peer has.',
      '该节点所知的装有此链码的节点不足以满足背书策略。通道没有锚节点，所需节点没有外部端点、已停止或未安装链码，或者策略指定了任何节点都不具备的组织或角色。',
    ],
    remedy: [
      '`discover peers --channel CHANNEL` shows the peers that it knows, with their chaincodes. If other organisations are missing, add `AnchorPeers` to the channel configuration and set `CORE_PEER_GOSSIP_EXTERNALENDPOINT`. If the chaincode is missing, install and approve it there.',
      '`discover peers --channel CHANNEL` 显示它所知的节点及其链码。若缺少其他组织，请在通道配置中添加 `AnchorPeers` 并设置 `CORE_PEER_GOSSIP_EXTERNALENDPOINT`。若缺少链码，请在相应节点上安装并批准。',
    ],
    possibleDefects: [
      {
        affected: ['2.2.0 - 2.2.4', '2.3.0 - 2.4.1'],
        fixedIn: ['2.2.5', '2.4.2'],
        words: ['discovery overlooks some combinations of endorsers', '服务发现会遗漏部分背书节点组合'],
      },
    ],
    alternatives: [
      PEERS_UNKNOWN,
      PEER_DOWN,
      CHAINCODE_MISSING,
      {
        cause: [
          'The policy names an organisation or a role that no peer has.',
          '策略指定了没有任何节点具备的组织或角色。',
        ],
        test: [
          '`discover peers --channel CHANNEL` lists all peers with the chaincode, but their MSP IDs or roles differ from the policy’s.',
          '`discover peers --channel CHANNEL` 列出了所有节点及该链码，但其 MSP ID 或角色与策略中的不同。',
        ],
        remedy: ['Approve and commit a definition with the corrected policy.', '请批准并提交带有正确策略的链码定义。'],
      },
    ],
  },
  endorsements_differ: {
    patterns: [
      /^(?:(?:read|write) value|chaincode response) mismatch/,
      /ProposalResponsePayloads do not match/,
      /Proposal response mismatch/,
      /Peer endorsements do not match/,
      /proposal responses have \d+ inconsistent groups/,
      /ENDORSEMENT_MISMATCH|responses from endorsers do not match/,
    ],
    isAmbiguous: true,
    example: '10 ABORTED: failed to collect enough transaction endorsements: ProposalResponsePayloads do not match',
    title: ['The endorsers returned different results', '背书节点返回了不同的结果'],
    cause: [
      'The endorsers read different versions of a key, because one had not committed the latest block yet. Or the chaincode is not deterministic, or differs between the peers.',
      '背书节点读到了某个键的不同版本，因为其中一个尚未提交最新区块。或者链码不是确定性的，或在各节点上不同。',
    ],
    remedy: [
      `Try again. If it always fails, remove clocks, random numbers and map iteration order from the chaincode’s results. The gateway peer logs the difference under \`gateway.responsechecker\`. ${REPLAY_TWICE.en}`,
      `请重试。若总是失败，请使链码的结果不依赖时钟、随机数和映射的顺序。网关节点会在 \`gateway.responsechecker\` 下记录差异。${REPLAY_TWICE.zh}`,
    ],
    alternatives: [
      {
        cause: ['One endorser had not committed the latest block yet.', '某个背书节点尚未提交最新的区块。'],
        test: [
          'The same call succeeds when you repeat it, or `peer channel getinfo` shows different heights.',
          '重复同一调用即可成功，或 `peer channel getinfo` 显示的高度不同。',
        ],
        remedy: [
          'Try again. If a peer stays behind, check its connection to the orderers.',
          '请重试。若某个节点持续落后，请检查它与排序节点的连接。',
        ],
      },
      {
        cause: ['The chaincode is not deterministic.', '链码不具有确定性。'],
        test: [
          '`ftl replay CHAINCODE --twice --blocks LEDGER --path ./chaincode` names a function whose results differ. The gateway peer logs the difference under `gateway.responsechecker`.',
          '`ftl replay CHAINCODE --twice --blocks LEDGER --path ./chaincode` 指出了结果不同的函数。网关节点在 `gateway.responsechecker` 下记录差异。',
        ],
        remedy: [
          'Remove clocks, random numbers and map iteration order from the chaincode’s results.',
          '请使链码的结果不依赖时钟、随机数和映射的遍历顺序。',
        ],
      },
      {
        cause: ['The peers run different code.', '各节点运行的代码不同。'],
        test: [
          'The packages that `peer lifecycle chaincode queryapproved` shows for the organisations, or the images of their chaincode services, were built from different sources.',
          '`peer lifecycle chaincode queryapproved` 显示的各组织的链码包或其链码服务的镜像由不同的源代码构建。',
        ],
        remedy: ['Run the same code in all organisations.', '请在所有组织中运行相同的代码。'],
      },
      {
        cause: ['A setting differs between the peers.', '各节点的某项设置不同。'],
        test: [
          'The peers have different values of a setting that limits results, such as `ledger.state.totalQueryLimit`.',
          '各节点上某项限制结果的设置取值不同，例如 `ledger.state.totalQueryLimit`。',
        ],
        remedy: ['Give the setting the same value on all endorsers.', '请在所有背书节点上为该设置使用相同的值。'],
      },
    ],
  },
  endorsement_failed: {
    patterns: [
      /failed to (?:endorse|evaluate) transaction, see attached details/,
      /failed to collect enough transaction endorsements/,
      /No valid responses from any peers/,
      /endorsement failure during (?:invoke|query)/,
    ],
    rank: 'phrase',
    example: '10 ABORTED: failed to endorse transaction, see attached details for more info',
    title: ['A peer did not endorse the proposal', '节点未为提案背书'],
    cause: [
      'A peer returned an error or could not be reached, so this call submitted nothing. The reason is in that peer’s own message, which often comes from the chaincode.',
      '某个节点返回了错误或无法访问，因此本次调用未提交任何内容。原因在该节点自己的消息中，通常来自链码。',
    ],
    remedy: [
      'Read each peer’s message. The gateway clients have them in `error.details` (Node.js), `getDetails()` (Java) and `status.Convert(err).Details()` (Go). The peers also log them.',
      '请查看每个节点的消息。网关客户端在 `error.details`（Node.js）、`getDetails()`（Java）和 `status.Convert(err).Details()`（Go）中提供这些消息。节点也会将其写入日志。',
    ],
    remedies: [
      [
        ['nodeSdk', 'javaSdk', 'goSdk', 'pythonSdk'],
        'Read each peer’s message, which follows in the SDK’s error. The peers also log them.',
        '请阅读 SDK 错误中随后给出的每个节点的消息。节点也会记录这些消息。',
      ],
    ],
  },
  endorsers_unavailable: {
    patterns: [
      /no peers available to evaluate chaincode/,
      /failed to find any endorsing peers for org\(s\)/,
      /required chaincodes are not installed on sufficient peers/,
      /no endorsers found in the gateway's organization/,
      /Peer \S+ is not running chaincode/,
    ],
    incident: 'chaincode_unavailable',
    isAmbiguous: true,
    example: '9 FAILED_PRECONDITION: no peers available to evaluate chaincode basic in channel trade',
    title: ['The gateway found no peer to run the chaincode', '网关未找到可运行该链码的节点'],
    cause: [
      'The gateway knew too few suitable peers. They are down, cut off or not known through gossip, the call names a wrong chaincode or organisation, or the chaincode is not installed and approved there.',
      '网关已知的合适节点太少。这些节点已停机、连接中断或未通过 gossip 被发现，或调用指定的链码或组织有误，或链码未在其上安装并批准。',
    ],
    details: [
      [
        /endorsing peers for org\(s\): (?<organizations>[\w.-]+(?:, [\w.-]+)*)/,
        'It found no such peer in {organizations}.',
        '它在 {organizations} 中未找到这样的节点。',
      ],
    ],
    remedy: [
      'Check the name with `peer lifecycle chaincode querycommitted`, and the peers and their chaincodes with `discover peers --channel CHANNEL`.',
      '请用 `peer lifecycle chaincode querycommitted` 检查名称，用 `discover peers --channel CHANNEL` 检查节点及其链码。',
    ],
    possibleDefects: [
      {
        when: /not installed on sufficient/,
        affected: ['2.2.0'],
        fixedIn: ['2.2.1'],
        words: ['discovery overlooks chaincodes of the old lifecycle', '服务发现会遗漏按旧生命周期安装的链码'],
      },
    ],
    alternatives: [CHAINCODE_NAME_WRONG, CHAINCODE_MISSING, PEER_DOWN, PEERS_UNKNOWN],
  },
  descriptor_failed: {
    patterns: [/failed constructing descriptor for chaincode/, /failed to find any endorsers for chaincode/],
    rank: 'symptom',
    example: 'DiscoveryService: basic error: failed constructing descriptor for chaincodes:<name:"basic" >',
    title: ['Discovery found no endorsement plan', '服务发现未找到背书方案'],
    cause: [
      'The chaincode is not committed under this name, or the peers known to have it cannot satisfy its policy. Missing anchor peers or external endpoints are common reasons.',
      '链码未以此名称提交，或已知装有它的节点无法满足其策略。常见原因是缺少锚节点或外部端点。',
    ],
    remedy: [
      'The matching line in the peer’s log ends with the reason. Check `peer lifecycle chaincode querycommitted` and `discover peers --channel CHANNEL`.',
      '节点日志中同一行的末尾给出了原因。请检查 `peer lifecycle chaincode querycommitted` 和 `discover peers --channel CHANNEL`。',
    ],
    alternatives: [CHAINCODE_NAME_WRONG, CHAINCODE_MISSING, PEERS_UNKNOWN],
  },
  peer_lacks_channel: {
    patterns: [
      /channel (?<channel>[a-z][a-z\d.-]*) not found/,
      /could not get last config for channel (?<channel>[a-z][a-z\d.-]*)/,
      /Invalid chain ID, (?<channel>[a-z][a-z\d.-]*)/,
      /Unknown channel ID, (?<channel>[a-z][a-z\d.-]*)/,
      /channel (?<channel>[a-z][a-z\d.-]*) (?:doesn't|does not) exist\b/,
    ],
    unless: /channel does not exist/,
    programs: FABRIC_PROGRAMS,
    example: "error validating proposal: channel 'trade' not found",
    title: ['The peer does not have the channel', '节点没有该通道'],
    cause: [
      'The peer does not have the channel {channel}. It has not joined the channel, it has lost the ledger or could not open it, or the channel’s name is wrong.',
      '节点没有通道 {channel}。它尚未加入、账本已丢失或无法打开，或者名称有误。',
    ],
    remedy: [
      'Check with `peer channel list`. Fetch the genesis block with `peer channel fetch 0`, and run `peer channel join`.',
      '请用 `peer channel list` 检查。用 `peer channel fetch 0` 获取创世区块，然后运行 `peer channel join`。',
    ],
    alternatives: [
      CHANNEL_NOT_JOINED,
      {
        cause: [
          'The peer had joined the channel, but lost its ledger or could not open it.',
          '节点曾加入该通道，但丢失了账本或无法打开它。',
        ],
        test: [
          '`ledgersData/chains/chains` under `peer.fileSystemPath` lacks the channel, or the peer logged “Failed to load ledger” at its start.',
          '`peer.fileSystemPath` 下的 `ledgersData/chains/chains` 中没有该通道，或节点启动时记录了“Failed to load ledger”。',
        ],
        remedy: [
          'Mount the peer’s volume, or remove the reason that the log gives, and restart the peer.',
          '请挂载节点的卷，或排除日志给出的原因，然后重启节点。',
        ],
      },
    ],
  },
  no_orderer_known: {
    patterns: [/no orderer nodes available/, /no endpoints currently defined/, /no orderer endpoints/],
    incident: 'misconfiguration',
    isAmbiguous: true,
    example: '14 UNAVAILABLE: no orderer nodes available',
    title: ['No orderer is known', '没有已知的排序节点'],
    cause: [
      'There is no orderer to call. The channel configuration has no orderer endpoints, or no connection to them could be set up.',
      '没有可调用的排序节点。通道配置中没有排序节点端点，或无法与它们建立连接。',
    ],
    remedy: [
      'Set `OrdererEndpoints` of each orderer organisation (`Endpoints` in the channel configuration). Look for “Failed to connect to orderer” in the peer’s log.',
      '请设置每个排序组织的 `OrdererEndpoints`（通道配置中为 `Endpoints`）。在节点日志中查找“Failed to connect to orderer”。',
    ],
  },
  gateway_missing: {
    patterns: [/unknown service gateway\.Gateway/, /Discovery service must be enabled for embedded gateway/],
    example: '12 UNIMPLEMENTED: unknown service gateway.Gateway',
    title: ['The node has no gateway', '该节点没有网关'],
    cause: [
      'The address belongs to a peer older than 2.4, to a peer whose gateway is disabled, or to an orderer.',
      '该地址属于低于 2.4 的节点、已禁用网关的节点，或排序节点。',
    ],
    remedy: [
      'Connect to a peer of 2.4 or newer with `peer.gateway.enabled` and `peer.discovery.enabled`.',
      '请连接 2.4 或更高版本、且启用了 `peer.gateway.enabled` 和 `peer.discovery.enabled` 的节点。',
    ],
    alternatives: [
      {
        cause: ['The address belongs to an orderer.', '该地址属于排序节点。'],
        test: ['`peer channel list` at that address fails too.', '对该地址执行 `peer channel list` 也失败。'],
        remedy: ['Connect to a peer.', '请连接到节点。'],
      },
      {
        cause: ['The peer is older than 2.4.', '节点版本低于 2.4。'],
        test: [
          '`peer version` on its machine shows an older release.',
          '在其机器上执行 `peer version` 显示较旧的版本。',
        ],
        remedy: ['Upgrade the peer.', '请升级节点。'],
      },
      {
        cause: ['The peer’s gateway is disabled.', '节点的网关未启用。'],
        test: [
          '`peer.gateway.enabled` or `peer.discovery.enabled` is false, or missing in an old `core.yaml`.',
          '`peer.gateway.enabled` 或 `peer.discovery.enabled` 为 false，或在旧的 `core.yaml` 中缺失。',
        ],
        remedy: ['Enable both, and restart the peer.', '请启用两者并重启节点。'],
      },
    ],
  },
  service_unknown: {
    patterns: [/unknown service (?<service>(?:protos|orderer|discovery|gossip)\.\w+)/],
    example: 'rpc error: code = Unimplemented desc = unknown service protos.Endorser',
    title: ['The address belongs to a different kind of node', '该地址属于另一类节点'],
    cause: [
      'The server does not offer {service}. A peer’s and an orderer’s address or port are probably mixed up.',
      '该服务器不提供 {service}。很可能混淆了节点与排序节点的地址或端口。',
    ],
    remedy: [
      'Give the orderer’s address in `-o`, and the peer’s in `CORE_PEER_ADDRESS` or `--peerAddresses`. The chaincode port is not the peer’s port.',
      '请在 `-o` 中给出排序节点地址，在 `CORE_PEER_ADDRESS` 或 `--peerAddresses` 中给出节点地址。链码端口不是节点端口。',
    ],
    remedies: [
      [
        NODE_PROGRAMS,
        'Check the addresses of orderers and anchor peers in the channel configuration, and the peers’ gossip endpoints. The chaincode port is not the peer’s port.',
        '请检查通道配置中排序节点和锚节点的地址，以及各节点的 gossip 端点。链码端口不是节点的端口。',
      ],
      [
        APPLICATIONS,
        'Check which node listens at the address that the application calls. The chaincode port is not the peer’s port.',
        '请检查应用程序所调用的地址上是哪个节点。链码端口不是节点的端口。',
      ],
    ],
  },
  endorsement_timeout: {
    patterns: [/endorsement timeout expired/, /evaluate timeout expired/, /(?:Endorse|Evaluate) call timed out/],
    rank: 'general',
    isAmbiguous: true,
    example: '4 DEADLINE_EXCEEDED: endorsement timeout expired while collecting first endorsement',
    title: ['An endorser did not answer in time', '背书节点未及时响应'],
    cause: [
      'The gateway got no answer from an endorser before the deadline. The chaincode or its state database is slow, the chaincode was just being started, or the peer is frozen or cut off. Nothing was submitted.',
      '网关在截止时间前未收到背书节点的应答。链码或其状态数据库较慢，链码正在启动，或节点已冻结或连接中断。没有提交任何内容。',
    ],
    remedy: [
      'Try again, and check the endorsers’ logs. The limits are the client’s deadline and `peer.gateway.endorsementTimeout`.',
      '请重试，并检查背书节点的日志。时限为客户端的截止时间和 `peer.gateway.endorsementTimeout`。',
    ],
  },
  transaction_id_wrong: {
    patterns: [/incorrectly computed txid/, /invalid txid\. got/],
    example: "error validating proposal: incorrectly computed txid '5e0c' -- expected 'a8b7'",
    title: ['The transaction ID is computed incorrectly', '交易 ID 计算有误'],
    cause: [
      'The ID must be the SHA-256 hash of the nonce and the creator, and this one is not.',
      '交易 ID 必须是随机数与创建者的 SHA-256 哈希，而此 ID 不是。',
    ],
    remedy: [
      'Let the client library create the ID, with the same identity that signs the proposal.',
      '请让客户端库使用为提案签名的同一身份来生成 ID。',
    ],
  },
  endorsers_down: {
    patterns: [/due to unavailability of peers: \[(?<peers>[^\]]+)\]/],
    isAmbiguous: true,
    example:
      'failed to select a set of endorsers that satisfy the endorsement policy due to unavailability of peers: [peer0.org2.example.com:9051]',
    title: ['The gateway cannot reach required endorsers', '网关无法连接所需的背书节点'],
    cause: [
      'The policy requires these peers, which the gateway knows but is not connected to: {peers}.',
      '策略需要一些网关已知但无法连接的节点：{peers}。',
    ],
    remedy: [
      'Check that they run, and that the gateway peer can reach them at these addresses with TLS.',
      '请检查它们是否在运行，以及网关节点能否通过这些地址以 TLS 连接它们。',
    ],
  },
  endorser_returned_error: {
    patterns: [
      /resulted in chaincode \S+ response status 500/,
      /status[:=] ?500,? message[:=] ?\S/,
      /Chaincode status Code: \(500\) UNKNOWN\. Description: \S/,
    ],
    rank: 'phrase',
    example: 'endorsement failure during query. response: status:500 message:"the asset asset7 does not exist"',
    title: ['The peer answered with an error', '节点返回了错误'],
    cause: [
      'The peer answered with status 500. The status does not say whether the peer, the chaincode or one of its libraries failed.',
      '节点返回了状态 500。该状态没有说明失败的是节点、链码还是链码所用的库。',
    ],
    remedy: [
      'The caller received the error’s text. Look for it in the peer’s log, and in the source of the chaincode and its libraries.',
      '调用方收到了错误文本。请在节点日志以及链码及其所用库的源代码中查找它。',
    ],
  },
  transaction_running: {
    patterns: [/txid: \S+\(\S*\) exists/],
    isRoutine: true,
    example: 'failed to execute transaction 5e0cf7bd: error sending: txid: 5e0cf7bd(trade) exists',
    title: ['The chaincode is already executing this transaction', '链码已在执行此交易'],
    cause: [
      'The same proposal reached the peer twice at once, or a chaincode calls itself, directly or through another chaincode.',
      '同一提案同时两次到达节点，或链码直接或经由其他链码调用了自身。',
    ],
    remedy: [
      'List each peer only once, and use a new proposal for a retry. Within a chaincode, call its functions directly and not with `InvokeChaincode`.',
      '每个节点只列出一次，重试时请使用新的提案。在链码内部请直接调用其函数，而不要使用 `InvokeChaincode`。',
    ],
  },
};
