import { defineTexts } from '#trace/texts/templates.ts';

export const TEXTS = defineTexts('preflight', {
  withoutSignIn: ['test an update without signing in', '在未登录时测试配置更新'],
  unreadable: [
    'The file is not a configuration update, a configuration or a configuration block ({reason}). Give it as protobuf, base64 or the JSON of configtxlator.',
    '该文件不是配置更新、配置或配置区块（{reason}）。请提供 protobuf、base64 或 configtxlator 的 JSON。',
  ],
  otherKind: ['The file is not a configuration update. It is {kind}.', '该文件不是配置更新，而是{kind}。'],
  remedy: ['{remedy}.', '{remedy}。'],
  readWith: ['To read it, run `{command}`.', '如需读取，请运行 `{command}`。'],
  ordinaryBlock: [
    'The file is not a configuration update. It is block {block}, which holds transactions. Give the update first, and blocks after it.',
    '该文件不是配置更新，而是包含交易的区块 {block}。请先给出配置更新，再给出区块。',
  ],
  signatureWithoutUpdate: [
    'A signature covers the bytes of an update. Give that update instead of the modified configuration.',
    '签名针对的是配置更新的字节。请提供该配置更新，而不是修改后的配置。',
  ],
  otherUpdate: [
    'The bytes of this update differ from those of the first, so their signatures cannot be combined. Test one update at a time.',
    '此更新的字节与第一个更新不同，因此无法合并两者的签名。请一次只测试一个更新。',
  ],
  tooLarge: ['The file is larger than the limit of 8 MiB.', '文件超过 8 MiB 的上限。'],
  tooWide: [
    'The file has more than {count} fields, which is the limit. Give only the update, or split it into smaller updates.',
    '文件的字段数超过 {count} 的上限。请只提供配置更新，或将其拆分为较小的更新。',
  ],
  tooDeep: [
    'The file has more than {count} levels of nesting, which is the limit. Simplify its policies.',
    '文件的嵌套层数超过 {count} 的上限。请简化其中的策略。',
  ],
  tooManySignatures: [
    'The update has more than {count} signatures, which is the limit for its size. Give it with fewer signatures.',
    '该更新的签名数超过 {count}，这是此大小的更新的上限。请减少签名后再提供。',
  ],
  largeMsps: [
    'The file exceeds a limit for MSPs: {msps} MSPs, {certificatesOfMsp} certificates in one MSP, {certificates} in all, and {crlMebibytes} MiB of revocation lists. Give only the update, or split it into smaller updates.',
    '文件超出了 MSP 的上限：{msps} 个 MSP、单个 MSP {certificatesOfMsp} 张证书、总计 {certificates} 张证书，以及 {crlMebibytes} MiB 的吊销列表。请只提供配置更新，或将其拆分为较小的更新。',
  ],
  whichChannel: ['The file names no channel. Choose one (--channel).', '文件未指明通道。请选择通道（--channel）。'],
  noConfig: [
    'The whole configuration of channel {channel} is not available. Check the name (known: {known}), or give FTL the blocks of the channel (ftl import). Blocks that an earlier release has read must be read again.',
    '无法获得通道 {channel} 的完整配置。请检查名称（已知：{known}），或向 FTL 提供该通道的区块（ftl import）。旧版本读取过的区块需要重新读取。',
  ],
  sm3: [
    'Channel {channel} uses SM3. FTL cannot judge changes of channels with SM2 and SM3, because it cannot check their certificates and signatures.',
    '通道 {channel} 使用 SM3。FTL 无法验证 SM2 和 SM3 通道的证书和签名，因此无法判断其变更。',
  ],
  unloadable: [
    'FTL has the configuration of channel {channel}, but cannot load it ({reason}).',
    'FTL 已有通道 {channel} 的配置，但无法加载（{reason}）。',
  ],
  laterConfig: [
    'The file is based on a later configuration of {channel} than FTL has. Peers get no blocks in maintenance mode, so fetch the configuration block from an orderer and give it to FTL.',
    '该文件基于的 {channel} 配置比 FTL 已有的更新。维护模式下节点收不到区块，请从排序节点获取配置区块并提供给 FTL。',
  ],

  accepted: ['Channel {channel} would accept this change.', '通道 {channel} 会接受此变更。'],
  needs_signatures: ['This change of {channel} needs more signatures.', '{channel} 的此变更还需要更多签名。'],
  refused: ['Channel {channel} would refuse this change.', '通道 {channel} 会拒绝此变更。'],
  alreadyApplied: ['This change is already in the configuration of {channel}.', '{channel} 的配置已包含此变更。'],
  unknown: ['FTL cannot tell whether {channel} would accept this change.', 'FTL 无法判断 {channel} 是否接受此变更。'],
  harm: ['The change is harmful.', '此变更会造成损害。'],
  mayHarm: ['FTL found no certain harm, but read the warnings.', 'FTL 未发现确定的损害，但请阅读警告。'],
  noHarm: ['FTL found no harm.', 'FTL 未发现损害。'],
  reason: ['Reason: {reason}.', '原因：{reason}。'],
  newRule: [
    'Fabric checks this since 3.1.6, and FTL since 0.6.0. Orderers of earlier releases, also of Fabric 2.5, do not. If they order the change, every node with the check stops the channel.',
    'Fabric 自 3.1.6 起、FTL 自 0.6.0 起进行此项检查，更早版本（包括 Fabric 2.5）的排序节点不检查。如果它们对此变更排序，所有进行此项检查的节点都会停止该通道。',
  ],
  negativeTick: [
    'Fabric refuses a negative `TickInterval` since 3.1.6 and 2.5.17, and FTL since 0.6.0. Orderers of earlier releases do not. If they order the change, Go’s orderers crash at their next start.',
    'Fabric 自 3.1.6 和 2.5.17 起、FTL 自 0.6.0 起拒绝负的 `TickInterval`，更早版本的排序节点不拒绝。如果它们对此变更排序，Go 排序节点将在下次启动时崩溃。',
  ],
  applied: [
    'It was already applied in block {block}. FTL judges it by the channel as it was before that block.',
    '它已在区块 {block} 中生效。FTL 按该区块之前的通道状态进行判断。',
  ],
  appliedIn: [
    'Its changes were already applied in block {block}. Nothing is left to do.',
    '其变更已在区块 {block} 中生效，无需再做任何操作。',
  ],
  appliedBy: [
    'Its changes were already applied in block {block} or earlier. Nothing is left to do.',
    '其变更已在区块 {block} 或更早的区块中生效，无需再做任何操作。',
  ],
  appliedInFile: [
    'The given configuration already contains its changes. If that is the channel’s configuration, nothing is left to do.',
    '所给配置已包含其变更。如果这就是通道的配置，则无需再做任何操作。',
  ],
  stale: [
    'It does not fit the latest configuration that FTL has ({reason}). Unless FTL lacks blocks, fetch the configuration, compute the update again, and collect new signatures.',
    '它与 FTL 已有的最新配置不符（{reason}）。如果 FTL 不缺区块，请获取配置，重新计算更新，并重新收集签名。',
  ],
  sender: ['The signer of the envelope may not send it: {reason}.', '信封的签名者无权发送它：{reason}。'],
  signed: ['Signed by {names}.', '已由 {names} 签名。'],
  missing: ['{path} requires {policy}. Not yet signed: {names}.', '{path} 要求 {policy}。尚未签名：{names}。'],
  toApprove: ['{path} requires {policy}. Not yet approved by {names}.', '{path} 要求 {policy}。{names} 尚未批准。'],
  ignored: ['A signature does not count: {reason}.', '一个签名无效：{reason}。'],
  impossible: ['Nobody can satisfy {path}.', '没有人能满足 {path}。'],
  unapproved: [
    'FTL has no approval of exactly this definition by {names}. Without it, their peers stop endorsing the chaincode.',
    'FTL 没有 {names} 对此定义的批准。没有批准，其节点将停止为该链码背书。',
  ],

  cannotWrite: ['{who} could no longer write.', '{who} 将无法再写入。'],
  cannotUse: ['{who} could no longer use {resources}.', '{who} 将无法再使用 {resources}。'],
  mayNeed: ['FTL cannot see whether it needs them.', 'FTL 无法得知它是否需要这些资源。'],
  sent: ['It sent {share} % of last week’s transactions.', '最近一周 {share}% 的交易由它发送。'],
  affects: ['This affects {share} % of last week’s transactions.', '这涉及最近一周 {share}% 的交易。'],
  maintenance: ['In maintenance mode, orderers refuse all transactions.', '在维护模式下，排序节点拒绝所有交易。'],
  oversized: ['Orderers would refuse transactions above {limit} bytes.', '排序节点将拒绝超过 {limit} 字节的交易。'],
  slower: [
    'In quiet moments, a block would be cut after {after} instead of {before}.',
    '交易较少时，出块等待时间将从 {before} 变为 {after}。',
  ],
  noEndorsers: [
    'The known peers could no longer endorse {call} of {name}.',
    '已知节点将无法再为 {name} 的 {call} 背书。',
  ],
  noPlan: [
    'Gateways would refuse {call} of {name}. They also collect endorsements for the chaincodes and collections that it only reads, and the known peers could not give those.',
    '网关将拒绝 {name} 的 {call}。网关还会为它仅读取的链码和私有数据集合收集背书，而已知节点无法提供这些背书。',
  ],
  confined: [
    'Gateways would refuse {call} of {name}. It uses private data of {collections}, so they ask only the members’ peers, which could no longer satisfy the endorsement policy.',
    '网关将拒绝 {name} 的 {call}。它使用 {collections} 的私有数据，因此网关只会请求成员的节点，而这些节点将无法再满足背书策略。',
  ],
  namingDiscloses: [
    'A client that names other endorsers discloses its transient data to them.',
    '如果客户端指定其他背书方，其瞬态数据会泄露给这些背书方。',
  ],
  noFirstEndorser: [
    'The gateways of {msp} would refuse {call} of {name}. It uses private data, so a peer of {msp} must run it first, and none could.',
    '{msp} 的网关将拒绝 {name} 的 {call}。它使用私有数据，因此必须先由 {msp} 的节点执行，但没有节点能够执行。',
  ],
  outdated: ['Endorsements by {names} would no longer suffice for {name}.', '{names} 的背书将不再满足 {name}。'],
  pinned: [
    '{who} always used them for {call}, despite alternatives.',
    '尽管有其他选择，{who} 调用 {call} 时总用它们。',
  ],
  adapts: [
    'Gateways adapt, but clients that name their endorsers fail.',
    '网关会自动调整，指定背书方的客户端则会失败。',
  ],
  mayAdapt: [
    '{call} writes to {collections}. Gateways adapt only if it has no transient data, and clients that name their endorsers fail.',
    '{call} 会写入 {collections}。只有在它不含瞬态数据时网关才会自动调整，指定背书方的客户端则会失败。',
  ],
  gatewayErs: [
    'Gateways would not notice this for {call}, so its transactions could be invalid.',
    '对于 {call}，网关不会察觉这一点，因此其交易可能无效。',
  ],
  unlessOwnPolicy: [
    'This is not certain, because the written keys may have endorsement policies of their own.',
    '这一点并不确定，因为被写入的键可能有自己的背书策略。',
  ],
  assumesNoOwnPolicy: [
    'This assumes that the written keys have no endorsement policies of their own. FTL has seen none in this chaincode.',
    '此结论假定被写入的键没有自己的背书策略。FTL 未在该链码中发现键级策略。',
  ],
  exempt: [
    'The new policy of {name} does not apply to {calls}. The policies of the written keys or collections apply instead.',
    '{name} 的新策略不适用于 {calls}，适用的是被写入的键或私有数据集合的策略。',
  ],
  lockedKeys: [
    'At least {count} keys of {name} have the policy {policy}, which nobody could satisfy. Nobody could change or delete them, or give them another policy.',
    '{name} 至少有 {count} 个键的策略为 {policy}，而将没有人能满足该策略。没有人能再修改、删除这些键或更换其策略。',
    'At least 1 key of {name} has the policy {policy}, which nobody could satisfy. Nobody could change or delete it, or give it another policy.',
  ],
  lastKnown: ['This is the last known policy, and it may have changed.', '这是最后已知的策略，之后可能已更改。'],
  notMember: ['{who} could no longer use the collection {name}.', '{who} 将无法再使用私有数据集合 {name}。'],
  needsInit: ['Calls of {name} would fail until one with --isInit.', '在使用 --isInit 调用之前，{name} 的调用将失败。'],
  plugin: ['{name} fails on peers without the new plugin {plugin}.', '{name} 在没有新插件 {plugin} 的节点上将失败。'],
  cannotRead: ['{who} could no longer receive blocks ({path}).', '{who} 将无法再接收区块（{path}）。'],
  peersOf: ['Peers of {msp}', '{msp} 的节点'],
  orderersOf: ['Orderers of {msp}', '{msp} 的排序节点'],
  badBlocks: ['Peers would refuse the blocks that {who} signed.', '节点将拒绝 {who} 签名的区块。'],
  cannotUpdate: ['{who} could no longer order updates ({path}).', '{who} 将无法再为配置更新排序（{path}）。'],
  lockedOut: ['The known administrators of {msp} would lose {path}.', '{msp} 的已知管理员将不再满足 {path}。'],
  frozen: ['Nobody could satisfy {path} to make later changes.', '将没有人能满足 {path} 以进行后续变更。'],
  configTooLarge: [
    'The configuration exceeds the new size limit, so orderers would refuse later updates.',
    '配置本身超过了新的大小上限，因此排序节点将拒绝后续更新。',
  ],
  tlsRoot: [
    '{msp} would lose {lost} of its {count} TLS CAs. Nodes with certificates of these CAs could make no new connections.',
    '{msp} 的 {count} 个 TLS CA 将减少 {lost} 个。持有其证书的节点将无法建立新连接。',
  ],
  unitsRefuse: [
    '{msp} would refuse all identities that the CA {ca} issues, because its OUs are bound to other CAs.',
    '{msp} 将拒绝 CA {ca} 签发的所有身份，因为其 OU 绑定了其他 CA。',
  ],
  unitsRefuseRoles: [
    '{msp} would refuse the identities with the roles {roles} that the CA {ca} issues, because its OUs are bound to other CAs.',
    '{msp} 将拒绝 CA {ca} 签发的角色为 {roles} 的身份，因为其 OU 绑定了其他 CA。',
  ],
  unbindUnits: [
    'To accept several CAs, remove `certificate` from each identifier in `fabric_node_ous`, and list each CA in `organizational_unit_identifiers` if that list is used.',
    '如需接受多个 CA，请删除 `fabric_node_ous` 中各标识的 `certificate`；如果使用了 `organizational_unit_identifiers`，请在其中列出每个 CA。',
  ],
  innerAuthority: [
    '{msp} would refuse the identities that the CA {ca} issued itself, because it would have an intermediate CA below it.',
    '{msp} 将拒绝 CA {ca} 直接签发的身份，因为其下将有中间 CA。',
  ],
  cannotRun: ['Nodes could not run this configuration: {reason}.', '节点无法运行此配置：{reason}。'],
  noLifecycle: ['Without capability V2_0, peers ignore chaincode definitions.', '没有 V2_0 能力，节点将忽略链码定义。'],
  oldRelease: ['{who} runs {release}, which lacks capability {name}.', '{who} 运行的 {release} 不支持能力 {name}。'],
  quorum: [
    'Only {ready} of {count} consenters could continue as they are. Ordering would stop until {needed} work.',
    '{count} 个共识节点中只有 {ready} 个能照常工作。在 {needed} 个节点可用之前，排序将停止。',
  ],
  unnamed: ['No consenter’s certificate names the endpoint {address}.', '没有共识节点的证书包含端点 {address}。'],
  unknownPort: ['No orderer is known to listen at {address}.', '没有已知的排序节点监听 {address}。'],
  unreachable: ['This machine could not connect to {address}: {reason}.', '本机无法连接 {address}：{reason}。'],
  noEndpoint: [
    'No orderer endpoint would remain that is known to work. Without one, peers get no blocks and gateways cannot submit.',
    '将不再有已知可用的排序端点。没有可用端点，节点收不到区块，网关也无法提交交易。',
  ],

  basis: [
    'FTL used the configuration in block {block}, and {count} transactions of the week up to {day}. Later changes and other callers are not judged.',
    'FTL 依据区块 {block} 的配置，以及截至 {day} 的一周内的 {count} 笔交易。未判断之后的变更和其他调用方。',
  ],
  givenConfig: [
    'FTL assumes that the given configuration is the channel’s current one. The file has no signature and names no channel.',
    'FTL 假定所给配置是通道的当前配置。该文件没有签名，也未指明通道。',
  ],
  traffic: [
    'FTL used {count} transactions of the week up to {day}. Other callers are not judged.',
    'FTL 依据截至 {day} 的一周内的 {count} 笔交易。未判断其他调用方。',
  ],
  noTraffic: ['FTL has no transactions, so it cannot tell who is hurt.', 'FTL 没有交易，因此无法判断谁会受损。'],
  unseen: [
    'Blocks do not show queries, event listeners or the nodes’ own settings. Key-level policies are judged only on a sample of the keys that those transactions wrote.',
    '区块不显示查询、事件监听方和节点自身的设置。键级背书策略仅依据这些交易所写入的键的样本进行判断。',
  ],
  noEffects: ['The effects of a change that cannot be applied are not judged.', '未判断无法应用的变更的影响。'],
  limited: ['Only what your account may see is judged.', '仅判断了您的账户可见的内容。'],
  noCallers: ['The caller of {share} % of the calls is unknown or hidden.', '{share}% 的调用的调用方未知或已隐藏。'],
  noDefinition: ['FTL lacks the whole current definition of {name}.', 'FTL 缺少 {name} 当前的完整定义。'],
  unknownKeyPolicies: [
    'FTL does not know the key-level policies of some keys of {names}.',
    'FTL 不知道 {names} 的部分键的键级背书策略。',
  ],
  oddKeyPolicy: [
    'Some key-level policies of {name} are not judged, because they name more than roles or cannot be read.',
    '未判断 {name} 的部分键级背书策略，因为它们指定的不只是角色，或无法读取。',
  ],
  noRelease: ['Nodes of an unknown release may lack capability {name}.', '版本未知的节点可能不支持能力 {name}。'],
  untried: ['{address} was not tried (ftl preflight --probe).', '未尝试连接 {address}（ftl preflight --probe）。'],
  assumedAlive: ['Consenters count as running unless FTL saw them fail.', '除非 FTL 发现故障，共识节点均视为在运行。'],
  lossyJson: [
    'JSON may not keep the signed bytes. Give the protobuf file.',
    'JSON 可能未保留被签名的字节，请改用 protobuf。',
  ],
  code: ['To test the chaincode’s code, use ftl replay.', '如需测试链码的代码，请使用 ftl replay。'],
});
