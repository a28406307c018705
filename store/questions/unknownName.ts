import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { QuestionRefusal } from './limits.ts';

const TEXTS = defineTexts('questionNames', {
  table: ['FTL knows no such table named “{name}”.', 'FTL 不知道名为“{name}”的此类表。'],
  selector: ['FTL knows no row that the `select` of “{name}” takes.', 'FTL 不知道有任何行符合“{name}”的 `select`。'],
  list: ['FTL knows no list “{name}” in this table.', 'FTL 不知道此表中有列表“{name}”。'],
  column: ['FTL knows no column “{name}” here.', 'FTL 不知道此处有列“{name}”。'],
  join: ['No earlier join with columns is named “{name}”.', '前面没有名为“{name}”且带有列的关联。'],
  known: ['It knows {names}.', '已知的有：{names}。'],
});

const MAX_NAMED = 40;

/** A name that matches nothing is refused, because as an empty table or column it would accuse every row. */
export function unknownName(
  what: 'table' | 'selector' | 'list' | 'column' | 'join',
  name: string,
  known: readonly string[],
  omissions: readonly Omission[] = [],
): never {
  const list = known.length > MAX_NAMED ? [...known.slice(0, MAX_NAMED), '…'] : known;
  const reasons = omissions.map((one) => verbatim(omissionText(one)));
  throw new QuestionRefusal(
    paragraph(TEXTS[what]({ name }), list.length === 0 ? null : TEXTS.known({ names: { list } }), ...reasons),
  );
}
