import type { StreamBreak } from '../topology/streamBreaks.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { FindingRule } from './rule.ts';
import { distinct } from './wording.ts';

const TEXTS = defineTexts('recordsMissing', {
  more: ['And {more} more gaps.', '另有 {more} 处缺失。'],
  incomplete: ['The trace may be incomplete.', '追踪可能不完整。'],
  record: ['Record {from}', '记录 {from}'],
  records: ['{count} records (numbers {from} to {to})', '记录 {from} 至 {to}（共 {count} 条）'],
  at: ['at {time}', '{time}'],
  between: ['between {since} and {until}', '{since} 至 {until}'],
  reported: ['reported', '报告自己丢弃了'],
  notReported: ['did not report', '未报告自己丢弃过'],
  one: [
    '{records} of {node}, written {when}, is missing; the node {report} that it dropped it.',
    '{node} 的 {records} 缺失，写入时间为 {when}；该节点 {report} 这些记录。',
  ],
  several: [
    '{records} of {node}, written {when}, are missing; the node {report} that it dropped them.',
    '{node} 的 {records} 缺失，写入时间为 {when}；该节点 {report} 这些记录。',
  ],
});

const MAX_LISTED = 3;

export const recordsMissing: FindingRule = ({ streamBreaks }) => {
  const missing = streamBreaks.filter(({ kind }) => kind === 'missing');
  if (missing.length === 0) {
    return null;
  }
  const more = missing.length - MAX_LISTED;
  return {
    severity: missing.every((one) => one.told) ? 'warning' : 'error',
    message: [
      ...missing.slice(0, MAX_LISTED).map(sentence),
      ...(more > 0 ? [TEXTS.more({ more })] : []),
      TEXTS.incomplete(),
    ],
    records: distinct(missing.map(({ record }) => record)),
    identities: missing.map(({ node }) => node),
  };
};

function sentence({ node, from, to, since, until, told }: StreamBreak): Text {
  const count = to - from + 1;
  const isOne = count === 1;
  const values = {
    records: isOne
      ? TEXTS.record({ from })
      : TEXTS.records({
          count,
          from,
          to,
        }),
    node: { node },
    when:
      since === until
        ? TEXTS.at({ time: { time: until } })
        : TEXTS.between({
            since: { time: since },
            until: { time: until },
          }),
    report: told ? TEXTS.reported() : TEXTS.notReported(),
  };
  return TEXTS[isOne ? 'one' : 'several'](values);
}
