import type { Coverage, Transfer } from '#ledger/assets/answers.ts';
import { isDelegated } from '#ledger/assets/signer.ts';
import { isSelfPayment } from '#ledger/assets/statementEntries.ts';
import { negate } from '#ledger/tables/decimal.ts';
import { FollowLink, keyed } from '../shared/assets/transferParts.tsx';
import { formatDateTime } from '../shared/model/time.ts';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { Party, Signer, TransferTime } from '../shared/assets/transferCells.tsx';
import { AmountCell, AssetLink, Table } from './assetParts.tsx';
import { FigureCell } from './certainty.tsx';
import { assetTexts } from './texts.ts';

interface Props {
  readonly transfers: readonly Transfer[];
  readonly source: Coverage;
  /** In a statement, this is the account's ID. Its payments are then negative, and each row has its balance. */
  readonly own?: string;
}

const formatSecond = (iso: string) => formatDateTime(iso).slice(0, 19);

export function TransferTable({ transfers, source, own }: Props) {
  const hasAmounts = source.mapping.kind !== 'items';
  const hasBalances = hasAmounts && own !== undefined;
  const hasNames = transfers.some(({ asset }) => asset !== source.chaincode);
  return (
    <Table
      answer={source}
      columns={[
        'block',
        'time',
        'transaction',
        'from',
        'to',
        hasNames && 'asset',
        hasAmounts && 'amount',
        hasBalances && 'balance',
        'signer',
        'follow',
      ]}
    >
      {keyed(transfers).map(({ item, key }) => (
        <tr key={key}>
          <td>{item.block}</td>
          <td>
            <TransferTime of={item} format={formatSecond} />
          </td>
          <td>
            <TraceLink of={{ channel: source.channel, txId: item.txId }} />
          </td>
          <td className="wrapping">
            <Party account={item.from} place={source} otherwise="mint" />
          </td>
          <td className="wrapping">
            <Party account={item.to} place={source} otherwise="burn" />
            {isSelfPayment(item) && <span className="self-payment-mark">{assetTexts.text('toItself')}</span>}
          </td>
          {hasNames && (
            <td className="wrapping">
              <AssetLink asset={item.asset} />
            </td>
          )}
          {hasAmounts && <AmountCell of={hasBalances && item.to?.id !== own ? negate(item.amount) : item.amount} />}
          {hasBalances && <FigureCell of={item.balance!} answer={source} />}
          <td className="wrapping" data-column="signer" data-delegated={isDelegated(item)}>
            <Signer account={item.signer} />
          </td>
          <td data-column="follow">
            <FollowLink transfer={item} source={source} />
          </td>
        </tr>
      ))}
    </Table>
  );
}
