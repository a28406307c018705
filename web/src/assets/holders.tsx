import { Segmented } from 'antd';
import { useSearchParams } from 'react-router';
import type { Coverage, Holder } from '#ledger/assets/answers.ts';
import { addressOf } from '../shared/api/client.ts';
import { AccountLink, keyed } from '../shared/assets/transferParts.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { AssetLink, CsvButton, Table } from './assetParts.tsx';
import { BalanceCell, FigureCell } from './certainty.tsx';
import { shareOfLargest } from './model/share.ts';
import { PagedList, useHolders } from './pagedList.tsx';
import { endOf, type PanelProps } from './scope.ts';
import { SelfPaymentMark } from './selfPayments.tsx';
import { assetTexts } from './texts.ts';

const SORTS = ['amount', 'paid', 'received'] as const;
const PAGE = 20;
/** The longest bar leaves the rest of its cell to the name. */
const BAR_PERCENT = 45;

/** The accounts with the largest balances or payments, with a bar for each. */
export function Holders({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const sort = SORTS.find((one) => one === params.get('sort')) ?? 'amount';
  const query = { ...endOf(scope), sort };
  const list = useHolders({ ...query, limit: PAGE });
  const hasNames = overview.assets.some(({ asset }) => asset !== (scope.asset ?? scope.chaincode));
  const table = (holders: readonly Holder[], answer: Coverage) => (
    <Table answer={answer} columns={[hasNames && 'asset', 'account', 'balance', 'paid', 'received']}>
      {keyed(holders).map(({ item, key }) => {
        const comparable = holders.filter(({ asset }) => asset === item.asset).map((one) => one[sort]);
        return (
          <tr key={key}>
            {hasNames && (
              <td className="wrapping">
                <AssetLink asset={item.asset} />
              </td>
            )}
            <td className="wrapping">
              <span
                className="holder-bar"
                style={{ width: `${BAR_PERCENT * shareOfLargest(item[sort], comparable)}%` }}
              />
              <AccountLink account={item.account} place={scope} />
              <SelfPaymentMark place={answer} paidToSelf={item.paidToSelf} />
            </td>
            <BalanceCell of={item.amount} answer={answer} />
            <FigureCell of={item.paid} answer={answer} />
            <FigureCell of={item.received} answer={answer} />
          </tr>
        );
      })}
    </Table>
  );
  return (
    <section className="panel" aria-label={text('holders')}>
      <div className="header-line pad">
        <h2>{text('holdersAfter', { block: (list.data?.pages[0] ?? overview).lastBlock })}</h2>
        <div className="actions">
          <Segmented
            size="small"
            aria-label={text('sortBy')}
            value={sort}
            options={SORTS.map((value) => ({ value, label: text(value === 'amount' ? 'balance' : value) }))}
            onChange={(value) => put({ sort: value })}
          />
          <CsvButton href={addressOf('exportHolders', query)} />
        </div>
      </div>
      <PagedList list={list} head={overview} show={table} />
      <p className="pad muted">{text('paidHint')}</p>
    </section>
  );
}
