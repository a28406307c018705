import type { Coverage, Pattern } from '#ledger/assets/answers.ts';
import { quantityText } from '#ledger/assets/transferText.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { assetPath, flowPath } from '#trace/pagePaths.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { everyMapping } from '../../assets/openAssets.ts';
import { longPart } from '../../http/longPart.ts';
import { latestOf, listed, MAX_TRANSACTIONS, partial, type Scope } from '../found.ts';
import { searchOfFilters } from '../ruleDrafts.ts';
import { TEXTS as COMMON } from '../texts.ts';
import { askChaincodes, lacksOf, type LedgerContext, type Weighed } from './ledgers.ts';

const TEXTS = defineTexts('worthALookPayments', {
  chain: [
    'Nearly the same amount, at first {what}, was passed on in {count} transfers: {path}.',
    '几乎相同的金额（最初为 {what}）经 {count} 笔转账依次转出：{path}。',
  ],
  ring: [
    'Nearly the same amount, at first {what}, travelled in a circle in {count} transfers: {path}.',
    '几乎相同的金额（最初为 {what}）经 {count} 笔转账循环流转：{path}。',
  ],
  itemRing: ['The {what} returned to an earlier owner: {path}.', '{what} 回到了之前的所有者手中：{path}。'],
  repeated: [
    'Nearly the same amount, at first {what}, went {count} times from {from} to {to}.',
    '几乎相同的金额（最初为 {what}）从 {from} 向 {to} 转了 {count} 次。',
  ],
  guessed: ['FTL guessed how this application records payments.', '此应用记录转账的方式由 FTL 推测得出。'],
  unmapped: ['FTL recognises no payments in it.', 'FTL 未在其中识别出转账。'],
});

/** A ring needs the most coincidence. Patterns of one kind stay in their order, which has the largest amount first. */
const WEIGHTS: Readonly<Record<Pattern['kind'], number>> = { ring: 3, chain: 2, repeated: 1 };
const MAX_NAMED = 7;

export const paymentPatterns = longPart({
  id: 'paymentPatterns',
  long: { reads: 'ledger', module: import.meta.url },
  read: (scope: Scope, context: LedgerContext) =>
    askChaincodes(context, scope, async (ledger, { chaincode }) => {
      const lists = (await everyMapping(ledger, chaincode)).map((assets) =>
        assets.patterns({ from: scope.from, to: scope.to }),
      );
      return {
        found: lists.flatMap((list) => list.items.map((pattern) => foundOf(pattern, list))),
        lacks:
          lists.length === 0
            ? [partial(COMMON.of({ name: chaincode, reason: TEXTS.unmapped() }))]
            : lists.flatMap(({ omissions }) => lacksOf(chaincode, omissions)),
      };
    }),
});

function foundOf(pattern: Pattern, source: Coverage): Weighed['found'][number] {
  const { channel, chaincode, mapping } = source;
  const { kind, count, transfers } = pattern;
  const { txId, from, to, asset, signer } = transfers[0]!;
  const { transactions, transactionCount } = listed(transfers.map((one) => ({ channel, txId: one.txId })));
  return {
    // The count is part of the ID if the transfers are cut, because the time of the latest is then unknown.
    identity: {
      key: [channel, chaincode, mapping.name, kind, txId, from?.id, to?.id, asset, count > transfers.length && count],
      usesContents: true,
    },
    text: paragraph(textOf(withShortNames(pattern), source), source.fit === undefined ? null : TEXTS.guessed()),
    at: latestOf(transfers.map(({ time, blockTime }) => blockTime ?? time)),
    channel,
    chaincode,
    transactions,
    transactionCount: count > transfers.length ? null : transactionCount,
    payments: { mapping, transfers: transfers.slice(0, MAX_TRANSACTIONS) },
    path: mapping.kind === 'items' ? assetPath(source, { asset }) : flowPath(source, from!.id, { asset }),
    rule: { search: searchOfFilters({ channel, chaincode, client: signer?.identity }) },
    weight: WEIGHTS[kind],
  };
}

function textOf({ kind, count, transfers }: Pattern, source: Coverage): Text {
  const what = quantityText(transfers[0]!, source);
  const names = [transfers[0]!.from, ...transfers.map(({ to }) => to)].map((account) => accountLabel(account!));
  if (kind === 'repeated') {
    return TEXTS.repeated({ what, count, from: names[0]!, to: names[1]! });
  }
  const path = [...names.slice(0, MAX_NAMED), ...(names.length > MAX_NAMED ? ['…'] : [])].join(' → ');
  return TEXTS[source.mapping.kind === 'items' ? 'itemRing' : kind]({ what, count, path });
}
