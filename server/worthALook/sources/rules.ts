import { formatTime } from '#base/timestamps.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { enumerate } from '#trace/findings/wording.ts';
import { endOf, type RuleFinding } from '#trace/rules/ruleFindings.ts';
import { gravestFirst } from '#trace/severities.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ContentsContext } from '../../contents/contentsAccess.ts';
import type { Principal } from '../../http/principal.ts';
import type { RulesContext, RuleState } from '../../rules/ownRules.ts';
import { shownRuleStates } from '../../rules/routes.ts';
import { type Found, isInPeriod, type Lack, listed, partial, type Scope, type SourceResult } from '../found.ts';
import { inTurns } from '../ranking.ts';
import { TEXTS as COMMON } from '../texts.ts';

const TEXTS = defineTexts('worthALookRules', {
  matched: [
    '{count} transactions{of} match the rule “{name}”.',
    '{of}有 {count} 笔交易符合规则“{name}”。',
    'A transaction{of} matches the rule “{name}”.',
  ],
  of: [' of {subject}', '{subject} '],
  sum: ['They add up to {sum}.', '合计为 {sum}。'],
  row: ['The answer to the rule “{name}” gained a row.', '规则“{name}”的答案新增了一行。'],
  cells: ['The row is {cells}.', '该行为 {cells}。'],
  left: ['The answer no longer has it.', '答案中已不再有该行。'],
  none: ['No rule is defined that your account may see.', '未定义您的账户可查看的规则。'],
  failed: ['FTL could not evaluate the rule, so matches may be missing.', 'FTL 未能评估该规则，因此可能缺少匹配项。'],
  older: ['Older matches were not examined.', '更早的匹配项未被检查。'],
});

type Context = RulesContext & ContentsContext & { readonly principal: Principal };

/** The findings of the custom rules. The rules take turns, the gravest first, so that a broad rule hides no other. */
export async function ruleMatches(context: Context, scope: Scope): Promise<SourceResult> {
  const states = await shownRuleStates(context, context.principal);
  const lists = gravestFirst(states.map((state) => ({ state, severity: state.rule.severity }))).map(({ state }) =>
    (state.result?.findings ?? [])
      .filter((one) => isInPeriod(scope, formatTime(one.matches[0]?.time ?? one.raised), formatTime(endOf(one))))
      .map((finding) => foundOf(state.rule, finding)),
  );
  const lacks = [
    ...(states.length === 0 ? [partial(TEXTS.none())] : states.flatMap(lacksOf)),
    ...(context.contents.isAllowed ? [] : [{ kind: 'no_right', text: COMMON.withoutContents() } as const]),
  ];
  return { found: inTurns(lists), lacks };
}

function lacksOf({ rule: { name }, result, hasFailed }: RuleState): Lack[] {
  const lack = (kind: Lack['kind'], reason: Text): Lack => ({ kind, text: COMMON.of({ name, reason }) });
  if (hasFailed || result === null) {
    return [hasFailed ? lack('failed', TEXTS.failed()) : lack('reading', COMMON.reading())];
  }
  const reasons = [
    ...(result.isComplete ? [] : [TEXTS.older()]),
    ...result.omissions.map((one) => verbatim(omissionText(one))),
  ];
  return reasons.map((reason) => lack('partial', reason));
}

function foundOf({ id, name, threshold }: RuleState['rule'], finding: RuleFinding): Found {
  const { matches, row } = finding;
  const shared = (field: 'channel' | 'chaincode') =>
    matches.every((one) => one[field] === matches[0]![field]) ? (matches[0]?.[field] ?? null) : null;
  const [only, ...others] = row?.blocks ?? [];
  const ofRow =
    only !== undefined && others.length === 0 && row?.txId !== undefined
      ? [{ channel: only.channel, txId: row.txId }]
      : [];
  return {
    identity: { type: 'rule_finding', id: finding.id },
    text: textOf(name, finding, threshold?.everyWrite === true ? finding.sum : (finding.sumOnce ?? finding.sum)),
    at: formatTime(endOf(finding)),
    channel: shared('channel'),
    chaincode: shared('chaincode'),
    ...listed([...matches.toReversed(), ...ofRow]),
    path: `/rules?rule=${encodeURIComponent(id)}`,
    rule: null,
  };
}

function textOf(name: string, { matches, subject, row }: RuleFinding, sum: string | undefined): Text {
  if (row === undefined) {
    const of = subject === null ? '' : TEXTS.of({ subject: shortName(subject) });
    return paragraph(
      TEXTS.matched({ count: matches.length, of, name }),
      sum === undefined ? null : TEXTS.sum({ sum: formatDecimal(sum) }),
    );
  }
  const cells = (row.cells ?? []).flatMap((cell) => (cell === null ? [] : shortName(cell)));
  return paragraph(
    TEXTS.row({ name }),
    cells.length === 0 ? null : TEXTS.cells({ cells: enumerate(cells) }),
    row.state === 'left' ? TEXTS.left() : null,
  );
}
