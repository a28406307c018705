import { CHAINCODE_NAME_WRONG } from '../commonAlternatives.ts';
import type { Subject } from '../entry.ts';
import { APPLICATIONS, FABRIC_PROGRAMS } from '../programs.ts';

export const LIFECYCLE: Subject = {
  definition_not_agreed: {
    patterns: [
      /chaincode definition not agreed to by this org \((?<msp>[^)]+)\)/,
      /org (?<msp>\S+)'s mismatch items are \[\w/,
    ],
    incident: 'misconfiguration',
    example:
      "failed to invoke backing implementation of 'CommitChaincodeDefinition': chaincode definition not agreed to by this org (MillMSP)",
    title: ['The chaincode definition differs from the approved one', '链码定义与已批准的定义不同'],
    cause: [
      '{msp} has not approved exactly this definition. The commit specifies a different endorsement policy, version, sequence, collection configuration or `--init-required` than the approval, or the approval is missing.',
      '{msp} 未批准与此完全一致的定义。提交时的背书策略、版本、序号、集合配置或 `--init-required` 与批准时不同，或者缺少批准。',
    ],
    details: [
      [
        /mismatch items are \[[^\]]*ValidationInfo/,
        'The endorsement policy or the validation plugin differs (`ValidationInfo`).',
        '背书策略或验证插件不同（`ValidationInfo`）。',
      ],
      [
        /mismatch items are \[[^\]]*EndorsementInfo/,
        'The version, `--init-required` or the endorsement plugin differs (`EndorsementInfo`).',
        '版本、`--init-required` 或背书插件不同（`EndorsementInfo`）。',
      ],
      [/mismatch items are \[[^\]]*Collections/, 'The collections differ.', '集合配置不同。'],
    ],
    remedy: [
      'Repeat all options of the approval in the commit, including `--signature-policy` and `--collections-config`. `peer lifecycle chaincode queryapproved` shows what was approved, and in recent releases `checkcommitreadiness --inspect` shows which field differs.',
      '提交时请重复批准时的所有选项，包括 `--signature-policy` 和 `--collections-config`。`peer lifecycle chaincode queryapproved` 显示已批准的内容，在较新版本中 `checkcommitreadiness --inspect` 可显示哪个字段不同。',
    ],
  },
  definition_not_approved: {
    patterns: [
      /chaincode definition for (?<chaincode>\S+) at sequence (?<sequence>\d+) on channel (?<channel>\S+) has not yet been approved by this org/,
    ],
    incident: 'misconfiguration',
    example: "chaincode definition for 'basic' at sequence 2 on channel 'trade' has not yet been approved by this org",
    title: ['The organisation has not approved the chaincode', '该组织尚未批准链码'],
    cause: [
      'Sequence {sequence} of {chaincode} is committed, but this peer’s organisation has not approved it, so its peers do not run it.',
      '{chaincode} 的序号 {sequence} 已提交，但此节点所属组织尚未批准，因此其节点不会运行它。',
    ],
    remedy: [
      'Run `peer lifecycle chaincode approveformyorg` with the committed parameters and `--package-id`.',
      '请使用已提交的参数和 `--package-id` 运行 `peer lifecycle chaincode approveformyorg`。',
    ],
  },
  chaincode_not_installed: {
    patterns: [/chaincode definition for (?<chaincode>\S+) exists, but chaincode is not installed/],
    incident: 'chaincode_unavailable',
    example: "chaincode definition for 'basic' exists, but chaincode is not installed",
    title: ['The chaincode is not installed on the peer', '节点上未安装该链码'],
    cause: [
      'The peer does not have the package that its organisation approved for {chaincode}. It was not installed here, or the approval has a different package ID or none.',
      '节点没有其组织为 {chaincode} 批准的链码包。该包未在此安装，或批准时使用了其他链码包 ID 或未提供 ID。',
    ],
    remedy: [
      'Compare `peer lifecycle chaincode queryinstalled` with `queryapproved`. Install the package, or approve the same sequence again with the right `--package-id`.',
      '请比较 `peer lifecycle chaincode queryinstalled` 与 `queryapproved`。安装该链码包，或使用正确的 `--package-id` 再次批准同一序号。',
    ],
    alternatives: [
      {
        cause: ['The package is not installed on this peer.', '此节点上未安装该链码包。'],
        test: [
          '`peer lifecycle chaincode queryinstalled` lists no package of this chaincode.',
          '`peer lifecycle chaincode queryinstalled` 未列出此链码的任何链码包。',
        ],
        remedy: ['Install the approved package on this peer.', '请在此节点上安装已批准的链码包。'],
      },
      {
        cause: ['The approval has another package ID, or none.', '批准中的链码包 ID 不同或为空。'],
        test: [
          '`peer lifecycle chaincode queryapproved` shows a package ID that `queryinstalled` does not list.',
          '`peer lifecycle chaincode queryapproved` 显示的链码包 ID 未被 `queryinstalled` 列出。',
        ],
        remedy: [
          'Approve the same sequence again with the right `--package-id`.',
          '请用正确的 `--package-id` 再次批准同一序号。',
        ],
      },
    ],
  },
  chaincode_not_defined: {
    patterns: [
      /chaincode (?<chaincode>[\w-]+) not found/,
      /namespace (?<chaincode>\S+) is not defined/,
      /could not find chaincode with name (?<chaincode>[\w-]+)/,
      /No metadata was found for chaincode (?<chaincode>\S+) in channel/,
      /Chaincode (?<chaincode>[\w-]+) isn't defined in channel/,
    ],
    programs: FABRIC_PROGRAMS,
    example:
      'make sure the chaincode basic has been successfully defined on channel trade and try again: chaincode basic not found',
    title: ['The peer does not know the chaincode on this channel', '节点不知道该通道上有此链码'],
    cause: [
      'The peer knows no committed definition of {chaincode} on this channel. The name or channel is wrong, the definition is not committed, or the peer is behind.',
      '节点不知道 {chaincode} 在此通道上有已提交的定义。名称或通道有误、定义尚未提交，或节点落后。',
    ],
    remedy: [
      '`peer lifecycle chaincode querycommitted -C CHANNEL` lists the names. Commit with `--waitForEvent`, because the commit can be invalid although the command succeeded.',
      '`peer lifecycle chaincode querycommitted -C CHANNEL` 会列出名称。提交时请使用 `--waitForEvent`，因为即使命令成功，提交交易也可能无效。',
    ],
    alternatives: [
      CHAINCODE_NAME_WRONG,
      {
        cause: ['The definition is not committed.', '链码定义尚未提交。'],
        test: [
          'No peer lists it in `peer lifecycle chaincode querycommitted -C CHANNEL`.',
          '没有任何节点在 `peer lifecycle chaincode querycommitted -C CHANNEL` 中列出它。',
        ],
        remedy: [
          'Commit it with `--waitForEvent`, because the commit can be invalid although the command succeeded.',
          '请带 `--waitForEvent` 提交，因为即使命令成功，提交也可能无效。',
        ],
      },
      {
        cause: ['This peer is behind.', '此节点落后了。'],
        test: [
          'Other peers list the definition, and `peer channel getinfo` shows a lower height on this peer.',
          '其他节点列出了该定义，且 `peer channel getinfo` 显示此节点的高度较低。',
        ],
        remedy: [
          'Wait until it has caught up. If its height does not grow, check its connection to the orderers.',
          '请等待它追上。若其高度不增长，请检查它与排序节点的连接。',
        ],
      },
    ],
  },
  sequence_wrong: {
    patterns: [
      /requested sequence is \d+, but (?:new definition must be sequence|first definable sequence number is) (?<next>\d+)/,
      /requested sequence \d+ is larger than the next available sequence number (?<next>\d+)/,
    ],
    example: 'requested sequence is 1, but new definition must be sequence 2',
    title: ['The sequence number is wrong', '序号有误'],
    cause: [
      'The next definition of this chaincode must have the sequence {next}.',
      '此链码的下一个定义必须使用序号 {next}。',
    ],
    remedy: [
      '`peer lifecycle chaincode querycommitted` shows whether your definition is already committed. If not, approve and commit with `--sequence {next}`.',
      '`peer lifecycle chaincode querycommitted` 可显示您的定义是否已提交。若尚未提交，请使用 `--sequence {next}` 批准并提交。',
    ],
  },
  sequence_committed: {
    patterns: [
      /attempted to redefine the current committed sequence \((?<sequence>\d+)\)/,
      /currently defined sequence (?<sequence>\d+) is larger than requested sequence/,
      /attempted to define the current sequence \((?<sequence>\d+)\)/,
    ],
    example: 'attempted to redefine the current committed sequence (1) for namespace basic with different parameters',
    title: ['This sequence is already committed', '该序号已提交'],
    cause: [
      'The chaincode is committed at sequence {sequence}, and a committed definition cannot be changed.',
      '链码已以序号 {sequence} 提交，已提交的定义不能更改。',
    ],
    remedy: [
      'To change the definition, approve and commit the next sequence. To approve the committed definition, use exactly its parameters.',
      '要更改定义，请批准并提交下一个序号。要批准已提交的定义，请使用与其完全相同的参数。',
    ],
  },
  already_done: {
    patterns: [
      /chaincode already successfully installed/,
      /attempted to redefine uncommitted sequence \(\d+\) for namespace \S+ with unchanged content/,
    ],
    isRoutine: true,
    example: "chaincode already successfully installed (package ID 'basic_1.0:e27b8b3a')",
    title: ['This step was already done', '此步骤已完成'],
    cause: [
      'The peer already has this package, or the organisation has already approved this definition.',
      '节点已有此链码包，或该组织已批准此定义。',
    ],
    remedy: [
      'Continue with the next step. If you meant another peer or organisation, check `CORE_PEER_ADDRESS` and `CORE_PEER_LOCALMSPID`.',
      '请继续下一步。若目标是其他节点或组织，请检查 `CORE_PEER_ADDRESS` 和 `CORE_PEER_LOCALMSPID`。',
    ],
    remedies: [
      [
        APPLICATIONS,
        'Continue with the next step. If you meant another peer or organisation, check the application’s target and identity.',
        '请继续下一步。若本意是其他节点或组织，请检查应用程序的目标和身份。',
      ],
    ],
  },
  approval_missing: {
    patterns: [/could not fetch approved chaincode definition/],
    example: "could not fetch approved chaincode definition (name: 'basic', sequence: '2') on channel 'trade'",
    title: ['The peer knows no such approval', '节点不知道该批准'],
    cause: [
      'The peer has no approval of its organisation for this name and sequence.',
      '节点没有其组织对此名称和序号的批准。',
    ],
    remedy: [
      'Run `peer lifecycle chaincode approveformyorg`. If another peer of the organisation has the approval, check the gossip between them, because approvals are private data.',
      '请运行 `peer lifecycle chaincode approveformyorg`。若该组织的其他节点有此批准，请检查它们之间的 gossip，因为批准属于私有数据。',
    ],
  },
  init_required: {
    patterns: [/has not been initialized for this version, must call as init first/],
    incident: 'misconfiguration',
    example: "chaincode 'basic' has not been initialized for this version, must call as init first",
    title: ['The chaincode must be initialised first', '链码必须先初始化'],
    cause: [
      'The definition has `--init-required`, and no initialising transaction of this version is committed.',
      '该定义带有 `--init-required`，但此版本尚无已提交的初始化交易。',
    ],
    remedy: [
      'Invoke it once with `--isInit`, or commit a new definition without `--init-required`.',
      '请使用 `--isInit` 调用一次，或提交不带 `--init-required` 的新定义。',
    ],
    remedies: [
      [
        APPLICATIONS,
        'Initialise it once with `peer chaincode invoke --isInit`, or commit a new definition without `--init-required`. An application’s ordinary calls do not initialise it.',
        '请用 `peer chaincode invoke --isInit` 初始化一次，或提交不带 `--init-required` 的新定义。应用程序的普通调用不会初始化链码。',
      ],
    ],
  },
  init_not_wanted: {
    patterns: [/(?:is already initialized|does not require initialization) but called as init/],
    example: "chaincode 'basic' is already initialized but called as init",
    title: ['The chaincode needs no initialisation', '链码无需初始化'],
    cause: [
      'The call was marked as the initialisation, but the chaincode is already initialised or does not require it.',
      '该调用被标记为初始化，但初始化已完成或不需要。',
    ],
    remedy: ['Call it without `--isInit`.', '调用时请不要使用 `--isInit`。'],
    remedies: [[APPLICATIONS, 'Do not mark the request as the initialisation.', '请不要将该请求标记为初始化。']],
  },
  package_invalid: {
    patterns: [/could not parse as a chaincode install package/, /invalid label \S+ Label must be non-empty/],
    example:
      'could not parse as a chaincode install package: did not find any package metadata (missing metadata.json)',
    title: ['The chaincode package is invalid', '链码包无效'],
    cause: [
      'The file is not a tar.gz with `metadata.json` and `code.tar.gz` at its top level, or its label is invalid.',
      '该文件不是顶层含有 `metadata.json` 和 `code.tar.gz` 的 tar.gz，或其标签无效。',
    ],
    remedy: [
      'Create it with `peer lifecycle chaincode package`, or with `tar cfz NAME.tgz metadata.json code.tar.gz`.',
      '请用 `peer lifecycle chaincode package` 或 `tar cfz NAME.tgz metadata.json code.tar.gz` 创建它。',
    ],
  },
  definition_name_invalid: {
    patterns: [
      /invalid (?:chaincode name|chaincode version|collection name) \S* (?:Names|Versions) can only consist of/,
    ],
    example:
      "invalid chaincode name 'my.cc'. Names can only consist of alphanumerics, '_', and '-' and can only begin with alphanumerics",
    title: ['A name in the definition is not allowed', '定义中的名称不合法'],
    cause: [
      'The name or version is empty or has a character that Fabric does not allow.',
      '名称或版本为空，或含有 Fabric 不允许的字符。',
    ],
    remedy: [
      'Use letters, digits, `-` and `_`, and begin with a letter or digit.',
      '请使用字母、数字、`-` 和 `_`，并以字母或数字开头。',
    ],
  },
  lifecycle_capability_missing: {
    patterns: [/cannot use new lifecycle for channel/],
    incident: 'misconfiguration',
    example: "cannot use new lifecycle for channel 'trade' as it does not have the required capabilities enabled",
    title: ['The channel does not allow the chaincode lifecycle', '通道未启用链码生命周期'],
    cause: ['The channel’s application capability is older than `V2_0`.', '通道的应用能力低于 `V2_0`。'],
    remedy: [
      'Enable `V2_0` or `V2_5` with a configuration update, and add the policies `LifecycleEndorsement` and `Endorsement`.',
      '请通过配置更新启用 `V2_0` 或 `V2_5`，并添加 `LifecycleEndorsement` 和 `Endorsement` 策略。',
    ],
  },
  legacy_lifecycle: {
    patterns: [
      /has been migrated to the new lifecycle, LSCC is now read-only/,
      /could not launch chaincode lscc\.syscc/,
    ],
    example: "Channel 'trade' has been migrated to the new lifecycle, LSCC is now read-only",
    title: ['The old chaincode lifecycle is not available', '旧的链码生命周期不可用'],
    cause: [
      'The tool uses the lifecycle of Fabric 1.4 (`lscc`), which this channel or release no longer has.',
      '该工具使用 Fabric 1.4 的生命周期（`lscc`），而此通道或版本已不再支持。',
    ],
    remedy: [
      'Use `peer lifecycle chaincode` with `package`, `install`, `approveformyorg` and `commit`, or a newer tool.',
      '请使用 `peer lifecycle chaincode` 的 `package`、`install`、`approveformyorg` 和 `commit`，或使用更新的工具。',
    ],
  },
  default_policy_missing: {
    patterns: [/policy (?<policy>\S+) must be defined for channel/],
    incident: 'misconfiguration',
    example:
      "policy '/Channel/Application/Endorsement' must be defined for channel 'trade' before chaincode operations can be attempted",
    title: ['The channel lacks the default endorsement policy', '通道缺少默认背书策略'],
    cause: [
      'The definition specifies no policy, and the channel has no {policy}.',
      '该定义未指定策略，而通道中没有 {policy}。',
    ],
    remedy: [
      'Add the policy `Endorsement` to the application group and to each organisation, or give `--signature-policy`.',
      '请为应用组和每个组织添加 `Endorsement` 策略，或给出 `--signature-policy`。',
    ],
  },
  policy_syntax: {
    patterns: [/invalid signature policy: /, /unrecognized token \S+ in policy string/],
    example: 'Error: invalid signature policy: OR(Org1MSP.peer)',
    title: ['The policy cannot be read', '无法解析策略'],
    cause: [
      'The policy’s syntax is wrong, often because a shell removed the single quotes around its principals.',
      '策略语法有误，通常是因为 shell 去掉了主体两侧的单引号。',
    ],
    remedy: [
      "Write it as `\"OR('Org1MSP.peer','Org2MSP.peer')\"`.",
      "请写成 `\"OR('Org1MSP.peer','Org2MSP.peer')\"`。",
    ],
  },
  packaging_failed: {
    patterns: [
      /failed to normalize chaincode path/,
      /failed to calculate dependencies/,
      /failed to determine module root/,
    ],
    rank: 'general',
    example: "Error: failed to normalize chaincode path: 'go list' failed with: go: cannot find main module",
    title: ['The Go chaincode could not be packaged', 'Go 链码无法打包'],
    cause: [
      'The `peer` command runs `go list` on the chaincode’s folder, and that failed.',
      '`peer` 命令会对链码目录运行 `go list`，而该操作失败了。',
    ],
    remedy: [
      'Check that `--path` is a folder with `go.mod`, and that `go mod tidy` and `go mod vendor` succeed there.',
      '请检查 `--path` 是否为含有 `go.mod` 的目录，以及 `go mod tidy` 和 `go mod vendor` 能否在其中成功运行。',
    ],
  },
};
