import type { z } from 'zod';
import type { Question } from '#ledger/questions/question.ts';
import { countsValidOnly } from '#ledger/tables/countsValidOnly.ts';
import { sumLimit } from '#ledger/tables/sumBursts.ts';
import { isOfContents } from '#ledger/tables/transactionFields.ts';
import { conditionOf } from '#store/core/searchQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { MAX_COUNT_THRESHOLD, type RuleDefinition, type Threshold } from '#trace/rules/rule.ts';
import { windowOf } from '#trace/rules/ruleFindings.ts';
import { fieldWordsOf, readFieldMatch } from '#trace/search/contentsMatch.ts';
import { hasUnusualSign } from '#trace/search/doubts.ts';
import { termsOf } from '#trace/search/expression.ts';
import { parseSearch } from '#trace/search/parseSearch.ts';
import { suggestion } from '#trace/search/suggestion.ts';
import { isTime, tokenise } from '#trace/search/tokens.ts';
import { contentsParameters, searchTexts, type TraceQuery } from '#trace/search/traceQuery.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { invalidInput } from '../http/problems.ts';
import { requestedFilter } from '../state/requestedFilter.ts';
import type { TraceListQuery } from '../traces/schemas.ts';
import { checkParameters, readExpression, searchProblemText } from '../traces/searchExpression.ts';
import { readTraceQuery, traceQueryOf } from '../traces/traceConditions.ts';
import { knownOrganizations } from '../traces/writtenNames.ts';
import type { OwnRuleDefinition } from './ruleDefinition.ts';

const TEXTS = defineTexts('ruleSearch', {
  empty: ['must not be empty, unless the rule has a threshold or a question', '不能为空，除非规则设有阈值或表查询'],
  timeless: [
    'a rule applies at all times, so remove since:, until: and incident:',
    '规则始终有效，请去掉 since:、until: 和 incident:',
  ],
  misspelt: [
    'did you mean {meant}? To test a field of the contents with this name, write field: before it',
    '您是指 {meant} 吗？如需检查交易内容中的同名字段，请在前面加上 field:',
  ],
  noNumber: [
    '{word} is not a valid condition on a field. Compare with a number, as in Value>1000, or with a date, as in due<2027-01-31',
    '{word} 不是有效的字段条件。请与数字比较，例如 Value>1000；或与日期比较，例如 due<2027-01-31',
  ],
  tooLong: ['has too many words outside its filters', '筛选条件之外的词过多'],
  count: [
    'must be a whole number from 1 to {max}, unless the threshold has a sum',
    '必须是 1 至 {max} 的整数，除非阈值设有求和字段',
  ],
  amount: [
    'must be a number of at least 0, such as 10000 or 0.5. Put a number with more than 15 digits in quotes',
    '必须是不小于 0 的数字，例如 10000 或 0.5。超过 15 位的数字请加引号',
  ],
  summed: ['must be a field of the contents, such as event.value', '必须是交易内容中的字段，例如 event.value'],
  onlyWithSum: ['applies only to a threshold with a sum', '仅适用于设有求和字段的阈值'],
  sumOfChanges: [
    'a rule on changes can count transactions, but has no sum',
    '针对变更的规则可以统计交易笔数，但不能求和',
  ],
  onlyQuestion: [
    'a rule with a question has no search, changes or threshold. Put its conditions into `where` or `having`',
    '带有表查询的规则不能设置 search、changes 或 threshold。请将条件写入 `where` 或 `having`',
  ],
  pinned: [
    'a rule follows the ledger as it grows, so remove `block` and `time`',
    '规则会随账本增长持续检查，请去掉 `block` 和 `time`',
  ],
  undecided: [
    'rows for which FTL cannot tell raise no alert, so remove `undecided`',
    'FTL 无法判断的行不会触发告警，请去掉 `undecided`',
  ],
  oneRow: [
    'always has exactly one row. Group it, or add a condition on a total (`having`)',
    '始终只有一行。请添加分组，或添加针对合计的条件（`having`）',
  ],
  window: ['must be a duration from 1s to 31d, such as 15min or 1h', '必须是 1s 至 31d 的时长，例如 15min 或 1h'],
});

const [MIN_WINDOW_US, MAX_WINDOW_US] = [1e6, 31 * 86_400e6];
/** The maximum length of a search's free text, because the parser cuts longer texts. */
const MAX_TEXT = 255;

type Searching = Pick<RuleDefinition, 'search' | 'threshold'>;
type Parameters = Omit<z.output<typeof TraceListQuery>, 'incident'>;

const invalid = (text: Text, path = 'search') => invalidInput([{ path, ...messageOf(text) }], 'body');

/**
 * Checks a rule, and returns whether it needs the right to see contents, and whether it would use that right.
 * @throws ApiProblem `invalid_request`
 */
export function checkRule(rule: Searching & Pick<OwnRuleDefinition, 'changes' | 'question'>): {
  needs: boolean;
  mayUse: boolean;
} {
  const { search, changes, threshold, question } = rule;
  if (question !== undefined) {
    const mistake = search !== '' || (changes ?? threshold) !== undefined ? TEXTS.onlyQuestion() : mistakeOf(question);
    if (mistake !== undefined) {
      throw invalid(mistake, 'question');
    }
    return { needs: true, mayUse: true };
  }
  if (changes === undefined) {
    const parameters = readRuleSearch(rule);
    const needs = threshold?.sum !== undefined || needsContents(parameters);
    return { needs, mayUse: needs || searchTexts(traceQueryOf(parameters)).length > 0 };
  }
  if (threshold?.sum !== undefined) {
    throw invalid(TEXTS.sumOfChanges(), 'sum');
  }
  if (threshold !== undefined) {
    checkThreshold(threshold);
  } else if (search === '') {
    throw invalid(TEXTS.empty());
  }
  requestedFilter(search);
  return { needs: true, mayUse: true };
}

/** Why the answer to a question can never gain a row that should raise an alert. */
function mistakeOf({ block, time, undecided, groupBy = [], totals = [], having = [] }: Question): Text | undefined {
  return [
    (block ?? time) !== undefined && TEXTS.pinned(),
    undecided === true && TEXTS.undecided(),
    totals.length > 0 && groupBy.length + having.length === 0 && TEXTS.oneRow(),
  ].find((one) => one !== false);
}

/**
 * The API's parameters for a rule's search. It is stricter than the search box, because a rule that never matches goes unnoticed.
 * @param organizations MSP IDs, to complete their beginnings
 * @throws ApiProblem `invalid_request`
 */
function readRuleSearch({ search, threshold }: Searching, organizations: readonly string[] = []): Parameters {
  if (threshold !== undefined) {
    checkThreshold(threshold);
  }
  const { filter, problems } = parseSearch(search, { timeZone: 'UTC', organizations });
  const [problem] = problems;
  if (problem !== undefined) {
    throw invalid(searchProblemText(problem));
  }
  const { expression, issues } = readExpression(filter.q ?? '');
  const texts = [filter, ...termsOf(expression)].flatMap((term) => term.text ?? []);
  const text = texts.join(' ');
  const meant = suggestion(text) === null ? null : suggestion(search);
  const word = fieldWordsOf(text).find((one) => readFieldMatch(one) === null && !hasUnusualSign(one));
  const mistake = [
    Object.keys(filter).length === 0 && threshold === undefined && TEXTS.empty(),
    (tokenise(search).some(isTime) || filter.incident !== undefined) && TEXTS.timeless(),
    meant !== null && TEXTS.misspelt({ meant }),
    word !== undefined && TEXTS.noNumber({ word }),
    texts.some(({ length }) => length > MAX_TEXT) && TEXTS.tooLong(),
  ].findLast((one) => one !== false);
  if (mistake !== undefined) {
    throw invalid(mistake);
  }
  const parsed = issues.length > 0 ? { issues } : checkParameters(filter);
  if ('issues' in parsed) {
    throw invalidInput(parsed.issues, 'body');
  }
  conditionOf({ ...traceQueryOf(parsed.data), withContents: true });
  return parsed.data;
}

function checkThreshold(threshold: Threshold): void {
  const { moreThan, sum } = threshold;
  if (!(windowOf(threshold) >= MIN_WINDOW_US && windowOf(threshold) <= MAX_WINDOW_US)) {
    throw invalid(TEXTS.window(), 'within');
  }
  if (sum === undefined) {
    if (threshold.everyWrite === true) {
      throw invalid(TEXTS.onlyWithSum(), 'everyWrite');
    }
    if (!Number.isInteger(moreThan) || Number(moreThan) < 1 || Number(moreThan) > MAX_COUNT_THRESHOLD) {
      throw invalid(TEXTS.count({ max: MAX_COUNT_THRESHOLD }), 'moreThan');
    }
  } else if (sumLimit(moreThan) === null) {
    throw invalid(TEXTS.amount(), 'moreThan');
  } else if (!isOfContents(sum)) {
    throw invalid(TEXTS.summed(), 'sum');
  }
}

/** Whether a search needs access to contents to work as written. */
function needsContents(parameters: Parameters): boolean {
  const query = traceQueryOf(parameters);
  return contentsParameters(query).length > 0 || searchTexts(query).flatMap(fieldWordsOf).length > 0;
}

/** The store's query for a rule, with the names that the store knows now. */
export async function ruleQuery(store: UserStore, rule: Searching, withContents: boolean): Promise<TraceQuery> {
  const organizations = await knownOrganizations(store);
  const query = await readTraceQuery(store, readRuleSearch(rule, organizations));
  const isValidOnly = rule.threshold?.sum !== undefined && countsValidOnly(query);
  return { ...query, ...(isValidOnly && { code: 'VALID' }), withContents };
}
