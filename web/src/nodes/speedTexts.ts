import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const speedTexts = definePageTexts('peerSpeed', {
  title: ['Speed compared with other peers', '与其他节点的速度对比'],
  peer: ['Peer', '节点'],
  endorse: ['Endorses in', '背书用时'],
  commit: ['Commits after the first peer', '晚于首个节点提交'],
  compared: ['Medians of the last {blocks} blocks, since {from}.', '最近 {blocks} 个区块的中位数，自 {from} 起。'],
  chaincodeNote: [
    'The time to endorse also depends on the chaincode functions that are called.',
    '背书用时也取决于所调用的链码函数。',
  ],
  none: ['none', '无'],
  first: ['first', '最先'],
  unknown: ['unknown', '未知'],
  slowEndorse: ['slow to endorse: {own}, other peers {others}', '背书慢：{own}，其他节点 {others}'],
  slowCommit: [
    'slow to commit: {own} after the first peer, others {others}',
    '提交慢：晚于首个节点 {own}，其他节点 {others}',
  ],
  slowBehind: [
    'behind: catching up with {count} of the last blocks',
    '落后：最近的区块中有 {count} 个是在追赶时提交的',
    'behind: catching up with {count} of the last blocks',
  ],
  catchUps: [
    '{count} blocks were committed while catching up and do not count.',
    '有 {count} 个区块是在追赶时提交的，未计入。',
    '{count} block was committed while catching up and does not count.',
  ],
  samples: ['median of {count}', '{count} 个的中位数'],
  identity: ['Certificates and addresses', '证书和地址'],
  fromTo: ['{from} to {to}', '{from} 至 {to}'],
  at: ['seen {at}', '见于 {at}'],
});
