import type { Scope } from '#trace/figures.ts';
import { searchPath } from '#trace/pagePaths.ts';
import { withToken } from '#trace/search/tokens.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('ruleDrafts', {
  wider: [
    'This draft selects more than this entry, so ordinary business can match it too.',
    '此草稿选中的范围大于该条目，因此正常业务也可能符合它。',
  ],
  narrow: ['Narrow it before you save it.', '请先缩小范围再保存。'],
});

/** What a draft selects, if that is more than its report is about. */
export const SELECTIONS = defineTexts('ruleSelections', {
  calls: ['It selects all valid calls of {name}.', '它会选中对 {name} 的所有有效调用。'],
  callsBy: ['It selects all calls of {name} by {client}.', '它会选中 {client} 对 {name} 的所有调用。'],
  client: ['It selects everything that {client} does.', '它会选中 {client} 的所有操作。'],
  failures: ['It selects all failed transactions of {client}.', '它会选中 {client} 所有失败的交易。'],
  definitions: [
    'It selects every deployment or update of an application on this channel.',
    '它会选中此通道上应用的每一次部署或更新。',
  ],
  earlier: [
    'It also selects the transactions from before the removal from the register.',
    '它也会选中从登记册中移除之前的交易。',
  ],
  anyKind: ['It selects this change in all kinds of records.', '它会选中所有类别记录中的这种变化。'],
});

export const ruleWarning = (selection: Text | undefined): Text =>
  paragraph(TEXTS.wider(), selection ?? null, TEXTS.narrow());

/** A search as in the search box, with the values quoted where they need it. */
export const searchOfFilters = (filters: Scope): string =>
  Object.entries(filters).reduce((text, [key, value]) => withToken(text, key, value), '');

/** The list of just these transactions. Among all calls of their function, a reader would not find them. */
export const pathOfTransactions = (channel: string, transactions: readonly { readonly txId: string }[]): string =>
  searchPath(searchOfFilters({ channel, tx: transactions.map(({ txId }) => txId) }));
