import { definePageTexts } from '../i18n/pageTexts.ts';

export const partsTexts = definePageTexts('parts', {
  tryAgain: ['Try again', '重试'],
  copy: ['Copy', '复制'],
  copied: ['Copied', '已复制'],
  selected: ['Press Ctrl+C to copy it', '请按 Ctrl+C 复制'],
  outcomeHint: ['{label}. {plain}', '{label}。{plain}'],
  functionUnknown: ['function unknown', '函数未知'],
  onlyOrganization: ['Only the organisation is known', '仅知道其组织'],
  nodeHint: ['{id}: health, metrics, alerts', '{id}：健康状况、指标、告警'],
  mayBeMissing: ['{count} things may be missing', '可能有 {count} 处遗漏', '{count} thing may be missing'],

  // Alerts
  activeAlerts: ['Active alerts', '活动告警'],
  silenced: ['silenced', '已静默'],
  channel: ['channel {channel}', '通道 {channel}'],
  alertRule: ['Findings of the rule', '规则的问题'],
  alertIncident: ['Incident', '故障'],
  toConflicts: ['Which keys and functions conflict', '哪些键和函数发生冲突'],
  whatToDo: ['what to do<hidden> about {name}</hidden>', '处理方法<hidden>：{name}</hidden>'],
  since: ['since <time/>, for {duration}', '自 <time/> 起，已持续 {duration}'],
  sinceJust: ['since <time/>, for a moment', '自 <time/> 起，刚刚触发'],

  // No single transaction for an ID
  severalMatch: ['Several transactions match', '有多笔交易匹配'],
  beginWith: ['Their IDs begin with <code>{asked}</code>.', '它们的 ID 都以 <code>{asked}</code> 开头。'],
  inChannel: ['<id/> in {channel}', '<id/>（通道 {channel}）'],
  notFound: ['Transaction not found', '未找到交易'],
  notMentioned: ['No collected record mentions <id/>.', '已收集的记录中没有 <id/>。'],
  notMentionedIn: [
    'No collected record of channel {channel} mentions <id/>.',
    '通道 {channel} 已收集的记录中没有 <id/>。',
  ],
  noneVisible: ['Either it is hidden from you, or FTL has no record of it.', '该内容对您隐藏，或者 FTL 没有它的记录。'],
  checkId: ['Check the ID. Its first 8 characters are enough.', '请检查 ID，只需前 8 个字符。'],
  mayArrive: [
    'If it was sent moments ago, its log lines may arrive soon. This page then updates itself.',
    '如果交易刚刚发送，其日志可能稍后到达，届时本页会自动更新。',
  ],
  checkCollected: [
    'Check that the collected logs and blocks cover the time at which it was sent.',
    '请确认已收集的日志和区块涵盖交易的发送时间。',
  ],
  neverSent: [
    'The client may have made the ID but never sent the proposal. Check the client’s log.',
    '客户端可能生成了该 ID 却从未发送提案。请查看客户端的日志。',
  ],
  searchAll: ['Search all transactions', '搜索所有交易'],

  // No data
  nothingYet: ['No transactions yet', '尚无交易'],
  allLeftOut: [
    'All blocks are older than --since. To read them, use an earlier --since or omit it.',
    '所有区块都早于 --since 指定的时间。如需读取，请指定更早的时间，或去掉该选项。',
  ],
  collect: [
    'FTL has not read any logs or blocks of your network yet. To collect them:',
    'FTL 尚未读取您网络的任何日志或区块。收集方法：',
  ],
  seeSources: ['See what FTL reads and what it lacks', '查看 FTL 读取了什么、缺少什么'],
  importOnce: [
    'or import files once: <code>ftl import LOGS… BLOCKS…</code>',
    '或一次性导入文件：<code>ftl import LOGS… BLOCKS…</code>',
  ],
  noTransactions: ['Nothing to show here yet', '此处暂无可显示的内容'],
  noneInRecords: [
    'FTL has read records of this network, but they contain nothing for this page.',
    'FTL 已读取此网络的记录，但其中没有本页所需的内容。',
  ],
  seeVerdict: ['See the state of the network', '查看网络状态'],
});
