import { defineTexts } from '#trace/texts/templates.ts';

export const TEXTS = defineTexts('worthALook', {
  ranking: [
    'The sources take turns with their strongest entry first, and weakened rules, own rules and broken habits get two turns for every one of the others.',
    '各来源轮流列出，各自最突出的条目在前；被放宽的规则、自定义规则和打破的惯例，轮到的次数是其他来源的两倍。',
  ],
  caveat: [
    'An entry is a fact or a count, and can have ordinary reasons. The list misses many irregularities, so a short or empty list does not show that all is in order.',
    '每个条目只是一项事实或计数，可能有正常的原因。此列表会遗漏许多违规情况，因此列表很短或为空并不表示一切正常。',
  ],
  gap: ['{sources}: {reason}', '{sources}：{reason}'],
  of: ['{name}: {reason}', '{name}：{reason}'],
  noRight: [
    'Left out, because your account may not see the contents of transactions.',
    '未列出，因为您的账户无权查看交易内容。',
  ],
  noContents: [
    'Left out, because no contents of transactions are stored that your account may see.',
    '未列出，因为没有存储您的账户可查看的交易内容。',
  ],
  withoutContents: [
    'What rests on the contents of transactions is left out, because your account may not see them.',
    '基于交易内容的部分未列出，因为您的账户无权查看交易内容。',
  ],
  failed: ['Left out, because FTL could not read its store.', '未列出，因为 FTL 无法读取其存储。'],
  reading: ['FTL is still reading the history.', 'FTL 仍在读取历史。'],
  limited: [
    'Your account sees only a part of the network. All counts cover only that part.',
    '您的账户只能查看网络的一部分，所有计数仅涵盖该部分。',
  ],
  newest: ['Only the newest {count} were examined.', '只检查了最新的 {count} 项。'],
});
