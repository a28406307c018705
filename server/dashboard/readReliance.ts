import { searchOf } from '#trace/figures.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { RequestContext } from '../http/operation.ts';
import { coverageFacts } from './coverageFacts.ts';
import { creatorFacts, recordedIn } from './creatorFacts.ts';
import { findingFacts, RECORDED } from './facts.ts';
import { ledgerFacts } from './ledgerFacts.ts';
import { scopeOf, statisticsOf } from './periodFigures.ts';
import { policyFacts } from './policyFacts.ts';
import { type Answer, type DashboardPeriod, type Fact, type Reliance, RELIANCE_TOPICS, type Topic } from './schemas.ts';
import { verifiedPeriods } from './verifiedPeriod.ts';

const TEXTS = defineTexts('reliance', {
  creators: ['Is every signer known?', '每笔交易的签名者都已知吗？'],
  policies: ['Was every transaction signed and duly approved?', '每笔交易都按规则的要求签名并获得批准了吗？'],
  ledgers: ['Do all copies of the ledger agree?', '账本的所有副本都一致吗？'],
  coverage: ['Is the ledger whole and unaltered?', '账本完整且未被更改吗？'],
  yes: ['Yes. The record passed all three checks.', '可信。记录通过了全部三项检查。'],
  no: ['No. The record failed a check.', '不可信。记录有一项检查未通过。'],
  uncompared: [
    'Yes for this copy: it is whole and duly approved. FTL cannot tell whether all other copies agree.',
    '这份副本可信：它完整且获得了所需的批准。FTL 无法判断其他副本是否都一致。',
  ],
  elsewhere: ['But checks failed outside this period.', '但本期之外有检查未通过。'],
  partly: ['In part. FTL can confirm only {count} of 3 points.', '部分可信。三项中 FTL 只能确认 {count} 项。'],
  unknown: ['Cannot tell. FTL can confirm none of the 3 points.', '无法判断。三项中 FTL 一项也无法确认。'],
});

/** Whether the record of a period can be relied on. The page, the report and the command share it. */
export async function readReliance(
  { store }: Pick<RequestContext, 'store'>,
  period: DashboardPeriod,
): Promise<Reliance> {
  const now = Date.now();
  const statistics = await statisticsOf(store, period);
  const basis = { store, period, statistics, verified: await verifiedPeriods(store, period, now) };
  const facts = {
    creators: await creatorFacts(basis),
    policies: await policyFacts(basis, now),
    ledgers: await ledgerFacts(basis, now),
    coverage: await coverageFacts(basis, now),
  };
  // The findings count by the period's own transactions, and include those that an earlier release stored.
  if (![facts.coverage, facts.policies, facts.ledgers].some((some) => answerOf(some) === 'no')) {
    facts.coverage.unshift(...findingFacts(basis, ['block_signature_invalid']));
    facts.policies.unshift(...findingFacts(basis, ['verification_failed']));
  }
  const answers = RELIANCE_TOPICS.map((topic) => {
    const answer = answerOf(facts[topic]);
    // What is confirmed of the other blocks would read like a clearance.
    const shown = facts[topic].filter((one) => topic === 'creators' || answer !== 'no' || one.answer !== 'yes');
    return { topic, question: messageOf(TEXTS[topic]()), answer, facts: shown };
  });
  const verdict = verdictOf((topic) => answerOf(facts[topic]));
  const hasFailedElsewhere = verdict.answer !== 'no' && basis.verified.some(({ found }) => found.faults.length > 0);
  const isOpen = [facts.coverage, facts.policies].flat().some(({ answer }) => answer === 'unknown');
  return {
    verdict: {
      answer: verdict.answer,
      ...messageOf(hasFailedElsewhere ? paragraph(verdict.text, TEXTS.elsewhere()) : verdict.text),
    },
    transactions: {
      count: recordedIn(statistics.states),
      search: searchOf('total', { state: RECORDED, ...scopeOf(period) }),
    },
    answers,
    isChecking: isOpen && basis.verified.some(({ isChecking }) => isChecking),
  };
}

function verdictOf(answerTo: (topic: Topic) => Answer): { readonly answer: Answer; readonly text: Text } {
  const all = [answerTo('coverage'), answerTo('policies'), answerTo('ledgers')];
  const count = all.filter((answer) => answer === 'yes').length;
  if (all.includes('no') || count === all.length) {
    const answer = all.includes('no') ? 'no' : 'yes';
    return { answer, text: TEXTS[answer]() };
  }
  const isOwnCopySound = count === 2 && answerTo('ledgers') === 'unknown';
  return {
    answer: 'unknown',
    text: isOwnCopySound ? TEXTS.uncompared() : count > 0 ? TEXTS.partly({ count }) : TEXTS.unknown(),
  };
}

/** The worst answer of the facts. */
const answerOf = (facts: readonly Fact[]): Answer =>
  (['no', 'unknown', 'yes'] as const).find((answer) => facts.some((one) => one.answer === answer)) ?? 'unknown';
