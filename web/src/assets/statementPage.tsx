import { Button } from 'antd';
import { useEffect } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { Statement, Transfer } from '#ledger/assets/answers.ts';
import { flowPath } from '#trace/pagePaths.ts';
import { addressOf } from '../shared/api/client.ts';
import { useAction } from '../shared/api/useAction.ts';
import { useAssets } from '../shared/assets/assetQueries.ts';
import { transferTexts } from '../shared/assets/texts.ts';
import { EvidenceButton } from '../shared/evidence/evidenceButton.tsx';
import { AccountName } from '../shared/names/accountName.tsx';
import { shownLabel } from '../shared/names/longNames.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import '../shared/report/report.css';
import { AddressForm } from './addressForm.tsx';
import { AssetHead } from './assetHead.tsx';
import { CsvButton } from './assetParts.tsx';
import { AssetsFrame } from './assetsFrame.tsx';
import { Empty } from './certainty.tsx';
import { Counterparties } from './counterparties.tsx';
import { PagedList, useTransfers } from './pagedList.tsx';
import { type Scope, useScope } from './scope.ts';
import { Balances, BalanceTable } from './statementBalances.tsx';
import { assetTexts } from './texts.ts';
import { TransferTable } from './transferTable.tsx';

const PAGE = 100;
/** Printing loads up to this many further pages of entries. */
const PRINTED_PAGES = 19;

/** `/assets/:channel/:chaincode/statement?account=…`: what an account received and paid in a period. */
export const StatementPage = () => (
  <AssetsFrame>
    <AddressedStatement />
  </AssetsFrame>
);

function AddressedStatement() {
  const scope = useScope();
  const account = useSearchParams()[0].get('account') ?? '';
  const query = useAssets('getStatement', { ...scope, account });
  return query.data === undefined ? (
    <PendingPage query={query} />
  ) : (
    <StatementView key={account} scope={scope} statement={query.data} />
  );
}

function StatementView({ scope, statement }: { readonly scope: Scope; readonly statement: Statement }) {
  const text = assetTexts.useText();
  const { account, assets, lastBlock } = statement;
  // The entries and the files end with the statement's last block, so that they match its sums while the ledger grows.
  const period = { ...scope, block: String(lastBlock) };
  const entries = useTransfers({ ...period, account: account.id, order: 'asc', limit: PAGE });
  const printing = useAction({
    async mutationFn() {
      for (let pages = 0, list = entries; pages < PRINTED_PAGES && list.hasNextPage && !list.isError; pages++) {
        list = await list.fetchNextPage();
      }
    },
  });
  const { isSuccess: isPrintable, reset } = printing;
  useEffect(() => {
    if (isPrintable) {
      window.print();
      reset();
    }
  }, [isPrintable, reset]);
  usePageTitle(`FTL: ${text('statement')} ${shownLabel(account)} ${scope.chaincode}`);
  const only = assets.length === 1 ? assets[0] : undefined;
  const asset = only?.asset ?? scope.asset;
  const table = (transfers: readonly Transfer[]) => (
    <TransferTable transfers={transfers} source={statement} own={account.id} />
  );
  return (
    <>
      <AssetHead
        title={
          <>
            {text('statementOf')} <AccountName account={account} />
          </>
        }
        scope={{ ...scope, asset }}
        coverage={statement}
        actions={
          <>
            <Link to={flowPath(scope, account.id, { asset })}>{transferTexts.text('follow')}</Link>
            <Button
              size="small"
              disabled={entries.isPending}
              loading={printing.isPending}
              onClick={() => printing.mutate()}
            >
              {text('print')}
            </Button>
            <CsvButton href={addressOf('exportStatement', { ...period, account: account.id })} />
            <EvidenceButton size="small" about={{ ...period, statement: account.id }} />
          </>
        }
      >
        {assets.length === 0 && <Empty answer={statement} none={text('noEntries')} />}
        {assets.length > 1 && <BalanceTable statement={statement} />}
        {only !== undefined && (
          <>
            <Balances of={only} statement={statement} />
            {only.in.count + only.out.count > 0 && (
              <Counterparties statement={statement} figures={only} isPrinted={isPrintable} />
            )}
          </>
        )}
        <AddressForm
          fields={[(assets.length > 1 || scope.asset !== undefined) && 'asset', 'firstBlock', 'block']}
          button="show"
        />
      </AssetHead>
      <Panel title={text('entries')}>
        <PagedList list={entries} head={statement} show={table} />
        {entries.hasNextPage && <p className="pad print-only">{text('entriesLeftOut')}</p>}
      </Panel>
    </>
  );
}
