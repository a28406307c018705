import { defineTexts } from '#trace/texts/templates.ts';
import type { Connection, RelatedGroup, Unsearched } from './answers.ts';

// The words that the page and the terminal share.

const TEXTS = defineTexts('relatedRecords', {
  contents: ['Not searched, because no values are available: {places}.', '因没有可用的值而未搜索：{places}。'],
  private: ['Private data cannot be searched: {places}.', '无法搜索私有数据：{places}。'],
  limit: [
    'Only a part of the records was searched, because there are so many: {places}.',
    '因记录过多，只搜索了其中一部分：{places}。',
  ],
  block: [
    'Not searched, because a block number applies to one channel: {places}.',
    '区块号只适用于一个通道，因此未搜索：{places}。',
  ],
  hidden: ['Only the channels that you may see were searched.', '只搜索了您有权查看的通道。'],
  names: ['This record names', '此记录提及'],
  namedBy: ['Records that name it', '提及它的记录'],
  shares: ['Records that share a value in a key', '键中含有相同值的记录'],
  several: ['connected in several ways', '以多种方式关联'],
  inOwn: ['named in this record’s {place}', '此记录的{place}提及它'],
  inOther: ['names this record in its {place}', '其{place}提及此记录'],
  inField: ['field {name}', '字段 {name}'],
  inKey: ['key', '键'],
  inPart: ['key part {number}', '键的第 {number} 部分'],
  both: ['same value in this record’s {own} and in their {other}', '此记录的{own}与这些记录的{other}中有相同的值'],
  bothOne: ['same value in this record’s {own} and in its {other}', '此记录的{own}与该记录的{other}中有相同的值'],
});

export const unsearchedText = ({ reason, places }: Unsearched) =>
  reason === 'hidden' ? TEXTS.hidden() : TEXTS[reason]({ places: { list: places } });

export const relationText = ({ relation }: Pick<RelatedGroup, 'relation'>) => TEXTS[relation]();

function columnText(column: string) {
  const [, number] = /^key\.(\d+)$/.exec(column) ?? [];
  return column === 'key' ? TEXTS.inKey() : number ? TEXTS.inPart({ number }) : TEXTS.inField({ name: column });
}

/** The fact that connects a group with the record. */
export const connectionText = ({ own, other, count, rows }: RelatedGroup) =>
  rows[0]?.connections
    ? TEXTS.several()
    : TEXTS[count === 1 ? 'bothOne' : 'both']({ own: columnText(own), other: columnText(other) });

/** One of the facts that connect a row with the record. */
export function rowConnectionText({ relation, own, other }: Connection) {
  if (relation === 'shares') {
    return TEXTS.bothOne({ own: columnText(own), other: columnText(other) });
  }
  return relation === 'names' ? TEXTS.inOwn({ place: columnText(own) }) : TEXTS.inOther({ place: columnText(other) });
}
