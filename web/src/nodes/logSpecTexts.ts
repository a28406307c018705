import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const logSpecTexts = definePageTexts('logSpec', {
  unreachable: ['Unknown while the node is unreachable.', '节点无法访问，配置未知。'],
  onlyOperators: [
    'Only operators can change it. Without sign-in, you are an operator only at a loopback address, and not through a proxy.',
    '只有运维人员可以更改。未启用登录时，只有通过环回地址直接访问（不经过代理）的用户才是运维人员。',
  ],
  current: ['Current: <spec/>', '当前：<spec/>'],
  until: ['until {time}', '至 {time}'],
  restoreNow: ['Restore now', '立即恢复'],
  logMore: ['Log more for a limited time: ', '在限定时间内记录更多日志：'],
  comma: [', ', '、'],
  orOwn: [', or your own specification:', '，或自定义配置：'],
  specification: ['Log specification', '日志级别配置'],
  forHowLong: ['For how long', '持续时间'],
  minutes: ['{number} min', '{number} 分钟'],
  hours: ['{number} h', '{number} 小时'],
  change: ['Change', '更改'],
  cost: [
    'Debug logging is expensive: on a Go network, one logger at debug level cost 14 % to 20 % of the throughput and made logs two to three times as large. When the time expires or FTL stops, the previous specification is restored.',
    '调试日志开销很大：在 Go 网络中，一个调试级别的日志器使吞吐量降低 14 % 至 20 %，日志增大到两至三倍。时间结束或 FTL 停止时，会恢复之前的配置。',
  ],
  endorsements: ['endorsements', '背书'],
  gateway: ['gateway', '网关'],
  gossip: ['gossip', 'gossip'],
  blocksFromOrderers: ['blocks from orderers', '来自排序节点的区块'],
  broadcasts: ['broadcasts', '广播'],
  consensus: ['consensus', '共识'],
  blocksSent: ['blocks sent out', '发出的区块'],
  everything: ['everything', '全部'],
  restoreFailed: [
    'Changed by {by}. Restoring {restores} failed: {problem}. FTL will retry.',
    '由 {by} 更改。恢复 {restores} 失败：{problem}。FTL 将重试。',
  ],
  changed: [
    'Changed by {by} until {until} ({rest} left). Then {restores} is restored.',
    '由 {by} 更改，至 {until}（剩余 {rest}），之后恢复为 {restores}。',
  ],
  lessThanMinute: ['less than a minute', '不到一分钟'],
});
