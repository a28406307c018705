import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Holder } from '../assets/answers.ts';
import { accountLabel } from '../names/accountLabel.ts';
import { formatDecimal } from '../tables/decimal.ts';

const TEXTS = defineTexts('computedBalances', {
  computed: [
    'Balances and supplies are computed from the transfers. FTL has not read them from the ledger.',
    '余额和总量由转账计算得出，并非 FTL 从账本中读取。',
  ],
  accountPaidItself: [
    '{account} paid {amount} to itself. FTL counts no change, but a faulty chaincode adds such a payment to the real balance.',
    '{account} 向自己支付了 {amount}。FTL 按余额不变计算，但有缺陷的链码会把这类支付加到真实余额上。',
  ],
  somePaidThemselves: [
    'Payments to oneself total {amount}. FTL counts no change, but a faulty chaincode creates money with such a payment.',
    '向自己的支付合计 {amount}。FTL 按余额不变计算，但有缺陷的链码会借这类支付凭空产生资金。',
  ],
});

export const computedText = (): Text => TEXTS.computed();

/** Points out the payments to oneself behind a computed balance, or without an account behind a computed supply. */
export function selfPaymentTexts({ account, paidToSelf }: Partial<Pick<Holder, 'account' | 'paidToSelf'>>): Text[] {
  if (paidToSelf === undefined) {
    return [];
  }
  const amount = formatDecimal(paidToSelf.amount);
  return [
    account
      ? TEXTS.accountPaidItself({ account: accountLabel(account), amount })
      : TEXTS.somePaidThemselves({ amount }),
  ];
}
