import { DASHBOARD_WORDS } from '#diagnosis/report/dashboardTexts.ts';
import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const dashboardTexts = definePageTexts('dashboard', {
  ...DASHBOARD_WORDS,
  title: ['Dashboard', '监管看板'],
  firstVisit: ['Your first visit', '首次访问'],
  lastVisit: ['Your last visit: {time}', '上次访问：{time}'],
  wholeLedger: ['Include older transactions', '包含更早的交易'],
  report: ['Report of this period', '本期报告'],
  makeHome: ['Make this my home page', '设为我的首页'],
  undoHome: ['Stop using as home page', '不再作为首页'],

  recorded: ['{number} transactions recorded', '已记录 {number} 笔交易', '1 transaction recorded'],

  organization: ['Organisation', '组织'],
  signed: ['Signed', '签名的交易'],
  failed: ['Failed', '失败'],
  functions: ['Most used functions', '最常用的函数'],
  unknownCreator: ['No known signer', '无已知签名者'],
  partial: ['only what you may see', '仅含您可见的部分'],
  nobody: ['FTL knows no transaction of this period.', 'FTL 不知道本期有任何交易。'],
  noFlows: [
    'FTL knows no valid transaction of this period that one organisation signed and another approved.',
    'FTL 不知道本期有由一个组织签名、另一个组织批准的有效交易。',
  ],
  signer: ['signed', '签名'],
  approver: ['approved', '批准'],
  flow: ['{from} signed, {to} approved', '{from} 签名，{to} 批准'],
  flowList: ['All {count} arrows as a list', '以列表显示全部 {count} 个箭头', 'The arrow as a link'],
  largestFlows: ['The picture shows the {count} largest arrows.', '图中只显示最大的 {count} 个箭头。'],

  previousPeriod: ['Previous period', '上期'],
  uncertain: ['may be incomplete', '可能不完整'],
  undecided: ['{number} undecided', '{number} 项无法判定'],
  noQuestions: [
    'Questions that you save appear here, each beside its answer for the previous period.',
    '您保存的问题会显示在这里，并附上期的答案以供对比。',
  ],
  stepOpen: ['Open a table under <link>Ledger › Tables</link>.', '在<link>账本 › 数据表</link>中打开一张表。'],
  stepAsk: ['Filter it, or add a total.', '添加筛选条件或合计。'],
  stepSave: ['Choose “Save”.', '点击“保存”。'],
  noRight: [
    'Questions need the right to see the contents of transactions, which your account lacks.',
    '提问需要查看交易内容的权限，您的账户没有该权限。',
  ],
});
