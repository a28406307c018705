import { definePageTexts } from '../i18n/pageTexts.ts';

export const bftTexts = definePageTexts('bft', {
  title: ['BFT ordering', 'BFT 排序'],
  proposer: ['proposed by', '提议者'],
  view: ['view', '视图'],
  signers: ['signed by', '签名者'],
  signersRecorded: [
    'As the orderers recorded it. The block was not collected.',
    '依据排序节点的记录。未收集到该区块。',
  ],
  unknown: ['unknown', '未知'],
  phases: ['Phases of ordering', '排序的各个阶段'],
  timedBy: ['Prepare, commit and write were measured at {orderer}.', '准备、确认和写入阶段在 {orderer} 上测得。'],
  pool: ['waiting in the pool', '在请求池中等待'],
  forwarded: ['forwarded to the leader', '已转发给领导者'],
  view_change: ['view change', '视图切换'],
  prepare: ['prepare', '准备'],
  commit: ['commit', '确认'],
  write: ['write', '写入'],
  agreement: ['prepare, commit and write', '准备、确认和写入'],
  complaint_heartbeat: [
    '{orderer} complained that the leader {leader} was silent.',
    '{orderer} 投诉领导者 {leader} 没有响应。',
  ],
  complaint_request: [
    '{orderer} complained that the leader {leader} had not ordered a transaction in time.',
    '{orderer} 投诉领导者 {leader} 未及时排序某笔交易。',
  ],
  complaint_own: [
    '{orderer} complained that the leader {leader} had not ordered this transaction in time.',
    '{orderer} 投诉领导者 {leader} 未及时排序该交易。',
  ],
  complaint_proposal: [
    '{orderer} refused a proposal of the leader {leader}, and complained.',
    '{orderer} 拒绝了领导者 {leader} 的提议并发起投诉。',
  ],
  complaint_joined: [
    '{orderer} joined the complaints about the leader {leader}.',
    '{orderer} 加入了对领导者 {leader} 的投诉。',
  ],
  complaint_view_change: [
    '{orderer} complained that the view of {leader} had not begun in time.',
    '{orderer} 投诉 {leader} 的视图未及时开始。',
  ],
  viewChanged: [
    'View {view} began with the leader {leader}, after a view change of {duration}.',
    '经过 {duration} 的视图切换，视图 {view} 开始，领导者为 {leader}。',
  ],
});
