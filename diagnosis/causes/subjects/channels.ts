import type { Subject } from '../entry.ts';
import { APPLICATIONS } from '../programs.ts';

/** The capabilities of Fabric up to release 3.1, each after the name of its section. */
const RELEASED_CAPABILITY =
  '(?:Channel capability V(?:1_1|1_3|1_4_2|1_4_3|2_0|3_0)|Orderer capability V(?:1_1|1_4_2|2_0)|Application capability V(?:1_[123]|1_4_2|2_[05]|1_1_(?:PVTDATA|RESOURCETREE)_EXPERIMENTAL)) is required';

export const CHANNELS: Subject = {
  update_signatures_missing: {
    patterns: [/policy for \[\w+\] (?<path>\/\S+) not satisfied/],
    example:
      "error authorizing update: error validating DeltaSet: policy for [Group]  /Channel/Application not satisfied: implicit policy evaluation failed - 1 sub-policies were satisfied, but this policy requires 2 of the 'Admins' sub-policies to be satisfied",
    title: ['The configuration update lacks signatures', '配置更新缺少签名'],
    cause: [
      'The signatures do not satisfy the policy for changing {path}. An administrator has not signed, or a signer is not an administrator of its MSP.',
      '签名不满足修改 {path} 所需的策略。某位管理员尚未签名，或某个签名者不是其 MSP 的管理员。',
    ],
    details: [
      [
        /(?<satisfied>\d+) sub-policies were satisfied, but this policy requires (?<required>\d+)/,
        'Organisations with a valid signature: {satisfied}. Needed: {required}.',
        '具有有效签名的组织：{satisfied} 个，需要：{required} 个。',
      ],
    ],
    remedy: [
      'Ask the administrators who have not signed to run `peer channel signconfigtx`, with `CORE_PEER_MSPCONFIGPATH` set to their MSP folder. Changes under `/Channel/Orderer` need the orderer organisations’ administrators.',
      '请让缺少的管理员将 `CORE_PEER_MSPCONFIGPATH` 设为其 MSP 目录并运行 `peer channel signconfigtx`。`/Channel/Orderer` 下的变更需要排序组织的管理员签名。',
    ],
    remedies: [
      [
        APPLICATIONS,
        'Add the signatures of the administrators who have not signed, and check that the application signs as an administrator. Changes under `/Channel/Orderer` need the orderer organisations’ administrators.',
        '请添加尚未签名的管理员的签名，并检查应用程序是否以管理员身份签名。修改 `/Channel/Orderer` 下的内容需要排序组织的管理员。',
      ],
    ],
  },
  update_outdated: {
    patterns: [
      /be at version \d+, but (?:it is currently at|got) version \d+/,
      /to version \d+, but key (?:is at version|does not exist)/,
      /existing config does not contain element for/,
    ],
    example:
      'error validating ReadSet: proposed update requires that key [Group]  /Channel/Application be at version 0, but it is currently at version 1',
    title: ['The update is based on a different configuration', '该更新基于另一份配置'],
    cause: [
      'The update does not match the channel’s current configuration. It was already applied, or the configuration has changed. For `peer channel create`, the channel already exists.',
      '该更新与通道的当前配置不符。它已被应用过，或配置已发生变化。对于 `peer channel create`，则表示通道已存在。',
    ],
    remedy: [
      'Run `peer channel fetch config` and compute the update again. To join an existing channel, fetch its block 0.',
      '请运行 `peer channel fetch config` 并重新计算更新。要加入现有通道，请获取其 0 号区块。',
    ],
    alternatives: [
      {
        cause: ['The update was already applied, or the channel already exists.', '更新已被应用，或通道已存在。'],
        test: [
          'The result of `peer channel fetch config` already has the change.',
          '`peer channel fetch config` 的结果中已有该更改。',
        ],
        remedy: [
          'Do not send it again. To join an existing channel, fetch its block 0.',
          '无需再次发送。若要加入已有的通道，请获取其区块 0。',
        ],
      },
      {
        cause: [
          'The update was computed from another configuration than the current one.',
          '更新不是根据当前配置计算的。',
        ],
        test: [
          'The result of `peer channel fetch config` lacks the change, and differs from the original that the update was computed from.',
          '`peer channel fetch config` 的结果中没有该更改，且与计算更新所用的原始配置不同。',
        ],
        remedy: [
          'Compute the update again from the current configuration, and collect new signatures.',
          '请根据当前配置重新计算更新，并重新收集签名。',
        ],
      },
    ],
  },
  update_empty: {
    patterns: [/no differences detected between original and updated config/, /delta set was empty/],
    example:
      'configtxlator: error: Error computing update: error computing config update: no differences detected between original and updated config',
    title: ['The update changes nothing', '该更新没有任何改动'],
    cause: [
      'The new configuration equals the current one. The change is already in force, or the edit did not take effect.',
      '新配置与当前配置相同。该变更已生效，或编辑未起作用。',
    ],
    remedy: ['Compare the two JSON files with `diff`.', '请用 `diff` 比较两个 JSON 文件。'],
  },
  update_channel_differs: {
    patterns: [/ConfigUpdate for channel (?:\S+ )?but envelope for channel/],
    example: "ConfigUpdate for channel '' but envelope for channel 'grain'",
    title: ['The update and its envelope name different channels', '更新与其信封指定的通道不同'],
    cause: [
      '`channel_id` in `config_update` is empty or differs from the envelope’s channel.',
      '`config_update` 中的 `channel_id` 为空，或与信封的通道不同。',
    ],
    remedy: [
      'Run `configtxlator compute_update` with `--channel_id`, and name the same channel in the envelope.',
      '请在运行 `configtxlator compute_update` 时加上 `--channel_id`，并在信封中指定同一通道。',
    ],
  },
  one_consenter_at_a_time: {
    patterns: [/update of more than one consenter at a time is not supported/],
    example:
      'update of more than one consenter at a time is not supported, requested changes: add 2 node(s), remove 0 node(s)',
    title: ['Raft changes one consenter at a time', 'Raft 每次只能变更一个共识节点'],
    cause: ['The update adds, removes or replaces more than one consenter.', '该更新添加、移除或替换了多个共识节点。'],
    remedy: [
      'Send one update for each consenter, and wait for that consenter to catch up before the next update.',
      '请为每个节点单独发送更新，并在两次更新之间等待该共识节点完成同步。',
    ],
  },
  update_loses_quorum: {
    patterns: [/out of \d+ nodes are alive, configuration will result in quorum loss/],
    example: '2 out of 3 nodes are alive, configuration will result in quorum loss',
    title: ['The update would lose the quorum', '该更新会导致失去法定人数'],
    cause: [
      'Too few consenters are running for the cluster to have a majority after the change.',
      '运行中的共识节点太少，变更后集群将无法构成多数。',
    ],
    remedy: [
      'Start the missing consenters first, or remove a dead one before you add a new one.',
      '请先启动缺失的共识节点，或先移除已失效的节点再添加新节点。',
    ],
  },
  consenter_certificate_invalid: {
    patterns: [
      /verifying tls (?:client|server) cert with serial number \d+: x509: certificate signed by unknown authority/,
      /parsing tls (?:client|server) cert of/,
      /duplicate consenter: /,
    ],
    example:
      'invalid new config metadata: consenter orderer4:7050 has invalid certificate: verifying tls client cert with serial number 42: x509: certificate signed by unknown authority',
    title: ['A consenter’s TLS certificate is not acceptable', '共识节点的 TLS 证书不被接受'],
    cause: [
      'The certificate is not from a TLS CA of an orderer organisation of the channel, is not PEM, or is used twice.',
      '该证书不是由通道中排序组织的 TLS CA 签发的、不是 PEM 格式，或被重复使用。',
    ],
    remedy: [
      'Add the organisation with its `tlscacerts` to the orderer group first. Give each consenter its own TLS certificate. In JSON, write it as the Base64 encoding of the PEM file.',
      '请先将该组织及其 `tlscacerts` 加入排序组。为每个共识节点使用独立的 TLS 证书，在 JSON 中写为 PEM 文件的 Base64。',
    ],
    possibleDefects: [
      {
        when: /unknown authority/,
        affected: ['2.2.0 - 2.2.1'],
        fixedIn: ['2.2.2'],
        words: [
          'an update that adds an organisation together with its consenter is refused',
          '同时添加组织及其共识节点的更新会被拒绝',
        ],
      },
    ],
  },
  bft_validation_policy: {
    patterns: [/block validation policy should be a signature policy/],
    example: 'SERVICE_UNAVAILABLE -- block validation policy should be a signature policy: type:1',
    title: ['The block validation policy does not match the BFT consenters', '区块验证策略与 BFT 共识节点不符'],
    cause: [
      '`BlockValidation` must list exactly the consenters’ identities and require their quorum.',
      '`BlockValidation` 必须恰好列出各共识节点的身份，并要求达到其法定人数。',
    ],
    remedy: [
      'Change `consenter_mapping` and the policy’s `identities`, `rules` and `n` in the same update, in the same order.',
      '请在同一次更新中以相同顺序修改 `consenter_mapping` 以及该策略的 `identities`、`rules` 和 `n`。',
    ],
    releases: ['3.0 and newer', '3.0 及更高版本'],
  },
  capability_unsupported: {
    patterns: [/capability (?<capability>[\w.-]+) is required but not supported/],
    example:
      '[channel trade] config requires unsupported channel capabilities: Channel capability V3_0 is required but not supported',
    title: ['The node does not support a capability of the channel', '节点不支持通道的某项能力'],
    cause: [
      'The channel requires the capability {capability}, which this release does not support in that section of the configuration.',
      '通道要求能力 {capability}，而此版本在该部分不具备此能力。',
    ],
    remedy: [
      'Check the capability’s name and section in `configtx.yaml`. If both are right, upgrade the node.',
      '请检查 `configtx.yaml` 中该能力的名称和所在部分。若两者都正确，请升级节点。',
    ],
    alternatives: [
      {
        shownBy: new RegExp(RELEASED_CAPABILITY),
        title: ['The node is too old for the channel', '节点版本对该通道而言过旧'],
        cause: [
          'The channel requires the capability {capability}, which is newer than the program that wrote the message.',
          '通道要求能力 {capability}，它比写出该消息的程序更新。',
        ],
        test: [
          '`peer version` or `orderer version` shows a release below the number in the capability’s name.',
          '`peer version` 或 `orderer version` 显示的版本低于能力名称中的数字。',
        ],
        remedy: [
          'Upgrade the node. For a new channel, you can instead lower the capability in `configtx.yaml`.',
          '请升级节点。对于新通道，也可以在 `configtx.yaml` 中降低该能力。',
        ],
      },
      {
        shownBy: /Orderer capability FTL_ORDER_BY_ID is required/,
        cause: [
          'The channel uses a capability that only FTL’s orderers have.',
          '通道使用了只有 FTL 排序节点才具备的能力。',
        ],
        test: [
          'The capability is `FTL_ORDER_BY_ID`, and the orderer is Go Fabric’s.',
          '该能力是 `FTL_ORDER_BY_ID`，而排序节点是 Go Fabric 的。',
        ],
        remedy: ['Use only FTL’s orderers in this channel.', '请在此通道中只使用 FTL 的排序节点。'],
      },
      {
        shownBy: new RegExp(`(?!${RELEASED_CAPABILITY})(?:Channel|Orderer|Application) capability \\S+ is required`),
        title: ['The channel requires a capability that does not exist', '通道要求的能力不存在'],
        cause: [
          'No release of Fabric up to 3.1 has a capability {capability} in that section of the configuration, so an upgrade to one of them does not help.',
          '截至 3.1 的 Fabric 版本在配置的该部分都没有能力 {capability}，因此升级到这些版本没有帮助。',
        ],
        test: [
          'The name is not in the `Capabilities` of that section in Fabric’s sample `configtx.yaml` of any release.',
          '任何版本的 Fabric 示例 `configtx.yaml` 在该部分的 `Capabilities` 中都没有此名称。',
        ],
        remedy: [
          'Correct the name in `configtx.yaml`, and create the block or the update again. `Channel` has `V1_1`, `V1_3`, `V1_4_2`, `V1_4_3`, `V2_0` and `V3_0`. `Orderer` has `V1_1`, `V1_4_2` and `V2_0`. `Application` has `V1_1`, `V1_2`, `V1_3`, `V1_4_2`, `V2_0` and `V2_5`.',
          '请更正 `configtx.yaml` 中的名称，并重新生成区块或更新。`Channel` 有 `V1_1`、`V1_3`、`V1_4_2`、`V1_4_3`、`V2_0` 和 `V3_0`。`Orderer` 有 `V1_1`、`V1_4_2` 和 `V2_0`。`Application` 有 `V1_1`、`V1_2`、`V1_3`、`V1_4_2`、`V2_0` 和 `V2_5`。',
        ],
      },
    ],
  },
  idemix_unsupported: {
    patterns: [
      /Fabric accepts an Idemix MSP only with a channel capability/,
      /Invalid \*IdemixNewOpts\. Version not recognized/,
    ],
    example: 'creating the MSP manager failed: Invalid *IdemixNewOpts. Version not recognized [4]',
    title: ['The channel’s capability does not allow an Idemix MSP', '通道的能力不允许使用 Idemix MSP'],
    cause: [
      'An Idemix MSP needs the channel capability `V1_1` or a later one. Fabric up to 3.1.5 and FTL up to 0.5.0 also refuse it with `V3_0`, which BFT needs.',
      'Idemix MSP 需要 `V1_1` 或更高的通道能力。3.1.5 及更早的 Fabric 和 0.5.0 及更早的 FTL 在 BFT 所需的 `V3_0` 下也会拒绝它。',
    ],
    remedy: [
      'For `V3_0`, first upgrade every peer and orderer of the channel to Fabric 3.1.6 or later, or to a current FTL. Until then, use the channel capability `V2_0`.',
      '如需 `V3_0`，请先将通道的所有 Peer 和排序节点升级到 Fabric 3.1.6 或更高版本，或当前版本的 FTL。在此之前，请使用通道能力 `V2_0`。',
    ],
  },
  orderer_endpoints_invalid: {
    patterns: [
      /global OrdererAddresses are not allowed with V3_0/,
      /some orderer organizations endpoints are empty/,
      /Must set some OrdererAddresses/,
      /endpoints of org \S+ are missing/,
      /global orderer endpoints exist, but can not be used with V3_0/,
      /orderer endpoints for organization \S+ are missing/,
    ],
    example: 'global OrdererAddresses are not allowed with V3_0 capability, use org specific addresses only',
    title: ['The orderers’ endpoints are missing or in the wrong place', '排序节点端点缺失或位置有误'],
    cause: [
      'Each orderer organisation needs its own endpoints. With the capability `V3_0`, the global list is not allowed.',
      '每个排序组织都需要自己的端点。启用 `V3_0` 能力后不允许使用全局列表。',
    ],
    remedy: [
      'Set `OrdererEndpoints` for each orderer organisation, and remove `Orderer.Addresses`.',
      '请为每个排序组织设置 `OrdererEndpoints`，并删除 `Orderer.Addresses`。',
    ],
  },
  channel_exists: {
    patterns: [/cannot join: channel already exists/],
    isRoutine: true,
    example: 'Status: 405 {"error": "cannot join: channel already exists"}',
    title: ['The orderer has already joined the channel', '排序节点已加入该通道'],
    cause: [
      'The orderer already has a channel of this name, possibly from an earlier network whose volume was kept.',
      '排序节点已有同名通道，可能来自保留了卷的早期网络。',
    ],
    destroysData: true,
    remedy: [
      'Usually nothing needs to be done. Check with `osnadmin channel list`. Only if the ledger is from a network that you no longer need, delete it with `osnadmin channel remove`.',
      '通常无需处理。请用 `osnadmin channel list` 检查。仅当账本属于不再需要的网络时，才用 `osnadmin channel remove` 删除它。',
    ],
  },
  system_channel_exists: {
    patterns: [/system channel exists/],
    example: 'Status: 405 {"error": "cannot join: system channel exists"}',
    title: ['The orderer still has a system channel', '排序节点仍有系统通道'],
    cause: [
      'While it has a system channel, it does not join or remove other channels through `osnadmin`.',
      '存在系统通道时，无法通过 `osnadmin` 加入或移除其他通道。',
    ],
    destroysData: true,
    remedy: [
      'Use `peer channel create`. Only if you migrate all orderers to the channel participation API, remove the system channel and set `General.BootstrapMethod: none`.',
      '请使用 `peer channel create`。仅当要将所有排序节点迁移到通道参与 API 时，才移除系统通道并设置 `General.BootstrapMethod: none`。',
    ],
    releases: ['2.3 to 2.5', '2.3 至 2.5'],
  },
  participation_disabled: {
    patterns: [/channel participation API is disabled/],
    example: 'Status: 503 {"error": "channel participation API is disabled"}',
    title: ['The channel participation API is disabled', '通道参与 API 未启用'],
    cause: ['The orderer does not accept `osnadmin` commands.', '排序节点不接受 `osnadmin` 命令。'],
    remedy: [
      'Set `ORDERER_CHANNELPARTICIPATION_ENABLED=true` and restart it.',
      '请设置 `ORDERER_CHANNELPARTICIPATION_ENABLED=true` 并重启。',
    ],
  },
  join_block_invalid: {
    patterns: [
      /invalid join block/,
      /Invalid configuration block, missing/,
      /does not match the channel ID in the block|specified --channelID \S+ does not match channel ID/,
      /cannot unmarshal file part \S+ into a block/,
    ],
    rank: 'general',
    covers: /is not a config block/,
    example: 'Status: 400 {"error": "invalid join block: block is not a config block"}',
    title: ['The block cannot be used to join', '无法使用该区块加入通道'],
    cause: [
      'The file is not a valid configuration block of this application channel.',
      '该文件不是此应用通道的有效配置区块。',
    ],
    remedy: [
      'Create it with `configtxgen -outputBlock` from a profile with `Orderer` and `Application`, or fetch it with `peer channel fetch`: block 0 for a peer, `config` for an orderer.',
      '请用 `configtxgen -outputBlock` 从含有 `Orderer` 和 `Application` 的 profile 创建它，或用 `peer channel fetch` 获取：节点用 0 号区块，排序节点用 `config`。',
    ],
  },
  peer_join_needs_genesis: {
    patterns: [/expected block number=0, rec[ei]+ved block number=\d+/, /block number should have been 0 but was \d+/],
    example: 'cannot create ledger from genesis block: expected block number=0, received block number=7',
    title: ['A peer must join with block 0', '节点须使用 0 号区块加入'],
    cause: ['The block is not the channel’s genesis block.', '该区块不是通道的创世区块。'],
    remedy: [
      'Fetch it with `peer channel fetch 0`, or use `peer channel joinbysnapshot`.',
      '请用 `peer channel fetch 0` 获取它，或使用 `peer channel joinbysnapshot`。',
    ],
  },
  consortium_wrong: {
    patterns: [/Unknown consortium name/, /Attempted to include (?:a )?member .*?not in the consortium/],
    example: 'BAD_REQUEST -- Unknown consortium name: SampleConsortium',
    title: ['The system channel does not know the consortium or a member', '系统通道不认识该联盟或某个成员'],
    cause: [
      'The new channel names a consortium or an organisation that the system channel does not have.',
      '新通道指定了系统通道中不存在的联盟或组织。',
    ],
    remedy: [
      'Use the names of the system channel’s profile in `configtx.yaml`, or add the organisation to the consortium first.',
      '请使用 `configtx.yaml` 中系统通道 profile 的名称，或先将该组织加入联盟。',
    ],
    releases: ['2.2 to 2.5', '2.2 至 2.5'],
  },
  channel_name_invalid: {
    patterns: [
      /channel ID illegal/,
      /(?:channel ID:?|channel name) .*?contains illegal characters/,
      /channel name should match Regex/,
    ],
    example: "initializing configtx manager failed: bad channel ID: 'MyChannel' contains illegal characters",
    title: ['The channel’s name is not allowed', '通道名称不合法'],
    cause: [
      'A channel’s name begins with a lower-case letter and has only lower-case letters, digits, `.` and `-`.',
      '通道名称必须以小写字母开头，且只能包含小写字母、数字、`.` 和 `-`。',
    ],
    remedy: ['Choose a valid name, and create the block again.', '请选用符合要求的名称并重新创建区块。'],
    remedies: [
      [
        APPLICATIONS,
        'Correct the channel’s name in the application or its settings.',
        '请在应用程序或其设置中更正通道名称。',
      ],
    ],
  },
  block_not_found: {
    patterns: [/(?:can't read the block: &\{|got status: &\{|deliver completed with status \()NOT_FOUND/],
    rank: 'general',
    isRoutine: true,
    example: "Error: can't read the block: &{NOT_FOUND}",
    title: ['The node does not have the channel or the block', '节点没有该通道或区块'],
    cause: [
      'The node has not joined a channel of this name, or lacks the block. A peer that joined from a snapshot has no earlier blocks. Just after `peer channel create`, this is normal for a moment.',
      '节点未加入此名称的通道，或没有该区块。通过快照加入的节点没有更早的区块。刚执行完 `peer channel create` 时短暂出现属正常现象。',
    ],
    remedy: [
      'Check the name with `osnadmin channel list` or `peer channel list`, and ask a node that has the block.',
      '请用 `osnadmin channel list` 或 `peer channel list` 检查名称，并向拥有该区块的节点请求。',
    ],
  },
  start_block_missing: {
    // A node logs these lines only for a channel that it has.
    patterns: [/cause was: NOT_FOUND/, /Block \d+ not found, block number greater than chain length/],
    rank: 'general',
    isRoutine: true,
    example: '[channel: grain] Error reading from channel, cause was: NOT_FOUND',
    title: ['A client asks for a block that the node does not have', '客户端请求的区块不在该节点上'],
    cause: [
      'The node has the channel, but not the block at which a client wants to start, so the client gets no blocks or events.',
      '节点有该通道，但没有客户端想要的起始区块，因此客户端收不到区块或事件。',
    ],
    remedy: [
      'Compare the client’s start block or checkpoint with the blocks that the node has (`peer channel getinfo`). The checkpoint may be from an earlier network, or from another node.',
      '请将客户端的起始区块或检查点与节点拥有的区块（`peer channel getinfo`）进行比较。该检查点可能来自先前的网络，或来自其他节点。',
    ],
    alternatives: [
      {
        shownBy: /greater than chain length/,
        cause: ['The start block is above the node’s height.', '起始区块高于节点的高度。'],
        test: [
          '`peer channel getinfo` shows a lower height than the client’s start block or checkpoint.',
          '`peer channel getinfo` 显示的高度低于客户端的起始区块或检查点。',
        ],
        remedy: [
          'Correct the start block, or the checkpoint of an earlier network. If the node is behind the others, let it catch up.',
          '请更正起始区块，或来自先前网络的检查点。若该节点落后于其他节点，请等待它追上。',
        ],
      },
      {
        programs: ['peer'],
        cause: ['The peer joined from a later snapshot.', '该节点是通过更晚的快照加入的。'],
        test: [
          'The line before says “The ledger is bootstrapped from a snapshot”.',
          '前一行日志为“The ledger is bootstrapped from a snapshot”。',
        ],
        remedy: ['Ask a peer that has the earlier blocks.', '请向拥有更早区块的节点请求。'],
      },
    ],
  },
  start_after_stop: {
    patterns: [
      /invalid seekInfo message from \S{1,100} start number (?<start>\d+) greater than stop number (?<stop>\d+)/,
    ],
    isRoutine: true,
    example:
      '[channel: grain] Received invalid seekInfo message from 10.0.0.4:4242: start number 900 greater than stop number 22',
    title: ['A client asks for blocks that start after their end', '客户端请求的区块范围起点晚于终点'],
    cause: [
      'A client asked for the blocks from {start} to {stop}, and got none. If it asked for all blocks up to the newest, the node’s last block is {stop}.',
      '客户端请求了从 {start} 到 {stop} 的区块，因此没有收到任何区块。若它请求的是直到最新区块的所有区块，则该节点的最后一个区块是 {stop}。',
    ],
    remedy: [
      'Correct the client’s start block or checkpoint, or its end block. The checkpoint may be from an earlier network, or from another node.',
      '请更正客户端的起始区块或检查点，或其结束区块。该检查点可能来自先前的网络，或来自其他节点。',
    ],
  },
  block_before_snapshot: {
    patterns: [
      /cannot serve block \[(?<block>\d+)\]\. The ledger is bootstrapped from a snapshot\. First available block = \[(?<first>\d+)\]/,
    ],
    isRoutine: true,
    example: 'cannot serve block [0]. The ledger is bootstrapped from a snapshot. First available block = [12]',
    title: ['A client asks for a block before the peer’s snapshot', '客户端请求的区块早于节点的快照'],
    cause: [
      'The peer joined from a snapshot, so its first block is {first}. A client asked for block {block}.',
      '该节点通过快照加入，其第一个区块为 {first}。客户端请求的是区块 {block}。',
    ],
    remedy: [
      'Start at block {first} or later, or ask a peer that has the earlier blocks.',
      '请从区块 {first} 或之后开始，或向拥有更早区块的节点请求。',
    ],
  },
  configtx_profile_missing: {
    patterns: [
      /Could not find profile/,
      /Could not find configtx\.yaml/,
      /Config File configtx Not Found/,
      /configtxgen.*?Error reading configuration: (?:open : no such file|Unsupported Config Type)/,
    ],
    example: 'Could not find profile: TwoOrgsChannel',
    title: ['configtxgen did not find the profile', 'configtxgen 未找到 profile'],
    cause: [
      '`configtxgen` read no `configtx.yaml`, or one without this profile.',
      '`configtxgen` 未读取到 `configtx.yaml`，或读取的文件中没有此 profile。',
    ],
    remedy: [
      'Give the right folder with `-configPath`, and a name under its `Profiles` with `-profile`.',
      '请用 `-configPath` 指定正确的目录，用 `-profile` 指定其 `Profiles` 下的名称。',
    ],
  },
  configtx_policy_missing: {
    patterns: [/error adding policies to .*?: no (?:\w+ policy|policies) defined/],
    example: 'error adding policies to channel group: no policies defined',
    title: ['configtx.yaml lacks policies', 'configtx.yaml 缺少策略'],
    cause: [
      'In Fabric 2 and newer, each group and organisation needs the policies `Readers`, `Writers` and `Admins`.',
      '从 Fabric 2 起，每个组和组织都需要 `Readers`、`Writers` 和 `Admins` 策略。',
    ],
    remedy: [
      'Add them as in the release’s sample `configtx.yaml`, and `<<: *ChannelDefaults` to the profile.',
      '请参照该版本的示例 `configtx.yaml` 添加这些策略，并在 profile 中加入 `<<: *ChannelDefaults`。',
    ],
  },
};
