import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { Completeness } from './completeness.ts';

const TEXTS = defineTexts('completeness', {
  from: ['History is complete from {time}.', '历史数据自 {time} 起完整。'],
  reading: [
    'FTL is reading earlier blocks: {percent} %, about {left} left.',
    'FTL 正在读取更早的区块：已完成 {percent}%，约剩 {left}。',
  ],
  unread: ['FTL has read {percent} % of the earlier blocks.', 'FTL 已读取更早区块的 {percent}%。'],
  derivedLater: [
    'Incidents and rule findings in these blocks appear when reading is complete.',
    '这些区块中的故障和规则发现的问题将在读取结束后显示。',
  ],
  summarising: [
    'Earlier transactions are waiting to be summarised. Until then, lists and figures may lack them or be out of date.',
    '更早的交易正在等待生成摘要。在此之前，列表和统计可能缺少这些交易或尚未更新。',
  ],
  since: ['The option --since leaves older blocks out.', '选项 --since 排除了更早的区块。'],
  retention: ['Blocks older than the retention time are not read.', '超出保留期限的区块不会被读取。'],
  unavailable: ['The source no longer has some older blocks.', '数据源已没有部分更早的区块。'],
});

/** Says since when responses are complete, and why earlier data is missing. */
export function completenessText({ from, unread, reading, summarising }: Completeness): Text {
  const minute = new Date(Math.ceil(Date.parse(from) / 60_000) * 60_000).toISOString();
  const reasons = new Set(unread.flatMap(({ leftOut }) => leftOut ?? []));
  return paragraph(
    TEXTS.from({ time: `${minute.slice(0, 16).replace('T', ' ')} UTC` }),
    ...(reading === null ? [summarising && TEXTS.summarising()] : [progressText(reading), TEXTS.derivedLater()]),
    ...[...reasons].map((reason) => TEXTS[reason]()),
  );
}

const progressText = ({ percent, secondsLeft }: NonNullable<Completeness['reading']>): Text =>
  secondsLeft === null
    ? TEXTS.unread({ percent })
    : TEXTS.reading({ percent, left: { durationUs: Math.ceil(secondsLeft / 60) * 60e6 } });
