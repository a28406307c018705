import type { Transfer } from '#ledger/assets/answers.ts';
import { isDelegated } from '#ledger/assets/signer.ts';
import { negate } from '#ledger/tables/decimal.ts';
import type { AssetSource } from '../shared/assets/assetQueries.ts';
import { FollowLink, keyed } from '../shared/assets/transferParts.tsx';
import { formatDateTime } from '../shared/model/time.ts';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { AmountCell, AssetLink, Party, Signer, Table } from './assetParts.tsx';

interface Props {
  readonly transfers: readonly Transfer[];
  readonly source: AssetSource;
  /** In a statement, this is the account's ID. Its payments are then negative, and each row has its balance. */
  readonly own?: string;
}

export function TransferTable({ transfers, source, own }: Props) {
  const hasAmounts = source.mapping.kind !== 'items';
  const hasBalances = hasAmounts && own !== undefined;
  const hasNames = transfers.some(({ asset }) => asset !== source.chaincode);
  return (
    <Table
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
          <td>{formatDateTime(item.time).slice(0, 19)}</td>
          <td>
            <TraceLink of={{ channel: source.channel, txId: item.txId }} />
          </td>
          <td className="wrapping">
            <Party account={item.from} place={source} otherwise="mint" />
          </td>
          <td className="wrapping">
            <Party account={item.to} place={source} otherwise="burn" />
          </td>
          {hasNames && (
            <td className="wrapping">
              <AssetLink asset={item.asset} />
            </td>
          )}
          {hasAmounts && <AmountCell of={hasBalances && item.from?.id === own ? negate(item.amount) : item.amount} />}
          {hasBalances && <AmountCell of={item.balance ?? ''} />}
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
