import { definePageTexts } from '../i18n/pageTexts.ts';

export const namesTexts = definePageTexts('accountNames', {
  showId: ['Client ID of {name}', '{name} 的客户端 ID'],
  showKey: ['Key with its client IDs', '含客户端 ID 的键'],
  showWhole: ['Whole text of {name}', '{name} 的完整文本'],
  plain: ['Plain text, not a client ID', '纯文本，不是客户端 ID'],
  subject: ['Subject: {name}', '主题：{name}'],
  issuer: ['Issuer: {name}', '颁发者：{name}'],
  unmatched: [
    'The name comes from this text alone. The certificates that you can see do not show whose ID it is.',
    '该名称仅来自这段文本。您可见的证书无法确定此 ID 属于谁。',
  ],
  search: ['Search for this ID', '搜索此 ID'],
});
