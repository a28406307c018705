import { Segmented } from 'antd';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import type { Transfer } from '#ledger/assets/answers.ts';
import { TRANSFER_TYPES } from '#ledger/assets/assetReader.ts';
import { addressOf } from '../shared/api/client.ts';
import { useAccounts } from '../shared/assets/assetQueries.ts';
import { shownLabel } from '../shared/names/longNames.tsx';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { itemsIn, NoAccount } from './accountFinder.tsx';
import { AddressForm } from './addressForm.tsx';
import { CsvButton } from './assetParts.tsx';
import { PagedList, type TransferQuery, useTransfers } from './pagedList.tsx';
import type { PanelProps } from './scope.ts';
import { assetTexts } from './texts.ts';
import { TransferTable } from './transferTable.tsx';

/** The transfers of a chaincode, latest first, with their filters. */
export function Transfers({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const type = TRANSFER_TYPES.find((one) => one === params.get('type'));
  const name = params.get('party') ?? '';
  const found = useAccounts(name);
  const accounts = found.data === undefined ? [] : itemsIn(found.data, overview).map((one) => one.account);
  const [chosen, choose] = useState<string | null>(null);
  // A name most likely means the client, even if an account has that name as its plain text.
  const account =
    accounts.find(({ id }) => id === chosen) ?? accounts.find(({ identity }) => identity !== null) ?? accounts[0];
  const amount = (bound: string) => params.get(bound)?.replaceAll(',', '');
  const query = { ...scope, type, min: amount('min'), max: amount('max'), account: account?.id };
  const isResolved = name === '' || account !== undefined;
  const hasAmounts = overview.mapping.kind !== 'items';
  return (
    <section className="panel asset-transfers" aria-label={text('transfers')}>
      <div className="pad stack">
        <div className="header-line">
          <h2>{text('transfers')}</h2>
          <Segmented
            aria-label={text('type')}
            value={type ?? 'all'}
            options={(['all', ...TRANSFER_TYPES] as const).map((value) => ({ value, label: text(`type_${value}`) }))}
            onChange={(value) => put({ type: value === 'all' ? null : value })}
          />
          <span className="actions">{isResolved && <CsvButton href={addressOf('exportTransfers', query)} />}</span>
        </div>
        <div className="header-line">
          <AddressForm fields={[hasAmounts && 'min', hasAmounts && 'max', 'party']} button="filter" />
          {accounts.length > 1 && (
            <Segmented
              aria-label={text('whichAccount')}
              value={account?.id ?? ''}
              options={accounts.map((one) => ({ value: one.id, label: shownLabel(one) }))}
              onChange={choose}
            />
          )}
        </div>
        {!isResolved &&
          (found.data === undefined ? <PendingPart query={found} /> : <NoAccount name={name} place={overview} />)}
      </div>
      {isResolved && <Matches query={query} overview={overview} />}
    </section>
  );
}

function Matches({ query, overview }: Pick<PanelProps, 'overview'> & { readonly query: TransferQuery }) {
  const list = useTransfers(query);
  const table = (transfers: readonly Transfer[]) => <TransferTable transfers={transfers} source={overview} />;
  return <PagedList list={list} head={overview} show={table} />;
}
