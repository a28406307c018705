import { defineTexts } from '#trace/texts/templates.ts';

export const TEXTS = defineTexts('preflight.release', {
  notARelease: [
    '{wanted} is not a release of Fabric. Write its number, such as {example}.',
    '{wanted} 不是 Fabric 的版本。请填写版本号，例如 {example}。',
  ],
  harmful: ['A change to Fabric {release} would do harm.', '改用 Fabric {release} 会造成损害。'],
  warnings: [
    'FTL found no certain harm in a change to Fabric {release}, but read the warnings.',
    'FTL 未发现改用 Fabric {release} 会造成确定的损害，但请阅读警告。',
  ],
  no_harm_found: ['FTL found no harm in a change to Fabric {release}.', 'FTL 未发现改用 Fabric {release} 会造成损害。'],
  unknown: [
    'FTL cannot tell what a change to Fabric {release} would break.',
    'FTL 无法判断改用 Fabric {release} 会破坏什么。',
  ],
  unknownTarget: [
    'FTL does not know this release, and has judged only a change to {known}.',
    'FTL 不了解此版本，仅判断了改用 {known} 的影响。',
  ],
  noEvidence: [
    'FTL has neither a channel’s configuration nor a node’s start. Give it blocks and logs.',
    'FTL 既没有通道配置，也没有节点的启动记录。请提供区块和日志。',
  ],
  alreadyRun: ['All known Go nodes already run it.', '所有已知的 Go 节点都已运行该版本。'],
  onlyOwnNodes: ['All known nodes are FTL’s own.', '所有已知节点都是 FTL 自己的节点。'],
  security: ['Security: {words}.', '安全：{words}。'],
  defect: ['Defect: {words}.', '缺陷：{words}。'],
  faultsReturn: [
    '{count} known faults that the nodes’ releases have fixed would return.',
    '节点当前版本已修复的 {count} 个已知缺陷将重新出现。',
    'A known fault that the nodes’ releases have fixed would return.',
  ],

  submitDenied: [
    'Gateways would refuse the submissions of {who} on {channel}, because it does not satisfy {policy}, which the ACL gateway/Submit requires.',
    '网关将拒绝 {who} 在 {channel} 上的提交，因为它不满足 ACL gateway/Submit 所要求的 {policy}。',
  ],
  usedGateway: ['It uses a gateway, and last submitted on {day}.', '它使用网关，最近一次提交是在 {day}。'],
  mayUseGateway: [
    'It last submitted on {day}. FTL cannot see whether it uses a gateway, or sends to the orderers itself.',
    '它最近一次提交是在 {day}。FTL 无法得知它是使用网关，还是自行发送给排序节点。',
  ],
  allowSubmit: [
    'Before the upgrade, admit it to {policy}, or give the ACL another policy.',
    '请在升级前让它满足 {policy}，或为该 ACL 指定其他策略。',
  ],
  moreDenied: [
    '{count} more identities do not satisfy {policy} on {channel}. FTL has not looked up their transactions.',
    '在 {channel} 上还有 {count} 个身份不满足 {policy}。FTL 未查找它们的交易。',
    'One more identity does not satisfy {policy} on {channel}. FTL has not looked up its transactions.',
  ],
  noCallers: [
    'FTL has no transactions of {channel}, so it cannot judge its callers by the ACL gateway/Submit.',
    'FTL 没有 {channel} 的交易，因此无法按 ACL gateway/Submit 判断其调用方。',
  ],
  anonymousCallers: [
    'The Idemix callers of {channel} are not judged by the ACL gateway/Submit.',
    '未按 ACL gateway/Submit 判断 {channel} 的 Idemix 调用方。',
  ],

  streamsSeen: [
    '{who} had at least {count} {service} streams open at once on {day}.',
    '{who} 在 {day} 至少同时打开了 {count} 个 {service} 流。',
  ],
  peersNeed: [
    'The known peers need about {usual} Deliver streams of one orderer, and {afterFailure} after another orderer has failed.',
    '已知节点在一个排序节点上约需 {usual} 个 Deliver 流，另一个排序节点故障后则需 {afterFailure} 个。',
  ],
  peersNeedOfOne: [
    'The known peers need {usual} Deliver streams of the only orderer.',
    '已知节点在唯一的排序节点上需要 {usual} 个 Deliver 流。',
  ],
  headersNeeded: [
    'The known peers of BFT channels need about {count} streams of block headers from one orderer.',
    'BFT 通道的已知节点在一个排序节点上约需 {count} 个区块头流。',
  ],
  refusedAbove: [
    'An orderer would refuse the streams above {limit} ({setting}).',
    '排序节点将拒绝超过 {limit} 个的流（{setting}）。',
  ],
  nearLimit: ['That is close to the limit of {limit} ({setting}).', '这已接近 {limit} 的上限（{setting}）。'],
  silentAbove: [
    'If {limit} streams have not sent their first message, an orderer would refuse all further submissions ({setting}).',
    '若有 {limit} 个流尚未发送第一条消息，排序节点将拒绝之后的所有提交（{setting}）。',
  ],
  mayBeHeaders: [
    'With BFT, some of them only follow headers, and have a limit of their own.',
    '使用 BFT 时，其中一部分只跟踪区块头，另有单独的上限。',
  ],
  raisePool: [
    'Raise the limit together with the upgrade, and not before it, because an older orderer does not start with the key in its file.',
    '请在升级的同时提高上限，不要提前，因为旧版排序节点的文件中有该键时无法启动。',
  ],
  measuredStreams: [
    'Streams are judged by the stored metrics, the logs and the known peers. Bursts between two scrapes and the streams of one connection are not judged.',
    '流的数量依据已存储的指标、日志和已知节点判断。未判断两次抓取之间的突发，以及单个连接上的流数量。',
  ],
  unseenStreams: [
    'FTL lacks the metrics of some orderers, so it counts only their Deliver streams that have ended, and those of the known peers. Other listeners and Broadcast streams are not judged.',
    'FTL 缺少部分排序节点的指标，因此只统计了其已结束的 Deliver 流和已知节点所需的流。未判断其他监听方和 Broadcast 流。',
  ],

  tooLarge: [
    'The peers with the lowest limit would refuse to endorse {call} of {name} on {channel}, as in transaction {txId}. Its read-write set exceeds {limit} bytes ({setting}).',
    '上限最低的 Peer 节点将拒绝为 {channel} 上 {name} 的 {call} 背书，例如交易 {txId}。其读写集超过 {limit} 字节（{setting}）。',
  ],
  mayBeTooLarge: [
    'The read-write set of {call} of {name} on {channel} may exceed {limit} bytes ({setting}), as in transaction {txId}. The peers with this limit would then refuse to endorse it.',
    '{channel} 上 {name} 的 {call} 的读写集可能超过 {limit} 字节（{setting}），例如交易 {txId}。届时使用该上限的 Peer 节点将拒绝为其背书。',
  ],
  simulations: [
    'FTL compared {count} read-write sets from each channel’s last active week with {setting}. Rarer calls, queries, private values and the results of range queries are not judged.',
    'FTL 将各通道最近活跃一周内的 {count} 个读写集与 {setting} 作了比较。未判断更少见的调用、查询、私有数据值和范围查询的结果。',
  ],
  packages: [
    'FTL does not see chaincode packages. Peers would refuse one that unpacks to more than 256 MiB.',
    'FTL 看不到链码包。节点将拒绝解压后超过 256 MiB 的链码包。',
  ],

  capability: [
    'Channel {channel} has the capability {name}, which Fabric {release} lacks. Its nodes could not run the channel.',
    '通道 {channel} 启用了能力 {name}，而 Fabric {release} 不支持。该版本的节点无法运行此通道。',
  ],
  negativeTick: [
    'Channel {channel} has a negative TickInterval, so its orderers would crash at their next start. Correct it with an update first.',
    '通道 {channel} 的 TickInterval 为负数，其排序节点将在下次启动时崩溃。请先通过配置更新修正。',
  ],
  oldConsensus: [
    'Channel {channel} uses the consensus type {type}, which Fabric 3 lacks. Migrate it to Raft first.',
    '通道 {channel} 使用 {type} 共识，而 Fabric 3 不支持。请先迁移到 Raft。',
  ],
  systemChannel: [
    '{nodes} would not start with General.BootstrapMethod file. Remove the system channel on Fabric 2.5 first, and set the method to none.',
    '{nodes} 在 General.BootstrapMethod 为 file 时将无法启动。请先在 Fabric 2.5 上移除系统通道，并将其设为 none。',
  ],
  legacyChannel: [
    'Channel {channel} uses the chaincode lifecycle of Fabric 1, which Fabric 3 lacks. Enable the application capability V2_0, and define its chaincodes again.',
    '通道 {channel} 使用 Fabric 1 的链码生命周期，而 Fabric 3 不支持。请启用应用能力 V2_0，并重新定义其链码。',
  ],
  legacyChaincode: [
    'FTL has no definition of the chaincode {name} on {channel}. If it was instantiated with the lifecycle of Fabric 1, Fabric 3 does not run it.',
    'FTL 没有 {channel} 上链码 {name} 的定义。如果它是按 Fabric 1 的生命周期实例化的，Fabric 3 不会运行它。',
  ],
  timeWindow: [
    'With the sample file of Fabric 3, a peer refuses proposals of clients whose clock is off by more than peer.authentication.timewindow.',
    '使用 Fabric 3 的示例文件时，若客户端时钟偏差超过 peer.authentication.timewindow，节点将拒绝其提案。',
  ],
  bootstrapDefault: [
    'Before Fabric 3, an orderer without a system channel needs General.BootstrapMethod none and ChannelParticipation.Enabled true. Set both explicitly, because the defaults differ.',
    '在 Fabric 3 之前，没有系统通道的排序节点需要将 General.BootstrapMethod 设为 none，并将 ChannelParticipation.Enabled 设为 true。由于默认值不同，请显式设置这两项。',
  ],
  stricterYaml: [
    'The nodes would refuse a repeated key in {file}, and would no longer read yes and on as true. ftl doctor checks the files, if their Compose file names the new release.',
    '{file} 中有重复的键时节点将无法启动，yes 和 on 也不再表示 true。若 Compose 文件写明了新版本，ftl doctor 可以检查这些文件。',
  ],
  noGateway: [
    'Peers before Fabric 2.4 have no gateway, so applications that use the Fabric Gateway client API would stop working.',
    'Fabric 2.4 之前的节点没有网关，使用 Fabric Gateway 客户端 API 的应用将无法工作。',
  ],
  noParticipation: [
    'Orderers before Fabric 2.3 need a system channel, and osnadmin does not work with them.',
    'Fabric 2.3 之前的排序节点需要系统通道，且不支持 osnadmin。',
  ],
  refusedConfig: [
    'Fabric {release} refuses the current configuration of {channel} in block {block} ({reason}). Its nodes could not run the channel. Correct it with an update first.',
    'Fabric {release} 拒绝 {channel} 在区块 {block} 中的当前配置（{reason}）。该版本的节点无法运行此通道。请先通过配置更新修正。',
  ],
  refusedEarlier: [
    'Fabric {release} refuses an earlier configuration of {channel} in block {block} ({reason}). A node that replays the channel from before that block would stop there. Let new peers join from a snapshot.',
    'Fabric {release} 拒绝 {channel} 在区块 {block} 中的早期配置（{reason}）。从该区块之前重放通道的节点将停在那里。请让新节点通过快照加入。',
  ],
  idemixWithV3: [
    'Channel {channel} has an Idemix organisation and the capability V3_0. Fabric {release} refuses such a configuration.',
    '通道 {channel} 同时包含 Idemix 组织和能力 V3_0。Fabric {release} 拒绝这样的配置。',
  ],
  mixedVerdicts: [
    'Peers of 3.1.6 and of older releases judge some crafted transactions differently, which would split their ledgers. Change all peers of a channel close together.',
    '3.1.6 与更早版本的节点对某些特制交易的判定不同，这会使账本产生分歧。请在短时间内更换一个通道的所有节点。',
  ],
  mixedIdemix: [
    'Idemix is in use on {channels}. Only 3.1.6 checks that a proof belongs to its signer and has the MSP’s epoch, so peers of a mixed channel can disagree about such transactions.',
    '{channels} 使用了 Idemix。只有 3.1.6 会检查证明是否属于其签名者且具有 MSP 的纪元，因此混合版本通道中的节点对此类交易的判定可能不一致。',
  ],
  mixedCouchDb: [
    'With CouchDB, 3.1.6 and older releases return different bytes for JSON values with a repeated field, invalid Unicode or U+2028. Their endorsements of such values would not match.',
    '使用 CouchDB 时，对于含重复字段、无效 Unicode 或 U+2028 的 JSON 值，3.1.6 与更早版本返回的字节不同，其背书将不一致。',
  ],
  missingConfigs: [
    'FTL lacks {count} earlier configurations of {channel}.',
    'FTL 缺少 {channel} 的 {count} 个早期配置。',
    'FTL lacks an earlier configuration of {channel}.',
  ],

  withValue: ['{name} = {value}', '{name} = {value}'],
  fromTo: ['{name} from {before} to {after}', '{name} 从 {before} 变为 {after}'],
  refusedKeys: [
    'Fabric {release} lacks {keys}, for which {nodes} had other values than the defaults. An orderer does not start with such a key in its file, and ignores such a variable.',
    'Fabric {release} 没有 {keys}，而 {nodes} 对其使用了非默认值。文件中有此类键时排序节点无法启动，此类环境变量则会被忽略。',
  ],
  perhapsRefusedKeys: [
    'Fabric {release} lacks {keys}. Check the files of {nodes} with ftl doctor, because an orderer does not start with such a key in its file.',
    'Fabric {release} 没有 {keys}。文件中有此类键时排序节点无法启动，请用 ftl doctor 检查 {nodes} 的文件。',
  ],
  ignoredKeys: ['On {nodes}, Fabric {release} would ignore {keys}.', '在 {nodes} 上，Fabric {release} 将忽略 {keys}。'],
  awakenedKeys: [
    'On {nodes}, settings that have no effect now would take effect: {keys}.',
    '在 {nodes} 上，目前无效的设置将开始生效：{keys}。',
  ],
  newDefaults: ['New defaults on {nodes}: {keys}.', '{nodes} 上新增的默认值：{keys}。'],
  changedDefaults: ['On {nodes}, defaults would change: {keys}.', '在 {nodes} 上，默认值将改变：{keys}。'],
  changedSamples: [
    'On {nodes}, values would change if they come from the image’s sample file: {keys}.',
    '在 {nodes} 上，若以下值来自镜像的示例文件，则会改变：{keys}。',
  ],

  unknownRelease: [
    'FTL does not know the release of {nodes}. It needs a log with a start, and a development build names no release.',
    'FTL 不知道 {nodes} 的版本。这需要包含启动过程的日志，且开发构建不会标明版本。',
  ],
  foreignRelease: ['FTL does not know what the release of {nodes} changes.', 'FTL 不了解 {nodes} 所运行版本的变化。'],
  unknownSettings: [
    'FTL does not have the settings of {nodes}, and assumes the defaults.',
    'FTL 没有 {nodes} 的设置，假定其使用默认值。',
  ],
  ownNodes: ['FTL’s own nodes keep their program: {nodes}.', 'FTL 自己的节点不更换程序：{nodes}。'],
  unreadChannels: [
    'FTL lacks a configuration of {channels} that it can load. Give it the blocks.',
    'FTL 缺少 {channels} 可加载的配置。请提供其区块。',
  ],
  limited: [
    'Only what your account may see is judged, without the nodes’ releases and settings.',
    '仅判断了您的账户可见的内容，不包括节点的版本和设置。',
  ],
  unseen: [
    'Nodes, channels and callers that FTL has not seen are not judged, nor are chaincode builds, images and the restarts themselves. Read the release notes of {release} too.',
    '未判断 FTL 未见过的节点、通道和调用方，也未判断链码构建、镜像以及重启本身。另请阅读 {release} 的发行说明。',
  ],
});
