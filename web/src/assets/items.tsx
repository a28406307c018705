import type { Coverage, Holder, Transfer } from '#ledger/assets/answers.ts';
import { addressOf } from '../shared/api/client.ts';
import { MixedKinds } from './mappings/mappingLinks.tsx';
import { AccountLink, keyed } from '../shared/assets/transferParts.tsx';
import { shownName } from '../shared/names/longNames.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { Party } from '../shared/assets/transferCells.tsx';
import { AssetLink, CsvButton, Table } from './assetParts.tsx';
import { FigureCell } from './certainty.tsx';
import { PagedList, useHolders, useTransfers } from './pagedList.tsx';
import { endOf, type PanelProps } from './scope.ts';
import { countsRecords } from './model/countsRecords.ts';
import { assetTexts } from './texts.ts';
import { TransferPath } from '../shared/assets/transferPath.tsx';

const PAGE = 20;

export function Owners({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const list = useHolders({ ...endOf(scope), limit: PAGE });
  const title = text('ownersAfter', { block: (list.data?.pages[0] ?? overview).lastBlock });
  const table = (holders: readonly Holder[]) => (
    <Table columns={[countsRecords(overview.mapping) ? 'record' : 'item', 'owner']}>
      {keyed(holders).map(({ item, key }) => (
        <tr key={key}>
          <td className="wrapping">
            <AssetLink asset={item.asset} />
          </td>
          <td className="wrapping">
            <AccountLink account={item.account} place={scope} />
            {/* If transfers are missing, an account can seem to hold an item twice or -1 times. */}
            {item.amount !== '1' && ` (${item.amount})`}
          </td>
        </tr>
      ))}
    </Table>
  );
  return (
    <section className="panel" aria-label={title}>
      <div className="header-line pad">
        <h2>{title}</h2>
        <span className="actions">
          <CsvButton href={addressOf('exportHolders', endOf(scope))} />
        </span>
      </div>
      <PagedList list={list} head={overview} show={table} />
    </section>
  );
}

export function ItemsPerOwner({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const query = { ...endOf(scope), perOwner: true };
  const list = useHolders({ ...query, limit: PAGE });
  const isRecords = countsRecords(overview.mapping);
  const title = text(isRecords ? 'recordsPerOwner' : 'itemsPerOwner');
  const table = (owners: readonly Holder[], answer: Coverage) => (
    <Table columns={['owner', isRecords ? 'recordCount' : 'itemCount']}>
      {owners.map(({ account, amount }) => (
        <tr key={account.id}>
          <td className="wrapping">
            <AccountLink account={account} place={scope} />
          </td>
          <FigureCell of={amount} answer={answer} />
        </tr>
      ))}
    </Table>
  );
  return (
    <section className="panel" aria-label={title}>
      <div className="header-line pad">
        <h2>{title}</h2>
        <span className="actions">
          <CsvButton href={addressOf('exportHolders', query)} />
        </span>
      </div>
      <MixedKinds place={overview} />
      <PagedList list={list} head={overview} show={table} />
    </section>
  );
}

export function BurntItems({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const list = useTransfers({ ...scope, type: 'burn', limit: PAGE });
  const table = (burns: readonly Transfer[]) => (
    <Table columns={['item', 'lastOwner', 'block', 'transaction']}>
      {keyed(burns).map(({ item, key }) => (
        <tr key={key}>
          <td className="wrapping">
            <AssetLink asset={item.asset} />
          </td>
          <td className="wrapping">
            <Party account={item.from} place={scope} otherwise="mint" />
          </td>
          <td>{item.block}</td>
          <td>
            <TraceLink of={{ channel: scope.channel, txId: item.txId }} />
          </td>
        </tr>
      ))}
    </Table>
  );
  return (
    <Panel title={text('burntItems')}>
      <PagedList list={list} head={overview} show={table} />
    </Panel>
  );
}

/** The owners of one item, from the first to the last. */
export function ItemPath({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const list = useTransfers({ ...scope, order: 'asc' });
  const path = (transfers: readonly Transfer[]) => <TransferPath transfers={transfers} source={overview} />;
  return (
    <Panel title={text('pathOf', { asset: shownName(scope.asset ?? '') })} className="pad">
      <PagedList list={list} head={overview} show={path} />
    </Panel>
  );
}
