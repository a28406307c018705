import { defineTexts } from '../shared/i18n/defineTexts.ts';

export const adviceTexts = defineTexts('advice', {
  en: {
    basis_one: 'Computed from {{shown}} transaction in blocks.',
    basis_other: 'Computed from {{shown}} transactions in blocks.',
    cut: 'These are the newest ones, since {{time}}. Choose an earlier time range for the others.',
    none: 'No advice for this time range',
    seen: 'Recorded',
    effect: 'Expected effect',
    limits: 'Limits',
    evidence: 'Look at',

    timeoutTitle: 'Lower BatchTimeout of {{channel}} from {{timeout}} to {{newTimeout}}',
    timeoutSeen:
      '{{byTimeout}} of {{blocks}} blocks were cut by the timeout. The median block uses {{fill}} of {{size}} places.',
    fullSeen: '{{byCount}} of {{blocks}} blocks were full, but transactions waited while they filled up.',
    sizeTitle: 'Raise MaxMessageCount of {{channel}} from {{size}} to {{newSize}}',
    sizeSeen:
      '{{byCount}} of {{blocks}} blocks were full. A commit takes {{commit}}, at least half of the time between two blocks.',
    latencyEffect: 'The mean time until the commit falls from {{from}} to {{to}}.',
    waitEffect: 'The mean wait for a block falls from {{from}} to {{to}}.',
    conflictsEffect: 'Read conflicts: {{to}} instead of {{from}}.',
    blocksEffect: 'Blocks: {{to}} instead of {{from}}.',
    batchLimits:
      'FTL replayed the recorded transactions. It assumes that clients send the same transactions at the same times, and that a commit takes as long as now. Clients that wait for each commit will send at another rate.',
    sizeLimits: 'It does not predict the throughput that peers gain. PreferredMaxBytes may cut blocks earlier.',
    clientClocks: 'The times come from the clocks of the clients, because no logs of the nodes show them.',
    alternatives: 'What other settings would have done',
    blocksOf: 'Blocks of {{channel}}',
    example: 'an example on {{channel}}: <id/>',
    current: 'current',
    recommended: 'advised',
    latency: 'Mean until commit',
    wait: 'Mean wait for a block',
    conflicts: 'Read conflicts',
    blocks: 'Blocks',
    unknown: 'unknown',

    counterValueTitle: 'Write the changes of the key {{key}} of {{namespace}} as deltas',
    unknownValueTitle: 'If the key {{key}} of {{namespace}} is a counter, write it as deltas',
    otherValueTitle: 'Send updates of the key {{key}} of {{namespace}} one after the other',
    deltasSeen:
      '{{updates}} transactions read the key and wrote it back ({{functions}}). {{saved}} failed because of this key alone.',
    counterValueSeen: 'Its values differ only in numbers, as those of a counter do.',
    unknownValueSeen: 'Its values would tell whether it is a counter. That needs contents, and the right to see them.',
    otherValueSeen: 'More than numbers change in its value, so deltas do not fit.',
    deltasEffect:
      'If each transaction writes its change to a key of its own and does not read the total, these {{saved}} conflicts disappear.',
    deltasLimits:
      'Deltas fit only if transactions add or subtract. Otherwise send the updates one after the other. With deltas, a transaction cannot check the total, for example against an overdraft, and readers have to add them up.',
    inTurnEffect: 'If each update waits for the commit of the previous one, these {{saved}} conflicts disappear.',
    inTurnLimits: 'The key then changes once a block at most. For more, split its value into several keys.',

    reorderTitle: 'Order {{first}} before {{second}}',
    reorderOwnTitle: 'Order the calls of {{first}} that read a key before those that write it',
    reorderSeen: '{{saved}} transactions failed only because they came after a write in their own block.',
    reorderEffect: 'Another order within the blocks would have avoided {{saved}} of {{conflicts}} read conflicts.',
    reorderLimits:
      'Fabric keeps the order of arrival, so the application has to submit the readers first. The saved transactions could cause new conflicts in later blocks.',

    queriesTitle: 'Evaluate {{called}} instead of submitting it',
    queriesSeen: '{{transactions}} calls were ordered and committed, and none of them wrote anything.',
    queriesFaster: 'A call takes {{to}} instead of {{from}} on average.',
    queriesEffect: 'The ledger has {{transactions}} fewer transactions.',
    queriesConflicts: 'Read conflicts that disappear: {{conflicts}}.',
    queriesLimits:
      'A query leaves no proof in the ledger, emits no event, and trusts one peer. Keep submitting it if you need one of these.',

    endorserTitle: 'Speed up the endorser {{node}}, or ask another peer',
    endorserSeen:
      'It was the slowest endorser of {{slowest}} of {{compared}} transactions. Its median is {{own}}, that of the next slowest {{others}}.',
    endorserEffect: 'If it were as fast as that one, these transactions would be endorsed {{saved}} sooner on average.',
    endorserLimits:
      'The records do not show why: its machine, state database, chaincode container or connection. The endorsement policy may need its organisation.',

    indexTitle: 'Add a CouchDB index on {{fields}}',
    indexUnknownTitle: 'Give a rich query fields that an index can serve',
    indexSeen: '{{nodes}} logged that CouchDB has no fitting index for this query, last at {{time}}.',
    indexEffect:
      'CouchDB reads only the matching documents. The gain grows with the number of documents, which no record shows, so FTL gives no figure.',
    indexLimits:
      'The warning names neither channel nor chaincode. FTL keeps one such warning of a peer each minute, so there may be other queries. Each index slows commits down.',
    indexRecorded:
      '{{nodes}} had no index for this query of {{chaincode}}, last at {{time}}. Transactions that ran it: {{transactions}}.',
    indexExamined: 'The last one took {{duration}} for it. Documents examined: {{examined}}, returned: {{returned}}.',
    indexReturned: 'The last one took {{duration}} for it. Documents returned: {{returned}}.',
    indexFewer: 'With an index, CouchDB reads only the documents in its range, instead of all.',
    indexSorts: 'The query fails now, because CouchDB sorts only by an index.',
    indexRecordedLimits:
      'This covers the newest 100 transactions with such a query, also if the index has been added since. An index changes the order of the results, leaves out documents that lack one of its fields, and slows commits down.',
    indexInPeer: 'The peer answered it without CouchDB, and judged it by the index files of the chaincode.',
    query: 'Query',
    indexFile: 'Index',
    indexPlace: 'Save it as {{path}} in the chaincode, and upgrade the chaincode.',

    others: 'Other checks',
    clear: 'nothing to advise',
    unchecked: 'not checked',
    batch: 'Batch timeout and size',
    deltas: 'Counters',
    reorder: 'Order within blocks',
    submitted_queries: 'Submitted queries',
    slow_endorser: 'Slow endorsers',
    index: 'Queries without an index',
    too_few: 'There are too few transactions in this time range.',
    no_blocks: 'It needs the blocks of a peer, with the configuration of the channel.',
    no_times: 'It needs transactions with several endorsers, and the logs of these peers.',
    no_log:
      'No record of FTL’s peers and no log of a Go peer shows one in this time range. Blocks do not show queries.',
    consensus: 'BFT cuts blocks by other settings.',
    model:
      'A replay with the current settings does not give the recorded blocks. Blocks may be cut by their bytes, or clocks may differ.',
    hidden: 'It needs the transactions of other organisations.',
  },
  zh: {
    basis_other: '根据区块中的 {{shown}} 笔交易计算。',
    cut: '这些是自 {{time}} 以来最新的交易。要分析其他交易，请选择更早的时间范围。',
    none: '此时间范围内没有建议',
    seen: '记录显示',
    effect: '预期效果',
    limits: '局限',
    evidence: '查看',

    timeoutTitle: '将 {{channel}} 的 BatchTimeout 从 {{timeout}} 降至 {{newTimeout}}',
    timeoutSeen:
      '{{blocks}} 个区块中有 {{byTimeout}} 个因超时而切分。按中位数，每个区块的 {{size}} 个位置只用了 {{fill}} 个。',
    fullSeen: '{{blocks}} 个区块中有 {{byCount}} 个是满的，但交易需要等待区块填满。',
    sizeTitle: '将 {{channel}} 的 MaxMessageCount 从 {{size}} 提高到 {{newSize}}',
    sizeSeen: '{{blocks}} 个区块中有 {{byCount}} 个是满的。一次提交需要 {{commit}}，至少占两个区块间隔的一半。',
    latencyEffect: '到提交为止的平均耗时从 {{from}} 降至 {{to}}。',
    waitEffect: '等待出块的平均时间从 {{from}} 降至 {{to}}。',
    conflictsEffect: '读取冲突从 {{from}} 次变为 {{to}} 次。',
    blocksEffect: '区块从 {{from}} 个变为 {{to}} 个。',
    batchLimits:
      'FTL 重放了记录中的交易，并假定客户端在相同时间发送相同的交易，且提交耗时不变。每次都等待提交结果的客户端，其发送速率会随之改变。',
    sizeLimits: '它不预测节点吞吐量的提升。PreferredMaxBytes 可能使区块提前切分。',
    clientClocks: '没有节点日志可提供时间，因此时间取自客户端的时钟。',
    alternatives: '其他设置会有什么结果',
    blocksOf: '{{channel}} 的区块',
    example: '{{channel}} 上的一个例子：<id/>',
    current: '当前',
    recommended: '建议',
    latency: '到提交的平均耗时',
    wait: '等待出块的平均时间',
    conflicts: '读取冲突',
    blocks: '区块数',
    unknown: '未知',

    counterValueTitle: '将 {{namespace}} 的键 {{key}} 改为增量写入',
    unknownValueTitle: '如果 {{namespace}} 的键 {{key}} 是计数器，请改为增量写入',
    otherValueTitle: '依次发送对 {{namespace}} 的键 {{key}} 的更新',
    deltasSeen: '{{updates}} 笔交易读取该键后又将其写回（{{functions}}）。其中 {{saved}} 笔仅因该键而失败。',
    counterValueSeen: '它的各个值只有数字不同，与计数器相符。',
    unknownValueSeen: '它的值可以说明它是否为计数器，但这需要收集交易内容并有权查看。',
    otherValueSeen: '它的值中变化的不只是数字，因此不适合增量写入。',
    deltasEffect: '如果每笔交易将变化量写入各自的键且不读取总数，这 {{saved}} 次冲突就会消失。',
    deltasLimits:
      '只有当交易做加减时才适合增量写入，否则请依次发送更新。使用增量后，交易无法检查总数（例如防止透支），读取方必须累加增量。',
    inTurnEffect: '如果每次更新都等待上一次更新提交，这 {{saved}} 次冲突就会消失。',
    inTurnLimits: '此后该键每个区块最多修改一次。如需更多，请将其值拆分为多个键。',

    reorderTitle: '将 {{first}} 排在 {{second}} 之前',
    reorderOwnTitle: '将读取某个键的 {{first}} 调用排在写入该键的调用之前',
    reorderSeen: '{{saved}} 笔交易失败，只是因为它们排在同一区块的一次写入之后。',
    reorderEffect: '调整区块内的顺序，本可避免 {{conflicts}} 次读取冲突中的 {{saved}} 次。',
    reorderLimits: 'Fabric 按到达顺序排序，因此应用必须先提交读取方。被挽救的交易可能在之后的区块中引起新的冲突。',

    queriesTitle: '以查询（evaluate）方式调用 {{called}}，而不是提交它',
    queriesSeen: '{{transactions}} 次调用经过了排序和提交，但都没有写入任何内容。',
    queriesFaster: '一次调用的平均耗时从 {{from}} 降至 {{to}}。',
    queriesEffect: '账本中的交易减少 {{transactions}} 笔。',
    queriesConflicts: '可消除 {{conflicts}} 次读取冲突。',
    queriesLimits: '查询不会在账本中留下证明，不会发出事件，并且只信任一个节点。如果需要其中任何一项，请继续提交。',

    endorserTitle: '加快背书节点 {{node}}，或改用其他节点',
    endorserSeen:
      '在 {{compared}} 笔交易中，它有 {{slowest}} 笔是最慢的背书节点。其耗时中位数为 {{own}}，次慢的节点为 {{others}}。',
    endorserEffect: '如果它和次慢的节点一样快，这些交易的背书平均可提前 {{saved}} 完成。',
    endorserLimits: '记录无法说明原因：可能是其主机、状态数据库、链码容器或连接。背书策略可能需要它所在的组织。',

    indexTitle: '为 {{fields}} 添加 CouchDB 索引',
    indexUnknownTitle: '为富查询提供可以使用索引的字段',
    indexSeen: '{{nodes}} 的日志显示 CouchDB 没有适合此查询的索引，最近一次在 {{time}}。',
    indexEffect: 'CouchDB 将只读取匹配的文档。收益随文档数量增长，而记录中没有文档数量，因此 FTL 不给出数字。',
    indexLimits:
      '该警告不含通道和链码。FTL 对每个节点每分钟只保留一条此类警告，因此可能还有其他查询。每个索引都会减慢提交。',
    indexRecorded:
      '{{nodes}} 没有适合 {{chaincode}} 的此查询的索引，最近一次在 {{time}}。执行过它的交易：{{transactions}} 笔。',
    indexExamined: '最近一笔为此用时 {{duration}}。检查的文档：{{examined}} 个，返回：{{returned}} 个。',
    indexReturned: '最近一笔为此用时 {{duration}}。返回的文档：{{returned}} 个。',
    indexFewer: '有了索引，CouchDB 只读取索引范围内的文档，而不是全部文档。',
    indexSorts: '该查询目前会失败，因为 CouchDB 只能按索引排序。',
    indexRecordedLimits:
      '这涵盖含有此类查询的最新 100 笔交易，即使此后已添加索引。索引会改变结果的顺序，略去缺少其任一字段的文档，并减慢提交。',
    indexInPeer: '节点未使用 CouchDB 而自行回答了该查询，并依据链码的索引文件作出判断。',
    query: '查询',
    indexFile: '索引',
    indexPlace: '请将其保存为链码中的 {{path}}，然后升级链码。',

    others: '其他检查',
    clear: '没有建议',
    unchecked: '未检查',
    batch: '出块超时与区块大小',
    deltas: '计数器',
    reorder: '区块内的顺序',
    submitted_queries: '被提交的查询',
    slow_endorser: '缓慢的背书节点',
    index: '没有索引的查询',
    too_few: '此时间范围内的交易太少。',
    no_blocks: '需要节点的区块，包括通道配置。',
    no_times: '需要有多个背书节点的交易，以及这些节点的日志。',
    no_log: '在此时间范围内，FTL 节点的记录和 Go 节点的日志中都没有此类查询。区块中看不到查询。',
    consensus: 'BFT 按其他设置切分区块。',
    model: '按当前设置重放得不到记录中的区块。区块可能按字节数切分，或各时钟不一致。',
    hidden: '需要其他组织的交易。',
  },
});
