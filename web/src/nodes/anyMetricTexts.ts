import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const anyMetricTexts = definePageTexts('anyMetric', {
  metric: ['Metric', '指标'],
  choose: ['Chart any metric of this node', '绘制该节点的任意指标'],
  split: ['Split by label', '按标签拆分'],
  sum: ['all series together', '合计所有序列'],
  by: ['by {label}', '按 {label}'],
  statistic: ['Statistic', '统计量'],
  meanOf: ['mean', '平均值'],
  rateOf: ['observations per second', '每秒观测次数'],
  gauge: ['Shown as the node reports it.', '显示节点报告的值。'],
  rate: ['Shown as a rate.', '显示为速率。'],
  mean: ['Shown as a mean.', '显示为平均值。'],
  comma: [', ', '、'],
  silent: ['No values in this time range on {nodes}.', '在此时间范围内，{nodes} 上没有数值。'],
  moreValues: ['Further values of the label are not shown.', '该标签的其他取值未显示。'],
  moreNodes: ['{count} other nodes are not shown.', '另有 {count} 个节点未显示。', 'One other node is not shown.'],
});
