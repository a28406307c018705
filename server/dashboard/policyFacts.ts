import { searchOf } from '#trace/figures.ts';
import { tracePath } from '#trace/pagePaths.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type Basis, fact } from './facts.ts';
import { counted, scopeOf } from './periodFigures.ts';
import { MAX_CHECKED, type PolicyChecks } from './policyChecks.ts';
import type { Fact } from './schemas.ts';

/** A search can name only so many transactions. */
const MAX_LISTED = 20;

const TEXTS = defineTexts('policyFacts', {
  none: [
    'FTL knows no valid transaction of this period that needed approvals.',
    'FTL 不知道本期有需要批准的有效交易。',
  ],
  met: [
    'FTL checked {number} valid transactions itself. Each has the approvals that its rule (endorsement policy) demands.',
    'FTL 自行核对了 {number} 笔有效交易，每笔都具备其规则（背书策略）要求的批准。',
    'FTL checked 1 valid transaction itself. It has the approvals that its rule (endorsement policy) demands.',
  ],
  unmet: [
    '{number} transactions count as valid, but lack approvals that their rule (endorsement policy) demands.',
    '{number} 笔交易被记为有效，但缺少其规则（背书策略）要求的批准。',
    '1 transaction counts as valid, but lacks approvals that its rule (endorsement policy) demands.',
  ],
  undecided: [
    'The network accepted {number} transactions whose rules or approvals FTL cannot check.',
    '网络接受了 {number} 笔交易，但 FTL 无法核对其规则或批准。',
    'The network accepted 1 transaction whose rules or approvals FTL cannot check.',
  ],
  checking: ['FTL is still checking.', 'FTL 仍在核对。'],
  beyond: [
    'The network accepted {number} older transactions that FTL has not checked. It checks the newest {max} of a period.',
    '网络还接受了 {number} 笔较早的交易，FTL 未核对。它只核对一个期间内最新的 {max} 笔。',
    'The network accepted 1 older transaction that FTL has not checked. It checks the newest {max} of a period.',
  ],
  exempt: [
    '{number} configuration transactions follow other rules, and were not checked.',
    '{number} 笔配置交易适用其他规则，未作核对。',
    '1 configuration transaction follows other rules, and was not checked.',
  ],
  refused: [
    'The network refused {number} transactions in the check of their approvals.',
    '网络在检查批准时拒绝了 {number} 笔交易。',
    'The network refused 1 transaction in the check of its approvals.',
  ],
});

/** Whether the valid transactions met their endorsement policies. That the peers say so is not enough for a `yes`. */
export function policyFacts({ period, statistics }: Basis, checks: PolicyChecks): Fact[] {
  const { met, unmet, undecided, exempt, isChecking } = checks;
  const scope = scopeOf(period);
  const valid = statistics.states.valid ?? 0;
  const examined = met.length + unmet.length + undecided.length + exempt.length;
  const beyond = valid - (isChecking ? MAX_CHECKED : examined);
  const linkTo = (some: readonly TraceSummary[]): Pick<Fact, 'transactions' | 'path'> =>
    some.length <= MAX_LISTED
      ? { transactions: { count: some.length, search: searchOf('valid', { tx: idsOf(some), ...scope }) } }
      : { path: tracePath(some[0]!.channel, some[0]!.txId) };
  const areAllMet = met.length + exempt.length === valid && exempt.length <= MAX_LISTED;
  const allMet = [searchOf('valid', scope), ...idsOf(exempt).map((id) => `NOT tx:${id}`)].join(' ');
  const facts = [
    unmet.length > 0 && fact('no', TEXTS.unmet(counted(unmet.length)), linkTo(unmet)),
    isChecking && fact('unknown', TEXTS.checking()),
    met.length > 0 &&
      fact(
        'yes',
        TEXTS.met(counted(met.length)),
        areAllMet ? { transactions: { count: met.length, search: allMet } } : {},
      ),
    undecided.length > 0 && fact('unknown', TEXTS.undecided(counted(undecided.length)), linkTo(undecided)),
    beyond > 0 && fact('unknown', TEXTS.beyond({ ...counted(beyond), max: counted(MAX_CHECKED).number })),
  ].filter((one) => one !== false);
  const refused = statistics.outcomes['ENDORSEMENT_POLICY_FAILURE'] ?? 0;
  const ofRefused = { count: refused, search: searchOf('total', { code: 'ENDORSEMENT_POLICY_FAILURE', ...scope }) };
  return [
    ...(facts.length === 0 ? [fact('unknown', TEXTS.none())] : facts),
    ...(exempt.length === 0 ? [] : [fact(null, TEXTS.exempt(counted(exempt.length)), linkTo(exempt))]),
    ...(refused === 0 ? [] : [fact(null, TEXTS.refused(counted(refused)), { transactions: ofRefused })]),
  ];
}

const idsOf = (summaries: readonly TraceSummary[]): string[] => summaries.map(({ txId }) => txId);
