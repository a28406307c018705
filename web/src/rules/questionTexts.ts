import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const questionRuleTexts = definePageTexts('questionRules', {
  eachRow: ['Each new row in the answer to this question:', '以下表查询的答案中新增的每一行：'],
  explained: [
    'When the answer gains a row or a group, FTL raises a finding and an alert. Rows that it has today raise no alert, and neither do rows for which FTL cannot tell.',
    '答案中出现新的行或分组时，FTL 会产生问题并发出告警。答案中现有的行，以及 FTL 无法判断的行，都不会触发告警。',
  ],
  unpinned: [
    'You asked about a certain block or time, or about undecided rows. The rule follows the current answer instead.',
    '您查询的是特定区块、特定时间或无法判断的行。此规则将改为跟踪最新的答案。',
  ],
  includesPast: ['Also list today’s rows as findings', '同时将现有的行列为问题'],
  unreadable: [
    'The question in this address cannot be read. Open it on the page Tables, and click Alert me.',
    '无法读取此网址中的表查询。请在“数据表”页面打开它，然后点击“设置告警”。',
  ],
  refused: ['FTL cannot answer the question, so findings may be missing.', 'FTL 无法回答此表查询，可能缺少部分问题。'],
  answer: [
    'Rows in the answer: {count}. Of these, from before the rule: {earlier}.',
    '答案中的行数：{count}。其中在规则创建前已存在：{earlier}。',
  ],
  afterBlock: ['Answered after block {block} of {channel}.', '答案截至通道 {channel} 的区块 {block}。'],
  cannotTell: [
    'Rows that FTL could not judge: {count}. They raise no finding.',
    'FTL 无法判断的行数：{count}。这些行不会产生问题。',
  ],
  undecidedGroups: [
    'Groups that FTL could not judge: {count}. They raise no finding.',
    'FTL 无法判断的分组数：{count}。这些分组不会产生问题。',
  ],
  showThem: ['Show them', '查看'],
  notRemembered: [
    'FTL cannot store which rows it has seen, so a restart may repeat or lose findings. Check that the store is writable.',
    'FTL 无法保存已见过的行，重启后问题可能重复或丢失。请检查存储是否可写。',
  ],
  noticed: ['Noticed', '发现时间'],
  row: ['Row', '行'],
  total: ['The total', '合计'],
  empty: ['(empty)', '（空）'],
  unknownCell: ['(unknown)', '（未知）'],
  earlier: ['From before the rule', '规则创建前已存在'],
  left: ['No longer in the answer', '已不在答案中'],
  unknown: ['FTL cannot tell whether it is still in the answer', 'FTL 无法判断它是否仍在答案中'],
  answerThen: ['The answer at that time', '当时的答案'],
});
