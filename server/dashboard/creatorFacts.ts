import { searchOf } from '#trace/figures.ts';
import { unnamedClient } from '#trace/organizationOf.ts';
import type { StateCounts } from '#trace/statistics.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Basis, fact, RECORDED } from './facts.ts';
import { countGenesis, withoutGenesis } from './genesis.ts';
import { ALL, counted, scopeOf, startersOf } from './periodFigures.ts';
import type { Fact } from './schemas.ts';

const TEXTS = defineTexts('creatorFacts', {
  none: ['FTL knows no signed transaction of this period.', 'FTL 不知道本期有任何已签名的交易。'],
  named: [
    '{number} transactions name their signer and its organisation.',
    '{number} 笔交易标明了签名者及其组织。',
    '1 transaction names its signer and its organisation.',
  ],
  unknown: [
    'The signer of {number} transactions is unknown.',
    '{number} 笔交易的签名者未知。',
    'The signer of 1 transaction is unknown.',
  ],
  unnamed: [
    'For {number} transactions, only the signer’s organisation is known.',
    '{number} 笔交易只能确定签名者所属的组织。',
    'For 1 transaction, only the signer’s organisation is known.',
  ],
  hidden: [
    'Your account may not see who signed {number} transactions of other organisations.',
    '您的账户无权查看其他组织的 {number} 笔交易由谁签名。',
    'Your account may not see who signed 1 transaction of another organisation.',
  ],
  genesis: [
    '{number} transactions only founded a ledger, and need no signer.',
    '{number} 笔交易仅用于创建账本，无需签名者。',
    '1 transaction only founded a ledger, and needs no signer.',
  ],
});

export const recordedIn = (states: StateCounts = {}): number =>
  RECORDED.reduce((sum, state) => sum + (states[state] ?? 0), 0);

/** Whether the creator of each transaction in the ledger is known. */
export async function creatorFacts(basis: Basis): Promise<Fact[]> {
  const { store, period, statistics } = basis;
  const starters = startersOf(statistics);
  const startedBy = (msps: readonly (string | null)[]) =>
    (statistics.breakdown?.organization ?? []).reduce(
      (sum, { msp, states }) => sum + (msps.includes(msp) ? recordedIn(states) : 0),
      0,
    );
  const others = starters.filter((msp) => store.visibility?.organizations?.includes(msp) === false);
  const own = starters.filter((msp) => !others.includes(msp));
  const search = (scope: object) => searchOf('total', { state: RECORDED, ...scope, ...scopeOf(period) });

  const genesis = await countGenesis(basis);
  const unknown = startedBy([null]) - genesis;
  const unnamed = await unnamedClients(basis, own);
  const named = startedBy(own) - unnamed.count;
  const hidden = startedBy(others);
  const facts = [
    unknown > 0 &&
      fact('no', TEXTS.unknown(counted(unknown)), {
        transactions: { count: unknown, search: withoutGenesis(search({ '-org': starters })) },
      }),
    unnamed.count > 0 &&
      fact('no', TEXTS.unnamed(counted(unnamed.count)), {
        transactions: { count: unnamed.count, search: search({ who: unnamed.ids }) },
      }),
    hidden > 0 &&
      fact('unknown', TEXTS.hidden(counted(hidden)), {
        transactions: { count: hidden, search: search({ org: others }) },
      }),
    named > 0 &&
      fact('yes', TEXTS.named(counted(named)), {
        transactions: { count: named, search: search({ org: own, '-who': unnamed.ids }) },
      }),
  ].filter((one) => one !== false);
  return [
    ...(facts.length === 0 ? [fact('unknown', TEXTS.none())] : facts),
    ...(genesis === 0 ? [] : [fact(null, TEXTS.genesis(counted(genesis)))]),
  ];
}

/** Anonymous clients, and those that logs name only by their organisation. Sums tell whether there are any, so that a search is rare. */
async function unnamedClients({ store, period }: Basis, msps: readonly string[]) {
  const known = new Set((await store.activity()).participants.map(({ id }) => id));
  const ids = msps.map(unnamedClient).filter((id) => known.has(id));
  const count = ids.length === 0 ? 0 : await store.countTraces({ ...period, state: RECORDED, participant: ids }, ALL);
  return { ids: count === 0 ? [] : ids, count };
}
