import { defineTexts } from '#trace/texts/templates.ts';

/** The words that the dashboard's page, the report and the terminal put around the parts. The parts bring their own sentences. */
export const DASHBOARD_WORDS = {
  reliance: ['Can I rely on the record?', '这份记录可信吗？'],
  yes: ['Yes', '是'],
  no: ['No', '否'],
  cannotTell: ['Cannot tell', '无法判断'],
  worthALook: ['Worth a look', '值得关注'],
  whoDidWhat: ['Who did what', '谁做了什么'],
  approved: ['Approved for others', '为他方批准'],
  flows: ['Who approved whose transactions', '谁批准了谁的交易'],
  questions: ['My questions', '我的问题'],
  noValue: ['none', '无'],
  noneKnown: ['none known', '无已知记录'],
  minimums: [
    '≥ marks a count that may be too low, because logs, history or signers are missing.',
    '≥ 表示计数可能偏低，因为缺少日志、历史或签名者信息。',
  ],
  unknownValue: ['unknown', '未知'],
  previousCaveat: ['Previous period: {caveat}', '上期：{caveat}'],
} as const;

export const DASHBOARD_TEXTS = defineTexts('dashboardParts', {
  ...DASHBOARD_WORDS,
  noEntries: ['FTL lists nothing for this period.', 'FTL 在本期没有列出任何条目。'],
  expectedEntries: ['Marked as expected, and not listed: {count}.', '已标记为符合预期、未列出的条目：{count} 条。'],
  expectedUntil: ['Marked as expected until {time}.', '已标记为预期（至 {time}）。'],
  followUpOpen: ['Follow-up: open.', '跟进：待处理。'],
  followUpInProgress: ['Follow-up: in progress.', '跟进：处理中。'],
  followUpClosed: ['Follow-up: closed.', '跟进：已关闭。'],
  followUpNote: ['{by}, {time}: “{note}”', '{by}，{time}：“{note}”'],
  unverifiedName: ['{by} (name not verified)', '{by}（姓名未验证）'],
  noQuestions: ['No saved questions.', '没有已保存的问题。'],
  notQuoted: ['Left out, because this report quotes no contents.', '未列出，因为本报告不引用交易内容。'],
  entriesNotQuoted: [
    'Entries that rest on the contents of transactions are left out, because this report quotes no contents.',
    '基于交易内容的条目未列出，因为本报告不引用交易内容。',
  ],
  questionsHidden: [
    'Left out, because questions need the right to see the contents of transactions.',
    '未列出，因为提问需要查看交易内容的权限。',
  ],
});

export const ANSWER_WORDS = { yes: 'yes', no: 'no', unknown: 'cannotTell' } as const;
