import { defineTexts } from '#trace/texts/templates.ts';

export const HARM_TITLES = defineTexts('incident.harm.title', {
  slow: ['Slow calls{place}', '调用缓慢{place}'],
  rejected: ['Failed calls{place}', '调用失败{place}'],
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
  function: [' to the function {name} of {chaincode}', '对 {chaincode} 的函数 {name} 的'],
  chaincode: [' to {chaincode}', '对 {chaincode} 的'],
  likelyFunction: [' (probably to the function {name} of {chaincode})', '（可能针对 {chaincode} 的函数 {name} 的）'],
  clients: [' from clients of {organization}', '来自 {organization} 客户端的'],
  slow: [
    'A typical delayed call{clients}{called} took {time} instead of the usual {usual}{spent}.',
    '{clients}{called}调用被延迟，一般用时 {time}，正常为 {usual}{spent}。',
  ],
  spent: [', and spent {time}{place}', '，其中等待了 {time}{place}'],
  failed: ['Calls{clients}{called} failed{place}{reason}{key}.', '{clients}{called}调用失败{place}{reason}{key}。'],
  error: [', most often with the error “{quote}”', '，最常见的错误为“{quote}”'],
  code: [' with the code {code}', '，验证码为 {code}'],
  key: [', and have the key {key} in common', '，且都涉及键 {key}'],
  waiting: [
    'No node whose log is collected has received a block since {time}, although transactions were submitted.',
    '尽管有交易提交，自 {time} 起所有已采集的节点都没有新区块。',
  ],
  none: ['The collected records show hardly any calls in this period.', '已采集的记录中，这段时间几乎没有调用。'],
  fewer: [
    'The collected records show about {percent} % fewer calls in this period than before it.',
    '已采集的记录显示，这段时间的调用比之前少约 {percent}%。',
  ],
  tooFew: [
    'The clients submitted these transactions without all the endorsements that the endorsement policy requires.',
    '客户端提交这些交易时，未集齐背书策略所要求的背书节点。',
  ],
});

/** Where to search next, by the step in which calls were harmed. */
export const NEXT_STEPS = defineTexts('incident.harm.nextStep', {
  endorse: ['Read the logs of the endorsers and of their chaincode.', '请阅读背书节点及其链码的日志。'],
  submit: ['Test the connection from that peer to the orderers.', '请测试该节点到排序节点的连接。'],
  order: ['Compare the logs and metrics of the orderers.', '请比较各排序节点的日志和指标。'],
  deliver: [
    'Read the peer’s log, and test its connection to the orderers.',
    '请阅读节点日志，并测试其到排序节点的连接。',
  ],
  commit: ['Compare the logs and metrics of the committing peers.', '请比较各提交节点的日志和指标。'],
  client: ['Read the logs of the clients and of their gateway peers.', '请阅读客户端及其网关节点的日志。'],
  since: ['Look for what changed around {time}.', '请查找 {time} 前后的变化。'],
});
