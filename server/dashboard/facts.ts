import type { UserStore } from '#store/traceStore.ts';
import { searchOf } from '#trace/figures.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { FINDINGS } from '#trace/findings/kinds.ts';
import type { Statistics } from '#trace/statistics.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { counted, scopeOf } from './periodFigures.ts';
import type { DashboardPeriod, Fact } from './schemas.ts';
import type { VerifiedPeriod } from './verifiedPeriod.ts';

const TEXTS = defineTexts('dashboardFacts', {
  finding: ['{title}: {number} transactions.', '{title}：{number} 笔交易。', '{title}: 1 transaction.'],
});

export interface Figures {
  readonly store: UserStore;
  readonly period: DashboardPeriod;
  readonly statistics: Statistics;
}

/** What each question about the record is answered from. */
export interface Basis extends Figures {
  readonly verified: readonly VerifiedPeriod[];
}

/** The states of the transactions that are known to be in the ledger. */
export const RECORDED = ['valid', 'invalid'] as const;

export const fact = (answer: Fact['answer'], text: Text, link: Pick<Fact, 'transactions' | 'path'> = {}): Fact => ({
  answer,
  ...messageOf(text),
  ...link,
});

export const asNote = (one: Fact): Fact => ({ ...one, answer: null });

const countOfFinding = ({ findings }: Statistics, code: FindingCode): number =>
  findings.reduce((sum, one) => sum + (one.code === code ? one.count : 0), 0);

/** A `no` for each of these findings that the period has. */
export const findingFacts = ({ statistics, period }: Basis, codes: readonly FindingCode[]): Fact[] =>
  codes.flatMap((code) => {
    const count = countOfFinding(statistics, code);
    const [en, zh] = FINDINGS[code].title;
    const transactions = { count, search: searchOf('total', { finding: code, ...scopeOf(period) }) };
    return count === 0 ? [] : fact('no', TEXTS.finding({ title: { en, zh }, ...counted(count) }), { transactions });
  });
