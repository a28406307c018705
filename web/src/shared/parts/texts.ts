import { defineTexts } from '../i18n/defineTexts.ts';

export const partsTexts = defineTexts('parts', {
  en: {
    tryAgain: 'Try again',
    outcomeHint: '{{label}}. {{plain}}',
    nodeHint: '{{id}}: health, metrics, alerts',

    // Alerts
    activeAlerts: 'Active alerts',
    silenced: 'silenced',
    channel: 'channel {{channel}}',
    alertRule: 'Findings of the rule',
    alertIncident: 'Incident',
    toConflicts: 'Which keys and functions conflict',
    whatToDo: 'what to do<hidden> about {{name}}</hidden>',
    since: 'since <time/>, for {{duration}}',
    sinceJust: 'since <time/>, for a moment',

    // No single transaction for an ID
    severalMatch: 'Several transactions match',
    beginWith: 'Their IDs begin with <code>{{asked}}</code>.',
    inChannel: '<id/> in {{channel}}',
    notFound: 'Transaction not found',
    notMentioned: 'No collected record mentions <id/>.',
    notMentionedIn: 'No collected record of channel {{channel}} mentions <id/>.',
    noneVisible: 'There is none that you may see. It is hidden from you, or FTL has no record of it.',
    checkId: 'Check the ID. Its first 8 characters are enough.',
    mayArrive: 'If it was sent moments ago, its log lines may arrive soon. This page then updates itself.',
    checkCollected: 'Check that the collected logs and blocks cover the time at which it was sent.',
    searchAll: 'Search all transactions',

    // No data
    nothingYet: 'No transactions yet',
    allLeftOut: 'All blocks are older than --since. To read them, use an earlier --since or omit it.',
    collect: 'FTL has not read any logs or blocks of your network yet. To collect them:',
    seeSources: 'See what FTL reads and what it lacks',
    importOnce: 'or import files once: <code>ftl import LOGS… BLOCKS…</code>',
    noTransactions: 'Nothing to show here yet',
    noneInRecords: 'FTL has read records of this network, but they contain nothing for this page.',
    seeVerdict: 'See the state of the network',
  },
  zh: {
    tryAgain: '重试',
    outcomeHint: '{{label}}。{{plain}}',
    nodeHint: '{{id}}：健康状况、指标、告警',

    activeAlerts: '活动告警',
    silenced: '已静默',
    channel: '通道 {{channel}}',
    alertRule: '规则的问题',
    alertIncident: '故障',
    toConflicts: '哪些键和函数发生冲突',
    whatToDo: '处理方法<hidden>：{{name}}</hidden>',
    since: '自 <time/> 起，已持续 {{duration}}',
    sinceJust: '自 <time/> 起，刚刚触发',

    severalMatch: '有多笔交易匹配',
    beginWith: '它们的 ID 都以 <code>{{asked}}</code> 开头。',
    inChannel: '<id/>（通道 {{channel}}）',
    notFound: '未找到交易',
    notMentioned: '已收集的记录中没有 <id/>。',
    notMentionedIn: '通道 {{channel}} 已收集的记录中没有 <id/>。',
    noneVisible: '没有您可查看的对应内容。它对您隐藏，或者 FTL 没有它的记录。',
    checkId: '请检查 ID，只需前 8 个字符。',
    mayArrive: '如果交易刚刚发送，其日志可能稍后到达，届时本页会自动更新。',
    checkCollected: '请确认已收集的日志和区块涵盖交易的发送时间。',
    searchAll: '搜索所有交易',

    nothingYet: '尚无交易',
    allLeftOut: '所有区块都早于 --since 指定的时间。如需读取，请指定更早的时间，或去掉该选项。',
    collect: 'FTL 尚未读取您网络的任何日志或区块。收集方法：',
    seeSources: '查看 FTL 读取了什么、缺少什么',
    importOnce: '或一次性导入文件：<code>ftl import LOGS… BLOCKS…</code>',
    noTransactions: '此处暂无可显示的内容',
    noneInRecords: 'FTL 已读取此网络的记录，但其中没有本页所需的内容。',
    seeVerdict: '查看网络状态',
  },
});
