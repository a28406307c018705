import { defineTexts } from '#trace/texts/templates.ts';

export const TITLES = defineTexts('incident.harm.title', {
  slow: ['Slow calls{place}', '调用缓慢{place}'],
  rejected: ['Rejected calls{place}', '调用被拒绝{place}'],
  invalid: ['Invalid transactions{place}', '交易无效{place}'],
  lost: ['Lost transactions{place}', '交易丢失{place}'],
  waiting: ['No block for waiting transactions{place}', '交易在等待，但没有新区块{place}'],
});

export const STAGES = defineTexts('incident.harm.stage', {
  endorse: ['endorsement', '背书'],
  submit: ['submission to the orderers', '发送至排序节点'],
  order: ['ordering', '排序'],
  deliver: ['delivery', '分发'],
  commit: ['validation and commit', '验证和提交'],
});

export const HARM = defineTexts('incident.harm', {
  inStage: [' in {stage}', '（{stage}阶段）'],
  onNodes: [' in {stage} on {nodes}', '（{nodes} 的{stage}阶段）'],
  atClient: [' between endorsement and submission', '（背书之后、发送之前）'],
  pause: [
    'No node recorded work on the call during that time, which points to the client or its connection to the gateway.',
    '这段时间内没有节点记录对它的处理，这指向客户端或其与网关的连接。',
  ],
  error: ['The most frequent error: “{quote}”.', '最常见的错误：“{quote}”。'],
  slow: [
    'A typical delayed call took {time}, compared with the usual {usual}.',
    '被延迟的调用一般用时 {time}，正常为 {usual}。',
  ],
  spent: ['It spent {time}{place}.', '主要等待了 {time}{place}。'],
  spentInstead: ['It spent {time}{place}, instead of {usual}.', '主要等待了 {time}{place}，正常为 {usual}。'],
  failed: [
    'Calls failed{place}. They make up about {share} % of the chaincode’s recorded calls on all peers, compared with the usual {usual} %.',
    '调用失败{place}，约占该链码在所有节点上已记录调用的 {share}%，正常为 {usual}%。',
  ],
  failedWithoutNormal: [
    'Calls failed{place}. They make up about {share} % of the chaincode’s recorded calls on all peers.',
    '调用失败{place}，约占该链码在所有节点上已记录调用的 {share}%。',
  ],
  code: ['Their validation code is {code}.', '其验证码为 {code}。'],
  waiting: [
    'No node whose log is collected has received a block since {time}, although transactions were submitted. A call normally takes {usual}.',
    '尽管有交易提交，自 {time} 起所有已采集的节点都没有新区块。调用通常用时 {usual}。',
  ],
  function: [
    'The affected calls differ from the others in that they call the function {name} of {chaincode}.',
    '受影响的调用与其他调用的区别在于 {chaincode} 的函数 {name}。',
  ],
  missingFunction: [
    'Meanwhile, the function {name} of {chaincode} appeared in blocks far less often than usual, which suggests that its calls failed.',
    '同一时间，{chaincode} 的函数 {name} 在区块中的占比远低于平时，由此推测失败的是对它的调用。',
  ],
  unnamedFunction: [
    'The records do not name the function of most of these calls. The logs of the clients or of {chaincode} would show it.',
    '记录未指明其中多数调用的函数。客户端或 {chaincode} 的日志可以说明。',
  ],
  newWork: [
    'None of these calls failed, and the usual duration of their function is unknown. It may always take this long.',
    '这些调用均未失败，且其函数的正常用时未知。它可能一向需要这么长时间。',
  ],
  key: ['They have the key {key} in common.', '它们都涉及键 {key}。'],
  clients: [
    'Nearly all affected calls are from clients of {organization}.',
    '几乎所有受影响的调用都来自 {organization} 的客户端。',
  ],
  other: ['This points to {organization}, whose logs are not collected.', '这指向 {organization}，其日志未被采集。'],
  first: ['The first affected call began', '第一个受影响的调用开始'],
  last: ['The latest affected call ended', '最近一个受影响的调用结束'],
  unknown: ['The cause is unknown.', '原因未知。'],
  remedy: [
    'Open an affected transaction, and check what changed in the affected stage or node around {time}.',
    '请打开一笔受影响的交易，并检查受影响的阶段或节点在 {time} 前后有何变化。',
  ],
  none: [
    'The collected records show hardly any calls in this period. A call leaves no record unless it reaches a block or a node whose log is collected.',
    '已采集的记录中，这段时间几乎没有调用。既未到达已采集节点也未进入区块的调用不会留下记录。',
  ],
  fewer: [
    'The collected records show about {percent} % fewer calls in this period than before it. A call leaves no record unless it reaches a block or a node whose log is collected.',
    '已采集的记录显示，这段时间的调用比之前少约 {percent}%。既未到达已采集节点也未进入区块的调用不会留下记录。',
  ],
});

export const WOULD_TELL = defineTexts('incident.harm.wouldTell', {
  endorse: [
    'The logs of the endorsers and of their chaincode would show the cause.',
    '背书节点及其链码的日志可以说明原因。',
  ],
  submit: [
    'A test of the connection from that peer to the orderers would show the cause.',
    '测试该节点到排序节点的连接可以说明原因。',
  ],
  order: ['The logs and metrics of the orderers would show the cause.', '排序节点的日志和指标可以说明原因。'],
  deliver: [
    'The peer’s CPU use and its round-trip time to the orderers would show the cause.',
    '该节点的 CPU 使用率及其到排序节点的往返时间可以说明原因。',
  ],
  commit: ['The logs and metrics of the committing peers would show the cause.', '提交节点的日志和指标可以说明原因。'],
  client: [
    'The logs of the clients and of their gateway peers would show the cause.',
    '客户端及其网关节点的日志可以说明原因。',
  ],
});
