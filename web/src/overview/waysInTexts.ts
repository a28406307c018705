import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const waysInTexts = definePageTexts('waysIn', {
  title: ['Ways into the demonstration', '演示入口'],
  network: [
    'This is a demonstration network. A few of its transactions fail, as in any network.',
    '这是演示网络。和任何网络一样，其中有少数交易会失败。',
  ],
  recording: [
    'This is a recorded network. Some of its transactions fail on purpose, so that you can see how FTL explains them.',
    '这是一个录制的网络。其中一些交易是故意失败的，以便您了解 FTL 如何解释它们。',
  ],
  follow: ['Follow a transaction', '追踪一笔交易'],
  followHint: [
    'See who sent it, who approved it and who stored it, and how long each step took.',
    '查看它由谁发出、由谁批准、由谁保存，以及每一步用了多久。',
  ],
  openTransaction: ['Open a transaction', '打开一笔交易'],
  failed: ['Failed transactions', '失败的交易'],
  noTransaction: ['Waiting for the first transaction …', '正在等待第一笔交易……'],
  regulate: ['See what a regulator sees', '从监管人员的角度查看'],
  regulateHint: [
    'Can you rely on the record, who did what, and what is worth a look?',
    '记录是否可靠？谁做了什么？哪些情况值得关注？',
  ],
  openDashboard: ['Open the dashboard', '打开监管看板'],
  break: ['Break something', '制造一次故障'],
  breakHint: [
    'Cause a real fault, and watch FTL find it. One click repairs it.',
    '制造一次真实的故障，看看 FTL 如何发现它。点击一下即可修复。',
  ],
  onlyOperators: [
    'Only operators who see the whole network can break and repair it.',
    '只有可以查看整个网络的运维人员才能制造和修复故障。',
  ],
  starting: ['Available when the network has started.', '网络启动后即可使用。'],
  stopping: ['The network is stopping.', '网络正在停止。'],
  peer_down: ['Stop a peer', '停止一个节点'],
  peer_down_now: ['The peer {target} is stopped.', '节点 {target} 已停止。'],
  peer_down_watch: [
    'A peer keeps a copy of the ledger. Watch the verdict above: within a minute it names this peer, and links to the incident.',
    '每个节点保存一份账本。请留意上方的结论：一分钟之内，它会指出这个节点，并链接到故障详情。',
  ],
  chaincode_disagrees: ['Make a chaincode disagree', '让链码结果不一致'],
  chaincode_disagrees_now: [
    'Clients now call a function of {target} whose result differs on each peer.',
    '客户端正在调用 {target} 中一个在每个节点上结果都不同的函数。',
  ],
  chaincode_disagrees_watch: [
    'A chaincode is a program that the peers run. Watch the verdict above: within a minute it names the function, and counts the rejected calls.',
    '链码是节点运行的程序。请留意上方的结论：一分钟之内，它会指出这个函数，并统计被拒绝的调用。',
  ],
  repair: ['Repair it', '修复故障'],
  broken: ['FTL repairs it by itself at {time}.', 'FTL 将在 {time} 自动修复。'],
  repaired: [
    'Repaired. The verdict follows within about a minute, and an incident stays in the list with its duration.',
    '已修复。结论会在大约一分钟内随之更新，故障及其持续时间会保留在列表中。',
  ],
  repairing: ['Repairing …', '正在修复……'],
  repair_failed: [
    'The repair failed, and FTL’s terminal says why. FTL tries again at {time}.',
    '修复失败，原因见 FTL 的终端。FTL 将在 {time} 重试。',
  ],
});
