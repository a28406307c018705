import { EFFECTS, type Incident } from '#diagnosis/basics/incident.ts';
import { responsibilityText } from '#diagnosis/basics/responsibility.ts';
import { placeText } from '#diagnosis/wording/placeText.ts';
import { COMMA, joined } from '#trace/texts/phrases.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { JoinedValue, Language, Text } from '#trace/texts/text.ts';
import { annotationsOf, type Labels } from './alerts.ts';

const COSTS = defineTexts('alertCost', {
  lost: ['{count} lost', '{count} 笔丢失'],
  rejected: ['{count} rejected', '{count} 笔被拒绝'],
  invalid: ['{count} invalid', '{count} 笔无效'],
  delayed: ['{count} delayed', '{count} 笔延迟'],
  atLeast: ['Transactions: at least {counts}.', '受影响的交易：至少 {counts}。'],
  total: ['Transactions: {counts}.', '受影响的交易：{counts}。'],
  shared: [
    'Transactions of related incidents without an alert of their own: {counts}.',
    '未单独告警的相关故障所影响的交易：{counts}。',
  ],
  none: ['FTL has found no affected transaction.', 'FTL 未发现受影响的交易。'],
  unknown: ['Not known yet.', '尚不清楚。'],
  unseen: ['Unknown, because FTL does not see all calls.', '未知，因为 FTL 无法看到所有调用。'],
});

const MAX_CLUES = 3;

export interface AlertScope {
  /** No further records of the incident's transactions are expected. */
  readonly isComplete?: boolean;
  /** The cost of the incidents that had no notification of their own, because this alert stood for them. */
  readonly sharedCost?: Incident['transactions'];
}

function countsOf(transactions: Incident['transactions'] | undefined): JoinedValue | null {
  const parts = EFFECTS.flatMap((effect) =>
    transactions?.[effect] ? COSTS[effect]({ count: transactions[effect] }) : [],
  );
  return parts.length === 0 ? null : joined(parts, COMMA);
}

function costOf(incident: Incident, { isComplete = false, sharedCost }: AlertScope): Text {
  const { transactions, hasUncountedHarm, isCountPartial } = incident;
  const [counts, others] = [countsOf(transactions), countsOf(sharedCost)];
  const isExact = isComplete && !isCountPartial && !hasUncountedHarm;
  if (counts === null && others === null) {
    return COSTS[isExact ? 'none' : isComplete ? 'unseen' : 'unknown']();
  }
  return paragraph(
    counts && COSTS[isExact ? 'total' : 'atLeast']({ counts }),
    others && COSTS.shared({ counts: others }),
  );
}

/** The texts of an incident's alert, as the annotations of a Prometheus rule. */
export function incidentAnnotations(incident: Incident, scope: AlertScope): Labels {
  const { title, cause, remedy, certainty, place, responsibility } = incident;
  const clues = (incident.clues ?? []).slice(0, MAX_CLUES).map(({ text }) => render(text));
  const listed = (language: Language) => clues.map((clue) => clue[language].replaceAll('\n', ' ')).join('\n');
  const where = placeText(place);
  return {
    ...annotationsOf({
      summary: title,
      description: paragraph(cause, remedy),
      cost: costOf(incident, scope),
      remedy,
      ...(where && { place: where }),
      ...(responsibility && { responsibility: responsibilityText(responsibility) }),
    }),
    certainty,
    ...(clues.length > 0 && { clues: listed('en'), clues_zh: listed('zh') }),
    ...(responsibility && { side: responsibility.side }),
    ...(responsibility?.organizations.length && { side_organizations: responsibility.organizations.join(',') }),
  };
}
