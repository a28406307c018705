import { readStateFilter } from '#ledger/tables/stateFilter.ts';
import type { StateQuestion } from '#ledger/tables/stateTable.ts';
import { MAX_OPERANDS } from '#trace/search/expression.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';
import type { StateQuery } from './schemas.ts';

const TEXTS = defineTexts('stateQuestion', {
  invalidFilter: [
    'FTL cannot read “{word}” in the filter. Write conditions like Owner:Zoe,Max Value>100 due<2027-01-31 Color!=red, without OR or brackets. Put other text in quotes.',
    '无法识别筛选条件中的“{word}”。请写成 Owner:Zoe,Max Value>100 due<2027-01-31 Color!=red 的形式，不要使用 OR 或括号。其他文本请加引号。',
  ],
  tooMany: ['Use at most {most} conditions.', '最多只能使用 {most} 个条件。'],
  blockAndTime: ['Give either a block or a time.', '区块和时间只能指定其一。'],
});

/** @throws ApiProblem `invalid_request` */
export function stateQuestion(
  { q = '', groupBy = '', offset = 0, limit, ...query }: StateQuery,
  defaultLimit: number,
): StateQuestion {
  const conditions = readStateFilter(q);
  if ('invalid' in conditions) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.invalidFilter({ word: conditions.invalid }) });
  }
  if (conditions.length > MAX_OPERANDS) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.tooMany({ most: MAX_OPERANDS }) });
  }
  if (query.block !== undefined && query.time !== undefined) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.blockAndTime() });
  }
  const columns = new Set(groupBy.split(',').flatMap((name) => name.trim() || []));
  return { ...query, conditions, groupBy: [...columns], offset, limit: limit ?? defaultLimit };
}
