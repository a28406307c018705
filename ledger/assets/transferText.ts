import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Account } from '../names/account.ts';
import { accountLabel } from '../names/accountLabel.ts';
import { type Decimal, formatDecimal, isNegative } from '../tables/decimal.ts';
import type { Coverage, Discrepancy, Transfer } from './answers.ts';

/** A value that names an account has the name of its field, so that the page can replace it with a link. */
const TEXTS = defineTexts('transfer', {
  paid: ['{from} paid {what} to {to}', '{from} 向 {to} 支付了 {what}'],
  gave: ['{from} transferred {what} to {to}', '{from} 将 {what} 转给了 {to}'],
  moved: ['{signer} moved {what} from {from} to {to}', '{signer} 将 {what} 从 {from} 转给了 {to}'],
  minted: ['{to} minted {what}', '{to} 铸造了 {what}'],
  mintedFor: ['{signer} minted {what} for {to}', '{signer} 为 {to} 铸造了 {what}'],
  burnt: ['{from} burnt {what}', '{from} 销毁了 {what}'],
  burntFrom: ['{signer} burnt {what} held by {from}', '{signer} 销毁了 {from} 持有的 {what}'],
  anonymous: ['An anonymous client', '匿名客户端'],
  item: ['item {asset}', '资产 {asset}'],
  amountOf: ['{amount} of {asset}', '{amount}（{asset}）'],
  discrepancy: [
    'The transfers change the balance of {account} in {asset} by {claimed}, but the chaincode wrote a change of {written}.',
    '按转账记录，{account} 的 {asset} 余额应变化 {claimed}，但链码写入的变化是 {written}。',
  ],
});

type Source = Pick<Coverage, 'chaincode' | 'mapping'>;

/** Whether the account is certainly the signer's own. A plain text never is, even if it equals the signer's name. */
const isSigner = (account: Account | null, signer: Account | null): boolean =>
  account !== null && account.identity !== null && account.identity === signer?.identity;

/** What was moved: `22,000`, `50 of EUR` or `item 103`. A chaincode's only asset needs no name. */
export function quantityText({ asset, amount }: Pick<Transfer, 'asset' | 'amount'>, source: Source): Text | string {
  if (source.mapping.kind === 'items' && amount === '1') {
    return TEXTS.item({ asset });
  }
  return asset === source.chaincode ? formatDecimal(amount) : TEXTS.amountOf({ amount: formatDecimal(amount), asset });
}

const labelOf = (account: Account | null) => (account === null ? TEXTS.anonymous() : accountLabel(account));

/** A transfer as a sentence without a full stop, such as `erin moved 22,000 from oscar to grace`. It contains users' text. */
export function transferText(transfer: Transfer, source: Source): Text {
  const { signer, from, to } = transfer;
  const values = {
    signer: labelOf(signer),
    from: labelOf(from),
    to: labelOf(to),
    what: quantityText(transfer, source),
  };
  if (from === null) {
    return TEXTS[isSigner(to, signer) ? 'minted' : 'mintedFor'](values);
  }
  if (to === null) {
    return TEXTS[isSigner(from, signer) ? 'burnt' : 'burntFrom'](values);
  }
  const own = source.mapping.kind === 'items' ? 'gave' : 'paid';
  return TEXTS[isSigner(from, signer) ? own : 'moved'](values);
}

const withSign = (change: Decimal): string =>
  `${change === '0' || isNegative(change) ? '' : '+'}${formatDecimal(change)}`;

export const discrepancyText = ({ account, asset, claimed, written }: Discrepancy): Text =>
  TEXTS.discrepancy({ account: accountLabel(account), asset, claimed: withSign(claimed), written: withSign(written) });
