import type { ResultPart } from '../record/resultParts.ts';
import { HIDDEN_VALUE } from '../texts/hiddenValue.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';

const LACKS = defineTexts('endorserLacks', {
  read: ['read no version', '没有读到任何版本'],
  write: ['wrote no value', '没有写入值'],
  policy: ['set no endorsement policy', '没有设置背书策略'],
  metadata: ['set no metadata', '没有设置元数据'],
  private: ['wrote no private data', '没有写入私有数据'],
  event: ['emitted no event', '没有发出事件'],
  response: ['returned nothing', '没有返回内容'],
  unknown: ['has no value', '没有值'],
});

const HAS = defineTexts('endorserHas', {
  read: ['read the version from block {block}', '读到了区块 {block} 的版本'],
  private: ['wrote private data', '写入了私有数据'],
});

const QUOTES = defineTexts('endorserQuotes', {
  write: ['wrote “{value}”', '写入了“{value}”'],
  policy: ['set the endorsement policy “{value}”', '设置了背书策略“{value}”'],
  metadata: ['set the metadata “{value}”', '设置了元数据“{value}”'],
  event: ['emitted the event “{value}”', '发出了事件“{value}”'],
  response: ['returned “{value}”', '返回了“{value}”'],
  unknown: ['has “{value}”', '的值为“{value}”'],
});

/** What an endorser did, without its name. @param side as returned by `sidesOf` */
export function resultText(part: ResultPart | null, side: string | null): Text {
  if (side === null) {
    return LACKS[part ?? 'unknown']();
  }
  if (part === 'read') {
    return HAS.read({ block: { quote: side } });
  }
  return part === 'private' ? HAS.private() : QUOTES[part ?? 'unknown']({ value: { quote: side, isContents: true } });
}

export const isContents = (value: TextValue): boolean => typeof value === 'object' && 'isContents' in value;

/** A value of a finding's text, without the data that an endorser would have written or returned. */
export const withoutValue = (value: TextValue): TextValue => (isContents(value) ? HIDDEN_VALUE : value);
