import { definePageTexts } from '../i18n/pageTexts.ts';

export const metricsTexts = definePageTexts('metrics', {
  peer: ['peer', '节点'],
  orderer: ['orderer', '排序节点'],
  limitOf: ['{container} limit', '{container}（上限）'],
  loading: ['Loading the metrics', '正在加载指标'],
  latestValues: ['latest values', '最新值'],
  valuesAt: ['values at {time}', '{time} 的值'],
  cursor: ['Time of the displayed values', '显示哪一时刻的值'],
  cursorLatest: ['the latest values', '最新值'],
  silent: ['No values in this time range: <panels/>.', '此时间范围内没有值：<panels/>。'],
  since: ['since {time}', '自 {time} 起'],
  at: ['at {time}', '{time}'],
  moreLines: ['and {number} more, not shown', '另有 {number} 条未显示'],

  // Values and their units
  noValue: ['no value', '无值'],
  unit: ['{value} {unit}', '{value} {unit}'],
  core: ['core', '核'],
  cores: ['cores', '核'],
  bytes: ['bytes', '字节'],
  block: ['block', '个区块'],
  blocks: ['blocks', '个区块'],
  unit_cores: ['cores', '核'],
  unit_blocks: ['blocks', '区块'],
  withUnit: [', {unit}', '，{unit}'],

  // A chart as a sentence
  titleOf: ['{title}, {of}', '{title}，{of}'],
  noValues: ['{title}: no values in this time range.', '{title}：此时间范围内没有值。'],
  described: ['{title}: {lines}.', '{title}：{lines}。'],
  describedMore: ['{title}: {lines}; and {number} more lines.', '{title}：{lines}；另有 {number} 条线。'],
  line: ['last {last}, lowest {lowest}, highest {highest}', '最新 {last}，最低 {lowest}，最高 {highest}'],
  lineOf: [
    '{name} last {last}, lowest {lowest}, highest {highest}',
    '{name} 最新 {last}，最低 {lowest}，最高 {highest}',
  ],
  separator: ['; ', '；'],

  // Why there are no metrics
  none: ['No metrics for this time range', '此时间范围内没有指标'],
  prometheusProblem: ['{problem}.', '{problem}。'],
  prometheusHasNone: [
    'Prometheus has no metrics of these nodes for this time range.',
    'Prometheus 没有这些节点在此时间范围内的指标。',
  ],
  checkPrometheus: [
    'Check that Prometheus scraped them then, that its retention is long enough, and that the labels node and msp of its targets match.',
    '请检查 Prometheus 当时是否抓取了这些节点、其保留时间是否足够长，以及其目标的 node 和 msp 标签是否匹配。',
  ],
  notMonitored: ['These nodes are not monitored', '这些节点未受监控'],
  notListed: [
    'Their operations services are not listed in --operations, so FTL has no metrics for them.',
    '它们的运维服务未在 --operations 中列出，因此 FTL 没有其指标。',
  ],
  startWithOperations: [
    'Start FTL with --operations FILE, a list in the format of Prometheus’ file-based discovery, or with --prometheus-url if Prometheus scrapes them.',
    '启动 FTL 时使用 --operations FILE（Prometheus 文件服务发现格式的列表）；如果 Prometheus 抓取这些节点，则使用 --prometheus-url。',
  ],
  tooLongAgo: [
    'This was {duration} ago. FTL itself keeps only the last hour.',
    '这是 {duration} 前的事。FTL 自身只保留最近一小时的指标。',
  ],
  keepMore: [
    'To keep more, scrape the nodes with Prometheus and start FTL with --prometheus-url.',
    '要保留更久，请用 Prometheus 抓取这些节点，并使用 --prometheus-url 启动 FTL。',
  ],
  startedLater: ['FTL started to scrape these nodes later, at {time}.', 'FTL 在此之后才开始抓取这些节点（{time}）。'],
  keepsOneHour: [
    'FTL keeps metrics for one hour. To keep more, start it with --prometheus-url.',
    'FTL 保留一小时的指标。要保留更久，请使用 --prometheus-url 启动。',
  ],
  returnedNone: [
    'FTL monitors these nodes, but they returned no metrics then.',
    'FTL 监控这些节点，但它们当时没有返回指标。',
  ],
  returnedNoneBecause: [
    'FTL monitors these nodes, but they returned no metrics then: {problem}.',
    'FTL 监控这些节点，但它们当时没有返回指标：{problem}。',
  ],
  checkProvider: [
    'Check their health, and that their metrics.provider is prometheus.',
    '请检查它们的健康状况，以及其 metrics.provider 是否为 prometheus。',
  ],
});
