import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

/** The sentences of a trace's steps. `{answer}` and `{took}` are other texts of this file, or empty. */
export const sentenceTexts = definePageTexts('traceSentences', {
  unknownSender: ['an unknown sender', '未知发送者'],
  gateway: ['{from} sent the transaction to {to} as its gateway{answer}.', '{from} 将交易发送给其网关 {to}{answer}。'],
  endorsedInBlock: [
    '{to} endorsed it: the block holds its signature. The caller is unknown.',
    '{to} 为其背书：区块中有它的签名。调用者未知。',
  ],
  endorsedForUnknown: [
    '{to} was asked to endorse{answer}. The caller is unknown.',
    '{to} 收到背书请求{answer}。调用者未知。',
  ],
  endorse: ['{from} asked {to} to endorse{answer}.', '{from} 请求 {to} 背书{answer}。'],
  accepted: ['{to} accepted it for ordering from {from}{took}.', '{to} 接受了 {from} 提交排序的交易{took}。'],
  broadcast: ['{from} sent it to {to} for ordering{answer}.', '{from} 将交易发送给 {to} 排序{answer}。'],
  acceptedAsLeader: [
    '{to}, the leader in term {term}, accepted it for ordering from {from}{took}.',
    '任期 {term} 的领导者 {to} 接受了 {from} 提交排序的交易{took}。',
  ],
  acceptedWithoutLeader: [
    '{to} accepted it for ordering from {from}{took}, while it had no leader.',
    '{to} 在没有领导者时接受了 {from} 提交排序的交易{took}。',
  ],
  forward: [
    '{from} forwarded it to {to}, the leader in term {term}.',
    '{from} 将交易转发给任期 {term} 的领导者 {to}。',
  ],
  forwardToItself: [
    '{to} handled it directly, as the leader in term {term}.',
    '{to} 作为任期 {term} 的领导者自行处理该交易。',
  ],
  forwardToBftLeader: ['{from} forwarded it to {to}, the leader.', '{from} 将交易转发给领导者 {to}。'],
  heldOverdue: [' It had waited {duration} for a block.', '此前它已等待区块 {duration}。'],
  heldNoLeader: [' It had waited {duration} for a leader.', '此前它等待领导者 {duration}。'],
  heldLeaderChanged: [
    ' The former leader had not put it in a block after {duration}.',
    '{duration} 之后，前任领导者的区块仍未包含它。',
  ],
  heldRetry: [
    ' This was a retry, because no block contained it after {duration}.',
    '交易尚未进入区块，因此在 {duration} 之后再次转交。',
  ],
  heldRestart: [' It had restarted, and read the transaction from its disk.', '此前它已重启，并从磁盘读出该交易。'],
  deliver: ['{to} received {block} from {from}{took}.', '{to} 从 {from} 收到{block}{took}。'],
  anOrderer: ['an orderer', '某个排序节点'],
  push: ['{from} passed {block} on to {to}{took}.', '{from} 将{block} 转发给 {to}{took}。'],
  pull: ['{to} pulled {block} from {from}{took}.', '{to} 从 {from} 拉取了{block}{took}。'],
  stateTransfer: [
    '{to} lacked {block} and received it from {from} by state transfer{took}.',
    '{to} 缺少{block}，通过状态传输从 {from} 获得{took}。',
  ],
  fromCommitter: [
    'The committer {from} sent {block} with its validation codes to the endorser {to}{took}.',
    '提交节点 {from} 将{block}及其验证码发送给背书节点 {to}{took}。',
  ],
  committedAsEndorser: [
    '{to} committed {block} with the code {code} from its committer{behind}.',
    '{to} 提交了{block}，验证码 {code} 取自其提交节点{behind}。',
  ],
  committed: ['{to} committed {block}{behind}.', '{to} 提交了{block}{behind}。'],
  committedValid: ['{to} committed it in {block} as valid{behind}.', '{to} 提交了{block}，交易有效{behind}。'],
  committedInvalid: [
    '{to} committed {block} and marked the transaction {code}{behind}.',
    '{to} 提交了{block}，并将交易标记为 {code}{behind}。',
  ],
  theBlock: ['the block', '该区块'],
  block: ['block {number}', '区块 {number}'],
  after: [' after {duration}', '，用时 {duration}'],
  in: [' in {duration}', '，用时 {duration}'],
  first: [', the first to do so', '，是第一个'],
  behind: [', {duration} behind the first', '，比第一个晚 {duration}'],
  behindCatchingUp: [
    ', {duration} behind the first, while it was catching up',
    '，比第一个晚 {duration}，当时正在追赶',
  ],
  rejected: [': rejected{took}', '：被拒绝{took}'],
  rejectedWith: [': rejected with status {status}{took}', '：被拒绝，状态 {status}{took}'],
  quoted: [': “{error}”', '：“{error}”'],
  noResponse: [': no response was recorded', '：没有响应记录'],
  responded: [': responded{took}', '：已响应{took}'],
  status: [': status {status}{took}', '：状态 {status}{took}'],
  derived: [' (Derived from other records.)', '（由其他记录推导得出。）'],
  onlyBlock: [' (Known only from the block.)', '（仅从区块得知。）'],
  theOrderingService: ['the ordering service', '排序服务'],
  peersOf: ['{organisation}’s peers', ' {organisation} 的节点'],
  itsPeers: ['its organisation’s peers', '其组织的节点'],
  stoppedLeading: [
    '{from} stopped leading {whom}. No other node took over during the transaction.',
    '{from} 不再领导{whom}。交易期间没有其他节点接替。',
  ],
  becameLeader: ['{to} became the leader of {whom}.', '{to} 成为{whom}的领导者。'],
  becameLeaderAfter: ['{to} became the leader of {whom} after {from}.', '{to} 接替 {from} 成为{whom}的领导者。'],
  notShown: [
    'Not shown: {count} copies of the block for peers that already had the block from another node.',
    '未显示：向已从其他节点获得区块的节点发送的 {count} 份区块副本。',
    'Not shown: a copy of the block for a peer that already had the block from another node.',
  ],
  hasNotCommitted: ['{peer} has not committed it.', '{peer} 未提交。'],
  notCommittedYet: ['{peer} has not committed it yet.', '{peer} 尚未提交。'],
  commitUnknown: [
    'Whether {peer} committed it is unknown, because no collected log covers it.',
    '{peer} 是否提交未知，因为没有相应的日志。',
  ],
  duplicate: [
    'The same transaction ID is in block {block} again, as {code}.',
    '区块 {block} 中再次出现相同的交易 ID，结果为 {code}。',
  ],
  codeUnknown: ['code unknown', '未知验证码'],
  sentNotInBlock: ['It was sent to an orderer. It is not in a block yet.', '已发送给排序节点，尚未进入区块。'],
  notSent: ['It has not reached an orderer yet.', '尚未到达排序节点。'],
  notAccepted: [
    'The ordering service did not accept it, so it is not in a block.',
    '排序服务未接受，因此不在任何区块中。',
  ],
  acceptedNotOrdered: [
    'An orderer accepted it, but the ordering service never put it into a block.',
    '排序节点已接受，但排序服务从未将其放入区块。',
  ],
  neverSent: [
    'No record shows that it reached an orderer. It is not in a block.',
    '没有记录表明它到达过排序节点。它不在任何区块中。',
  ],
  queryNotOrdered: ['Queries are not ordered, so it is not in a block.', '查询不经排序，因此不在任何区块中。'],
  notFound: ['Not found in any collected block.', '在已收集的区块中均未找到。'],
  rejectedProposal: ['{name} rejected the proposal.', '{name} 拒绝了提案。'],
  rejectedTransaction: ['{name} rejected the transaction.', '{name} 拒绝了交易。'],
});
