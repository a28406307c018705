import { defineTexts } from '#trace/texts/templates.ts';

export const HEADLINES = defineTexts('verdict', {
  inOrder: ['The network is in order', '网络运行正常'],
  respond: ['The probes find no fault', '探测未发现故障'],
  onlyProbes: ['A node that answers does not prove that ordering works now.', '节点有响应并不能证明当前排序正常。'],
  inOrderAtEnd: ['No open incident at the end of the logs', '日志结束时没有未结束的故障'],
  starting: ['The demonstration network is starting', '演示网络正在启动'],
  startingDetail: [
    'FTL starts its nodes and deploys a chaincode. The first transactions follow automatically.',
    'FTL 正在启动各节点并部署链码。随后会自动出现第一批交易。',
  ],
  nothingRead: ['No logs or blocks have been read', '尚未读取任何日志或区块'],
  nothingReadDetail: [
    'Import files with ftl import, or start FTL with --logs, --blocks or --deliver.',
    '请用 ftl import 导入文件，或在启动 FTL 时指定 --logs、--blocks 或 --deliver。',
  ],
  nothingReadYet: [
    'FTL is collecting, but its sources have delivered no data yet. Start the network, or check the sources with ftl doctor.',
    'FTL 正在采集，但数据源尚未提供任何内容。请启动网络，或用 ftl doctor 检查数据源。',
  ],
  allLeftOut: ['All blocks are older than --since', '所有区块都早于 --since 指定的时间'],
  allLeftOutDetail: [
    'To read them, use an earlier --since or omit it.',
    '如需读取，请为 --since 指定更早的时间，或去掉该选项。',
  ],
  stopped: [
    'FTL is not reading the latest logs, so the current state is unknown',
    'FTL 未在读取最新日志，因此当前状态未知',
  ],
  stoppedDetail: [
    'The collector has read the logs up to {day} {time} UTC. It has stopped, or it is behind. Start it, or look at its log.',
    '收集器读取到 {day} {time} UTC。它已停止，或进度落后。请启动收集器，或查看其日志。',
  ],
  behind: ['FTL is behind, so the current state is unknown', 'FTL 进度落后，因此当前状态未知'],
  behindReading: ['FTL has not read the latest logs and blocks yet.', 'FTL 尚未读取最新的日志和区块。'],
  behindSummarising: ['FTL has not evaluated all stored transactions yet.', 'FTL 尚未分析完所有已存储的交易。'],
  incomplete: ['The diagnosis is incomplete', '诊断不完整'],
  failedChecks: [
    'Some of FTL’s checks failed ({checks}), so incidents may be missing or out of date. Report this defect with the error that ftl incidents prints.',
    'FTL 的检查（{checks}）执行失败，因此故障可能有遗漏或已过时。请附上 ftl incidents 输出的错误报告此缺陷。',
  ],
  ambiguousZone: [
    'The times of {nodes} are shown as printed, not in UTC, because {zone} can mean several time zones. Set TZ=UTC on these nodes.',
    '{nodes} 的时间按日志原样显示，并非 UTC，因为 {zone} 可能对应多个时区。请在这些节点上设置 TZ=UTC。',
  ],
  noneOpenThen: ['No incident was open then.', '当时没有未结束的故障。'],
  allStopped: ['All nodes whose logs FTL reads have logged a stop', 'FTL 读取其日志的所有节点均已记录停止'],
  allStoppedDetail: [
    'No node has logged a start after its stop. Start the network, or check that its new logs reach FTL.',
    '没有节点在停止后记录启动。请启动网络，或检查其新日志是否送达 FTL。',
  ],
  silent: ['Nothing has been logged for {duration}', '已有 {duration} 没有任何日志'],
  silentDetail: [
    'The network is idle or stopped, or its logs no longer arrive. With --operations, FTL checks the health of the nodes.',
    '网络处于空闲或已停止，或者其日志不再送达。指定 --operations 后，FTL 会主动询问各节点。',
  ],
  idle: [
    'The network is idle: nothing has been logged for {duration}.',
    '网络处于空闲：已有 {duration} 没有任何日志。',
  ],
  noTransactions: ['The records contain no transactions.', '记录中没有交易。'],
  lastLine: [
    'The log of {node} ends with an error that FTL does not recognise',
    '{node} 的日志以 FTL 无法识别的错误结束',
  ],
  unrecognized: ['{node} reports an error that FTL does not recognise', '{node} 报告了 FTL 无法识别的错误'],
  reports: ['{node} reports an error: {title}', '{node} 报告了错误：{title}'],
  wrote: ['It wrote at {time}: “{message}”.', '该节点于 {time} 写道：“{message}”。'],
  reported: ['{node} reported at {time}: {title}.', '{node} 于 {time} 报告：{title}。'],
  moreErrors: ['The node pages show more errors.', '各节点的页面显示了更多错误。'],
  unrecognizedDetail: [
    'It wrote at {time}: “{message}”. Read its log around that time.',
    '该节点于 {time} 写道：“{message}”。请查看该时间前后的日志。',
  ],
  hasWarnings: ['There are warnings about the configuration.', '配置存在警告。'],
  misconfigured: ['No open incident, but the configuration has errors', '没有未结束的故障，但配置存在错误'],
  tooLittle: ['The records do not show whether the network is in order', '现有记录不足以判断网络是否正常'],
  tooLittleDetail: [
    'No log of a node shows that a block was ordered or committed.',
    '没有任何节点的日志表明有区块被排序或提交。',
  ],
  onlyBlocks: [
    'The blocks prove that ordering worked up to the last block. They do not show rejected or lost transactions, or whether all peers commit.',
    '区块证明排序服务在最后一个区块之前工作正常，但无法反映被拒绝或丢失的交易，也无法表明是否所有节点都在提交。',
  ],
  doubt: ['No open incident, but {summary}', '没有未结束的故障，但 {summary}'],
});

export const AREA_TEXTS = defineTexts('verdict.area', {
  noOrdererLogs: ['no logs of orderers', '没有排序节点的日志'],
  addOrdererLogs: ['Add the logs of the orderers.', '请添加排序节点的日志。'],
  blocksProve: [
    'The blocks prove that ordering worked. Only the logs of the orderers show whether each orderer works.',
    '区块可以证明这一点。只有排序节点的日志才能表明每个排序节点是否正常。',
  ],
  commitsProve: [
    'The peers’ commits prove that ordering works. Add the blocks to see delays, and the logs of the orderers to see whether each orderer works.',
    '节点的提交可以证明这一点。添加区块可查看延迟，添加排序节点的日志可查看每个排序节点是否正常。',
  ],
  noOrderingYet: ['no leader or block seen', '未见领导者或区块'],
  submitOne: ['The next block will show whether ordering works.', '下一个区块将表明排序是否正常。'],
  leader: ['leader {node}', '领导者 {node}'],
  leaders: ['{count} channels have a leader', '{count} 个通道有领导者'],
  orderedUpTo: ['ordered up to block {block}', '已排序至区块 {block}'],
  orderedChannels: ['blocks on {count} channels', '{count} 个通道有区块'],
  noPeerLogs: ['no logs of peers', '没有节点的日志'],
  addPeerLogs: ['Add the logs of the peers.', '请添加节点的日志。'],
  peers: ['{count} of {total}', '{count}/{total}'],
  ownPeers: ['{count} of {total} in your organisation', '本组织 {count}/{total}'],
  peersHidden: ['all belong to other organisations', '均属于其他组织'],
  askOthers: ['Only their own organisations can see their state.', '只有其所属组织可以查看其状态。'],
  peersRead: ['logs of {count} of {total}', '已读取 {count}/{total} 的日志'],
  addLogsOf: ['Add the logs of {nodes}.', '请添加 {nodes} 的日志。'],
  behind: ['{node} is behind by {count} blocks', '{node} 落后 {count} 个区块', '{node} is behind by 1 block'],
  behindHint: ['Its log shows whether it is catching up.', '其日志可表明它是否正在追赶。'],
  recordsEnd: ['the records of {node} end at block {block}', '{node} 的记录止于区块 {block}'],
  recordsEndHint: [
    'Check that {node} runs and that its log is collected.',
    '请确认 {node} 正在运行，且其日志已被收集。',
  ],
  reportedOffline: ['{by} cannot reach {node}', '{by} 无法访问 {node}'],
  reportedOfflineHint: [
    'Check that both peers are running, and check the network between them.',
    '请确认两个节点都在运行，并检查它们之间的网络。',
  ],
  noCommits: ['no commits seen', '未见任何提交'],
  awaitCommit: ['The next block will show whether the peers commit.', '下一个区块将表明节点能否提交。'],
  agree: ['agree up to block {block}', '截至区块 {block} 一致'],
  agreeOnChannels: ['agree on {count} channels', '{count} 个通道均一致'],
  partlyKnown: [
    '{count} peers agree on {channel}, the others are not compared',
    '{channel} 上 {count} 个节点一致，其余未作比较',
  ],
  notCompared: ['not compared on {channel}', '{channel} 上未作比较'],
  needTwoPeers: [
    'A comparison requires the logs of two peers that committed the same block.',
    '比较需要两个已提交同一区块的节点的日志。',
  ],
  differ: ['The ledgers of {channel} differ, starting at block {block}', '{channel} 的账本自区块 {block} 起不一致'],
  severalNetworks: ['several networks have a channel {channel}', '多个网络都有通道 {channel}'],
  separateStores: ['Use one store for each network.', '请为每个网络使用单独的存储。'],
  noCalls: ['no recent successful call seen', '近期未见成功的调用'],
  callOne: ['The next calls will show whether a chaincode responds.', '后续调用将表明链码是否响应。'],
  responded: ['{count} of the latest {total} calls succeeded', '最近 {total} 次调用中有 {count} 次成功'],
  knownSuccesses: [
    '{count} of the latest {total} calls are known to have succeeded',
    '最近 {total} 次调用中已知有 {count} 次成功',
  ],
  resultsUnknown: [
    'the result of {count} of the latest {total} calls is unknown',
    '最近 {total} 次调用中有 {count} 次结果未知',
  ],
  resultsUnknownHint: [
    'Go peers do not log the response of a chaincode, so these calls may have been queries or may have failed. If FTL reads the peers’ metrics, its overview counts the failures.',
    'Go 节点不记录链码的响应，因此这些调用可能是查询，也可能已失败。如果 FTL 读取节点的指标，其概览页会统计失败次数。',
  ],
  proposalsEndorsed: [
    'the peers endorsed {count} of the latest {total} proposals',
    '最近 {total} 个提案中，节点已为 {count} 个背书',
  ],
  proposalsFail: [
    '{count} of the latest {total} proposals for {chaincode} failed',
    '{chaincode} 最近 {total} 个提案中有 {count} 个失败',
  ],
  proposalsFailHint: [
    'These figures come from the peers’ metrics, which count a proposal once for each peer that received it. Look for the errors in the output of the client or the chaincode.',
    '该数字来自节点的指标，每个被请求的节点各计一次。请在客户端或链码的输出中查找错误。',
  ],
  failedInIncident: ['Failures during an incident do not count here.', '故障期间的失败不计入此项。'],
  fewCalls: ['too few calls to tell', '调用太少，无法判断'],
  callsFail: [
    '{count} of the latest {total} calls of {chaincode} failed',
    '{chaincode} 最近 {total} 次调用中有 {count} 次失败',
  ],
  callsFailHint: [
    'Their traces show whether the application expects these errors.',
    '其追踪记录可表明这些错误是否在应用的预期之内。',
  ],
  notInstalled: ['the chaincode {chaincode} is not installed on {node}', '{node} 上未安装链码 {chaincode}'],
  notInstalledHint: [
    'The peer last refused a proposal for this reason at {time}.',
    '该节点最近一次因此拒绝提案是在 {time}。',
  ],
  silent: [
    'no transaction from {organization} has reached {channel} since {time}',
    '自 {time} 起，没有来自 {organization} 的交易到达通道 {channel}',
  ],
  silentHint: [
    'Its applications sent transactions steadily until then, and those of others still reach the channel. If the pause is not intended, check the applications and their connection to the gateway.',
    '此前其应用程序一直在持续发送交易，而其他组织的交易仍在到达该通道。如果并非有意暂停，请检查这些应用程序及其与网关的连接。',
  ],
  also: ['Also, {doubts}.', '此外，{doubts}。'],
  noCertificates: ['no certificates seen', '未见任何证书'],
  addBlocks: [
    'Certificates are in blocks. If a channel exists, add its blocks with --blocks or --deliver.',
    '证书位于区块中。如果已有通道，请用 --blocks 或 --deliver 添加其区块。',
  ],
  noPeerRuns: ['no peer is running to call the chaincode', '没有正在运行的节点可以调用链码'],
  validUntil: ['valid until {day} or longer', '有效期至少到 {day}'],
  expired: ['the last known certificate of {owner} expired on {day}', '{owner} 最新的已知证书已于 {day} 过期'],
  expiredHint: [
    'No collected block has a newer certificate. Check the certificate that is installed.',
    '已收集的区块均不包含更新的证书。请检查实际安装的证书。',
  ],
  unrecognized: ['{node} reports an error', '{node} 报告了错误'],
  readItsLog: ['Read its log.', '请查看其日志。'],
});
