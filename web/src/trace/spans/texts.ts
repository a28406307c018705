import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const spanTexts = definePageTexts('spans', {
  title: ['Applications', '应用程序'],
  claims: [
    'Reported by the applications themselves, by their own clocks. No node of the network confirms it.',
    '由应用程序自行报告，时间取自其自身时钟。没有网络节点对此作出确认。',
  ],
  reportedTitle: ['Reported by the application', '应用程序的报告'],
  reportedCreator: ['created by {name}, as the application reports', '据应用程序报告，由 {name} 创建'],
  calledAndWaited: [
    '{creator} called {called} and waited {duration}.',
    '{creator} 调用了 {called}，等待了 {duration}。',
  ],
  contradicted: ['Blocks, logs or other spans contradict this report.', '区块、日志或其他 Span 与此报告矛盾。'],
  unknownName: ['(unknown)', '（未知）'],
  evaluate: ['Evaluate', '查询'],
  endorse: ['Endorse', '背书'],
  submit: ['Submit', '提交排序'],
  commit_status: ['Commit status', '提交状态'],
  nodes: ['Fabric network', 'Fabric 网络'],
  unnamed: ['unnamed service', '未命名的服务'],
  all: ['Show all {count} spans', '显示全部 {count} 个 Span'],
  fewer: ['Show fewer', '收起'],
  truncated: ['There are more spans. These are the first {count}.', '还有更多 Span。此处为前 {count} 个。'],
  some: ['Shows {shown} of {count} spans.', '显示 {count} 个 Span 中的 {shown} 个。'],
  hidden: [
    'What the applications of other organisations reported is hidden from you.',
    '其他组织的应用程序所报告的内容已对您隐藏。',
  ],
  isBefore: [
    'Begins {duration} before the span that led to it. The clocks of the two services may differ.',
    '比引发它的 Span 早 {duration} 开始。两个服务的时钟可能不一致。',
  ],
  isAfter: [
    'Begins {duration} after the end of the span that led to it. The clocks of the two services may differ.',
    '在引发它的 Span 结束 {duration} 后才开始。两个服务的时钟可能不一致。',
  ],
  allBefore: [
    'The transaction began {duration} after the end of these spans. The clocks of the applications and of the nodes may differ.',
    '交易在这些 Span 结束 {duration} 后才开始。应用程序与节点的时钟可能不一致。',
  ],
  allAfter: [
    'The transaction began {duration} before these spans. The clocks of the applications and of the nodes may differ.',
    '交易比这些 Span 早 {duration} 开始。应用程序与节点的时钟可能不一致。',
  ],
  service: ['service', '服务'],
  operation: ['operation', '操作'],
  parent: ['called by', '调用方'],
  began: ['began', '开始'],
  took: ['took', '耗时'],
  error: ['error', '错误'],
  failed: ['failed, without a reason', '失败，未说明原因'],
  attributes: ['attributes', '属性'],
  resource: ['about the service', '服务信息'],
  events: ['events', '事件'],
  links: ['linked traces', '关联的 Trace'],
  transaction: ['another transaction', '另一笔交易'],
  traceId: ['trace ID', 'Trace ID'],
  cut: [
    'Some of its attributes, events or links are missing, because there were too many.',
    '部分属性、事件或关联因数量过多而缺失。',
  ],
});
