import { searchOf } from '#trace/figures.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { RequestContext } from '../http/operation.ts';
import { coverageFacts } from './coverageFacts.ts';
import { creatorFacts, recordedIn } from './creatorFacts.ts';
import { countOfFinding, RECORDED } from './facts.ts';
import { ledgerFacts } from './ledgerFacts.ts';
import { scopeOf, statisticsOf } from './periodFigures.ts';
import { checkPolicies } from './policyChecks.ts';
import { policyFacts } from './policyFacts.ts';
import { type Answer, type DashboardPeriod, type Fact, type Reliance, RELIANCE_TOPICS } from './schemas.ts';

const TEXTS = defineTexts('reliance', {
  creators: ['Is every signer known?', '每笔交易的签名者都已知吗？'],
  policies: ['Were valid calls duly approved?', '有效的调用都获得了所需的批准吗？'],
  ledgers: ['Do all copies of the ledger agree?', '账本的所有副本都一致吗？'],
  coverage: ['Did FTL see everything?', 'FTL 看到了全部内容吗？'],
  yes: ['Yes. The record passed all four checks.', '可以。记录通过了全部四项检查。'],
  no: ['Not fully. FTL found something that needs a closer look.', '不完全可以。FTL 发现了需要进一步查看的情况。'],
  partly: [
    'In part. FTL found no fault, but can confirm only {count} of 4 points.',
    '部分可以。FTL 未发现问题，但四项中只能确认 {count} 项。',
  ],
  unknown: ['Cannot tell. FTL can confirm none of the 4 points.', '无法判断。四项中 FTL 一项也无法确认。'],
});

/**
 * Whether the record of a period can be relied on. The page, the report and the command share it.
 * @param maxChecks bounds the work of this call. The answer then has `isChecking` until further calls have done the rest
 */
export async function readReliance(
  { store }: RequestContext,
  period: DashboardPeriod,
  maxChecks = Infinity,
): Promise<Reliance> {
  const statistics = await statisticsOf(store, period);
  const basis = { store, period, statistics };
  const checks = await checkPolicies(store, period, maxChecks);
  const facts = {
    creators: await creatorFacts(basis),
    policies: policyFacts(basis, checks),
    ledgers: await ledgerFacts(basis, Date.now()),
    coverage: await coverageFacts(basis),
  };
  const answers = RELIANCE_TOPICS.map((topic) => ({
    topic,
    question: messageOf(TEXTS[topic]()),
    answer: answerOf(facts[topic]),
    facts: facts[topic],
  }));
  // What FTL did not see is not a fault of the record, unless somebody has altered it.
  const hasFault =
    answers.some(({ topic, answer }) => answer === 'no' && topic !== 'coverage') ||
    countOfFinding(statistics, 'records_altered') > 0;
  const count = answers.filter(({ answer }) => answer === 'yes').length;
  const answer = hasFault ? 'no' : count === answers.length ? 'yes' : 'unknown';
  const verdict = answer === 'unknown' && count > 0 ? TEXTS.partly({ count }) : TEXTS[answer]();
  return {
    verdict: { answer, ...messageOf(verdict) },
    transactions: {
      count: recordedIn(statistics.states),
      search: searchOf('total', { state: RECORDED, ...scopeOf(period) }),
    },
    answers,
    isChecking: checks.isChecking,
  };
}

/** The worst answer of the facts. */
const answerOf = (facts: readonly Fact[]): Answer =>
  (['no', 'unknown', 'yes'] as const).find((answer) => facts.some((one) => one.answer === answer)) ?? 'unknown';
