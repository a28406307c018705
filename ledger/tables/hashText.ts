import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Bilingual } from '#trace/texts/text.ts';
import type { HashUses } from './hashAnswers.ts';

export const HASH_TEXTS = defineTexts('hashUses', {
  found: [
    'This SHA-256 occurs in the contents of these transactions. Only a valid transaction changed the ledger.',
    '此 SHA-256 出现在以下交易的内容中。只有有效交易才会改变账本。',
  ],
  none: [
    'This SHA-256 occurs in no argument, written key or value, return value or event, as hex, Base64 or bytes.',
    '此 SHA-256 未以十六进制、Base64 或字节形式出现在任何参数、写入的键或值、返回值或事件中。',
  ],
  unknown: [
    'FTL cannot tell whether this SHA-256 is in the ledger. It is not in the contents that FTL could search.',
    'FTL 无法判断此 SHA-256 是否在账本中。在可搜索的交易内容中未找到它。',
  ],
  never: ['Private data and encrypted values are not searched.', '私有数据和加密的值不在搜索范围内。'],
  newest: [
    'Binary values, arrays of bytes and parts of keys were searched only in the newest {most} transactions.',
    '二进制值、字节数组和键的组成部分只在最新的 {most} 笔交易中搜索过。',
  ],
  more: ['Further transactions have it too.', '还有更多交易包含它。'],
  noRight: [
    'This hash was not looked up in the contents of transactions, because that needs the right to see contents.',
    '未在交易内容中查找此哈希值，因为这需要查看交易内容的权限。',
  ],
});

/** Says what was found, and what was not searched. The omissions say the rest. */
export function hashUsesText({ items, hasMore, checkedOnly, omissions }: HashUses): Bilingual {
  const isComplete = omissions.length === 0 && checkedOnly === undefined;
  const sentences = [
    ...(items.length > 0 ? [HASH_TEXTS.found()] : [HASH_TEXTS[isComplete ? 'none' : 'unknown'](), HASH_TEXTS.never()]),
    ...(hasMore ? [HASH_TEXTS.more()] : []),
    ...(checkedOnly === undefined ? [] : [HASH_TEXTS.newest({ most: checkedOnly })]),
  ].map(render);
  return { en: sentences.map(({ en }) => en).join(' '), zh: sentences.map(({ zh }) => zh).join('') };
}
