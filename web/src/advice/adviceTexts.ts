import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const adviceTexts = definePageTexts('advice', {
  basis: [
    'Computed from {shown} transactions in blocks.',
    '根据区块中的 {shown} 笔交易计算。',
    'Computed from {shown} transaction in blocks.',
  ],
  cut: [
    'These are the newest transactions, since {time}. Choose an earlier time range to analyse older ones.',
    '这些是自 {time} 以来最新的交易。要分析其他交易，请选择更早的时间范围。',
  ],
  none: ['No advice for this time range', '此时间范围内没有建议'],
  seen: ['Recorded', '记录显示'],
  effect: ['Expected effect', '预期效果'],
  limits: ['Limits', '局限'],
  evidence: ['See', '查看'],

  timeoutTitle: [
    'Lower BatchTimeout of {channel} from {timeout} to {newTimeout}',
    '将 {channel} 的 BatchTimeout 从 {timeout} 降至 {newTimeout}',
  ],
  timeoutSeen: [
    '{byTimeout} of {blocks} blocks were cut by the timeout. The median block holds {fill} of at most {size} transactions.',
    '{blocks} 个区块中有 {byTimeout} 个因超时而切分。按中位数，每个区块的 {size} 个位置只用了 {fill} 个。',
  ],
  fullSeen: [
    '{byCount} of {blocks} blocks were full, but transactions waited while they filled up.',
    '{blocks} 个区块中有 {byCount} 个是满的，但交易需要等待区块填满。',
  ],
  sizeTitle: [
    'Raise MaxMessageCount of {channel} from {size} to {newSize}',
    '将 {channel} 的 MaxMessageCount 从 {size} 提高到 {newSize}',
  ],
  sizeSeen: [
    '{byCount} of {blocks} blocks were full. A commit takes {commit}, at least half of the time between two blocks.',
    '{blocks} 个区块中有 {byCount} 个是满的。一次提交需要 {commit}，至少占两个区块间隔的一半。',
  ],
  latencyEffect: [
    'The mean time until the commit falls from {from} to {to}.',
    '到提交为止的平均耗时从 {from} 降至 {to}。',
  ],
  waitEffect: ['The mean wait for a block falls from {from} to {to}.', '等待出块的平均时间从 {from} 降至 {to}。'],
  conflictsEffect: ['Read conflicts: {to} instead of {from}.', '读取冲突从 {from} 次变为 {to} 次。'],
  blocksEffect: ['Blocks: {to} instead of {from}.', '区块从 {from} 个变为 {to} 个。'],
  batchLimits: [
    'FTL replayed the recorded transactions. It assumes that clients send the same transactions at the same times, and that a commit takes as long as now. Clients that wait for each commit will send at a different rate.',
    'FTL 重放了记录中的交易，并假定客户端在相同时间发送相同的交易，且提交耗时不变。每次都等待提交结果的客户端，其发送速率会随之改变。',
  ],
  sizeLimits: [
    'FTL does not predict how much throughput the peers gain. PreferredMaxBytes may cut blocks earlier.',
    '它不预测节点吞吐量的提升。PreferredMaxBytes 可能使区块提前切分。',
  ],
  clientClocks: [
    'The times come from the clocks of the clients, because no logs of the nodes show them.',
    '没有节点日志可提供时间，因此时间取自客户端的时钟。',
  ],
  alternatives: ['What other settings would have done', '其他设置会有什么结果'],
  blocksOf: ['Blocks of {channel}', '{channel} 的区块'],
  example: ['an example on {channel}: <id/>', '{channel} 上的一个例子：<id/>'],
  current: ['current', '当前'],
  recommended: ['advised', '建议'],
  latency: ['Mean until commit', '到提交的平均耗时'],
  wait: ['Mean wait for a block', '等待出块的平均时间'],
  conflicts: ['Read conflicts', '读取冲突'],
  blocks: ['Blocks', '区块数'],
  unknown: ['unknown', '未知'],

  counterValueTitle: [
    'Write the changes of the key {key} of {namespace} as deltas',
    '将 {namespace} 的键 {key} 改为增量写入',
  ],
  unknownValueTitle: [
    'If the key {key} of {namespace} is a counter, write it as deltas',
    '如果 {namespace} 的键 {key} 是计数器，请改为增量写入',
  ],
  otherValueTitle: [
    'Send updates of the key {key} of {namespace} one after the other',
    '依次发送对 {namespace} 的键 {key} 的更新',
  ],
  deltasSeen: [
    '{updates} transactions read the key and wrote it back ({functions}). {saved} failed because of this key alone.',
    '{updates} 笔交易读取该键后又将其写回（{functions}）。其中 {saved} 笔仅因该键而失败。',
  ],
  counterValueSeen: [
    'Only numbers change in its value, which is typical of a counter.',
    '它的各个值只有数字不同，与计数器相符。',
  ],
  unknownValueSeen: [
    'To tell whether the key is a counter, FTL needs stored contents, and you need the right to see them.',
    '它的值可以说明它是否为计数器，但这需要收集交易内容并有权查看。',
  ],
  otherValueSeen: [
    'Non-numeric parts of its value change too, so deltas are not suitable.',
    '它的值中变化的不只是数字，因此不适合增量写入。',
  ],
  deltasEffect: [
    'If each transaction writes its change to a key of its own and does not read the total, these {saved} conflicts disappear.',
    '如果每笔交易将变化量写入各自的键且不读取总数，这 {saved} 次冲突就会消失。',
  ],
  deltasLimits: [
    'Deltas work only if transactions add or subtract. Otherwise send the updates one after the other. With deltas, a transaction cannot check the total, for example against an overdraft, and readers have to add them up.',
    '只有当交易做加减时才适合增量写入，否则请依次发送更新。使用增量后，交易无法检查总数（例如防止透支），读取方必须累加增量。',
  ],
  inTurnEffect: [
    'If each update waits for the commit of the previous one, these {saved} conflicts disappear.',
    '如果每次更新都等待上一次更新提交，这 {saved} 次冲突就会消失。',
  ],
  inTurnLimits: [
    'The key then changes at most once per block. For a higher rate, split its value into several keys.',
    '此后该键每个区块最多修改一次。如需更多，请将其值拆分为多个键。',
  ],

  reorderTitle: ['Order {first} before {second}', '将 {first} 排在 {second} 之前'],
  reorderOwnTitle: [
    'Submit the calls of {first} that read a key before the calls that write it',
    '将读取某个键的 {first} 调用排在写入该键的调用之前',
  ],
  reorderSeen: [
    '{saved} transactions failed only because they came after a write in their own block.',
    '{saved} 笔交易失败，只是因为它们排在同一区块的一次写入之后。',
  ],
  reorderEffect: [
    'A different order within the blocks would have avoided {saved} of {conflicts} read conflicts.',
    '调整区块内的顺序，本可避免 {conflicts} 次读取冲突中的 {saved} 次。',
  ],
  reorderLimits: [
    'Fabric keeps the order of arrival, so the application has to submit the readers first. The transactions that then succeed could cause new conflicts in later blocks.',
    'Fabric 按到达顺序排序，因此应用必须先提交读取方。被挽救的交易可能在之后的区块中引起新的冲突。',
  ],

  queriesTitle: ['Evaluate {called} instead of submitting it', '以查询（evaluate）方式调用 {called}，而不是提交它'],
  queriesSeen: [
    '{transactions} calls were ordered and committed, and none of them wrote anything.',
    '{transactions} 次调用经过了排序和提交，但都没有写入任何内容。',
  ],
  queriesFaster: ['A call takes {to} instead of {from} on average.', '一次调用的平均耗时从 {from} 降至 {to}。'],
  queriesEffect: ['The ledger has {transactions} fewer transactions.', '账本中的交易减少 {transactions} 笔。'],
  queriesConflicts: ['Read conflicts that disappear: {conflicts}.', '可消除 {conflicts} 次读取冲突。'],
  queriesLimits: [
    'A query leaves no proof in the ledger, emits no event, and trusts one peer. Keep submitting it if you need one of these.',
    '查询不会在账本中留下证明，不会发出事件，并且只信任一个节点。如果需要其中任何一项，请继续提交。',
  ],

  endorserTitle: ['Speed up the endorser {node}, or ask another peer', '加快背书节点 {node}，或改用其他节点'],
  endorserSeen: [
    'It was the slowest endorser of {slowest} of {compared} transactions. Its median is {own}, compared with {others} for the next slowest endorser.',
    '在 {compared} 笔交易中，它有 {slowest} 笔是最慢的背书节点。其耗时中位数为 {own}，次慢的节点为 {others}。',
  ],
  endorserEffect: [
    'If it were as fast as the next slowest endorser, these transactions would be endorsed {saved} sooner on average.',
    '如果它和次慢的节点一样快，这些交易的背书平均可提前 {saved} 完成。',
  ],
  endorserLimits: [
    'The records do not show whether the cause is its machine, state database, chaincode container or connection. The endorsement policy may need its organisation.',
    '记录无法说明原因：可能是其主机、状态数据库、链码容器或连接。背书策略可能需要它所在的组织。',
  ],

  indexTitle: ['Add a CouchDB index on {fields}', '为 {fields} 添加 CouchDB 索引'],
  indexUnknownTitle: ['Give a rich query fields that an index can serve', '为富查询提供可以使用索引的字段'],
  indexSeen: [
    '{nodes} logged that CouchDB has no matching index for this query, last at {time}.',
    '{nodes} 的日志显示 CouchDB 没有适合此查询的索引，最近一次在 {time}。',
  ],
  indexEffect: [
    'CouchDB reads only the matching documents. The gain grows with the number of documents, which no record shows, so FTL gives no figure.',
    'CouchDB 将只读取匹配的文档。收益随文档数量增长，而记录中没有文档数量，因此 FTL 不给出数字。',
  ],
  indexLimits: [
    'The warning names neither channel nor chaincode. FTL keeps one such warning per peer and minute, so there may be other queries. Each index slows commits down.',
    '该警告不含通道和链码。FTL 对每个节点每分钟只保留一条此类警告，因此可能还有其他查询。每个索引都会减慢提交。',
  ],
  indexRecorded: [
    '{nodes} had no index for this query of {chaincode}, last at {time}. Transactions that ran it: {transactions}.',
    '{nodes} 没有适合 {chaincode} 的此查询的索引，最近一次在 {time}。执行过它的交易：{transactions} 笔。',
  ],
  indexExamined: [
    'In the latest transaction, the query took {duration}. Documents examined: {examined}, returned: {returned}.',
    '最近一笔为此用时 {duration}。检查的文档：{examined} 个，返回：{returned} 个。',
  ],
  indexReturned: [
    'In the latest transaction, the query took {duration}. Documents returned: {returned}.',
    '最近一笔为此用时 {duration}。返回的文档：{returned} 个。',
  ],
  indexFewer: [
    'With an index, CouchDB reads only the documents in its range, instead of all documents.',
    '有了索引，CouchDB 只读取索引范围内的文档，而不是全部文档。',
  ],
  indexSorts: [
    'The query fails now, because CouchDB sorts only by an index.',
    '该查询目前会失败，因为 CouchDB 只能按索引排序。',
  ],
  indexRecordedLimits: [
    'This covers the newest 100 transactions with such a query, even if the index has been added since. An index changes the order of the results, leaves out documents that lack one of its fields, and slows commits down.',
    '这涵盖含有此类查询的最新 100 笔交易，即使此后已添加索引。索引会改变结果的顺序，略去缺少其任一字段的文档，并减慢提交。',
  ],
  indexInPeer: [
    'The peer ran the query without CouchDB, and checked it against the chaincode’s index files.',
    '节点未使用 CouchDB 而自行回答了该查询，并依据链码的索引文件作出判断。',
  ],
  query: ['Query', '查询'],
  indexFile: ['Index', '索引'],
  indexPlace: [
    'Save it as {path} in the chaincode, and upgrade the chaincode.',
    '请将其保存为链码中的 {path}，然后升级链码。',
  ],

  others: ['Other checks', '其他检查'],
  clear: ['below the threshold for advice', '未达到给出建议的阈值'],
  unchecked: ['not checked', '未检查'],
  batch: ['Batch timeout and size', '出块超时与区块大小'],
  deltas: ['Counters', '计数器'],
  reorder: ['Order within blocks', '区块内的顺序'],
  submitted_queries: ['Submitted queries', '被提交的查询'],
  slow_endorser: ['Slow endorsers', '缓慢的背书节点'],
  index: ['Queries without an index', '没有索引的查询'],
  too_few: ['There are too few transactions in this time range.', '此时间范围内的交易太少。'],
  no_blocks: [
    'This check needs a peer’s blocks, including the channel configuration.',
    '需要节点的区块，包括通道配置。',
  ],
  no_times: [
    'This check needs transactions with several endorsers, and the logs of these peers.',
    '需要有多个背书节点的交易，以及这些节点的日志。',
  ],
  no_log: [
    'No record of FTL’s peers and no log of a Go peer shows such a query in this time range. Blocks do not show queries.',
    '在此时间范围内，FTL 节点的记录和 Go 节点的日志中都没有此类查询。区块中看不到查询。',
  ],
  consensus: ['BFT uses other settings to cut blocks.', 'BFT 按其他设置切分区块。'],
  model: [
    'A replay with the current settings does not reproduce the recorded blocks. Blocks may be cut by size in bytes, or clocks may differ.',
    '按当前设置重放得不到记录中的区块。区块可能按字节数切分，或各时钟不一致。',
  ],
  hidden: ['This check needs the transactions of other organisations.', '需要其他组织的交易。'],
});
