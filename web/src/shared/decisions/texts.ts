import { definePageTexts } from '../i18n/pageTexts.ts';

export const decisionTexts = definePageTexts('decisions', {
  transaction: ['Transaction', '交易'],
  identity: ['Identity', '身份'],
  finding: ['Finding', '问题'],
  finding_kind: ['Kind of finding', '问题类型'],
  network_finding: ['Finding about the network', '网络问题'],
  incident: ['Incident', '故障'],
  entry: ['Worth a look', '值得关注'],
  rule_finding: ['Finding of a rule', '规则问题'],
  findingOf: ['{title} ({tx})', '{title}（{tx}）'],

  acknowledge: ['Acknowledge', '确认'],
  acknowledgeHint: ['Record that somebody has looked at it', '记录已有人查看'],
  acknowledged: ['Acknowledged', '已确认'],
  takeBack: ['Withdraw', '撤回'],
  takenBack: ['Withdrawn', '已撤回'],
  coversOne: ['This covers the finding of this transaction only.', '仅适用于这笔交易的这一问题。'],
  coversKind: [
    'This covers all transactions with this finding up to {time}. Later findings are not acknowledged.',
    '适用于截至 {time} 有此问题的所有交易。之后的重新视为新问题。',
  ],
  coversNetwork: ['This covers this finding only.', '仅适用于这一问题。'],
  until: ['up to {time}', '截至 {time}'],

  followUp: ['Follow up', '跟进'],
  followUpHint: ['Put it on the follow-up list', '加入跟进列表'],
  state: ['State', '状态'],
  open: ['Open', '待处理'],
  in_progress: ['In progress', '处理中'],
  closed: ['Closed', '已关闭'],
  active: ['Not closed', '未关闭'],
  all: ['All', '全部'],
  save: ['Save', '保存'],
  list: ['Follow-up list', '跟进列表'],

  note: ['Note', '备注'],
  name: ['Your name', '您的姓名'],
  nameHint: [
    'There is no login, so the list shows this name as not verified.',
    '由于没有登录，列表会将此姓名显示为未验证。',
  ],
  recordedAs: ['Recorded as {name}', '以 {name} 的名义记录'],
  notVerified: ['name not verified', '姓名未验证'],
  onlyOperators: ['Only operators can record decisions.', '只有运维人员可以记录决定。'],
  onlyHere: [
    'Without a login, FTL accepts decisions only while other machines cannot reach it.',
    '没有登录时，只有在其他机器无法访问 FTL 的情况下，它才接受决定。',
  ],
  close: ['Close', '关闭'],
  history: ['History', '历史'],
  noHistory: ['Nobody has recorded anything yet.', '尚无记录。'],
  coversIncident: [
    'This does not end the incident. It ends when the network works again.',
    '确认不会结束故障。网络恢复工作后，故障才会结束。',
  ],
});
