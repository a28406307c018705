import { Link } from 'react-router';
import type { Coverage, Holder } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { selfPaymentTexts } from '#ledger/wording/computedText.ts';
import { assetPath } from '#trace/pagePaths.ts';
import { shownText } from '../shared/assets/transferParts.tsx';
import { assetTexts } from './texts.ts';

interface Props extends Partial<Pick<Holder, 'account' | 'paidToSelf'>> {
  readonly place: Coverage;
}

function selfPaymentsPath(place: Coverage): string {
  const path = assetPath(place);
  return `${path}${path.includes('?') ? '&' : '?'}type=self`;
}

/** Points out the payments to oneself below computed balances. */
export function SelfPayments({ place, ...paid }: Props) {
  const text = assetTexts.useText();
  const [words] = selfPaymentTexts(paid);
  return (
    words !== undefined && (
      <p className="self-payments">
        {shownText(words)}{' '}
        <Link to={selfPaymentsPath(place)} className="screen-only">
          {text('showSelfPayments')}
        </Link>
      </p>
    )
  );
}

/** The same in a table's row. */
export function SelfPaymentMark({ place, paidToSelf }: Props) {
  const text = assetTexts.useText();
  return (
    paidToSelf !== undefined && (
      <Link to={selfPaymentsPath(place)} className="self-payment-mark">
        {text('paidItself', { amount: formatDecimal(paidToSelf.amount) })}
      </Link>
    )
  );
}
