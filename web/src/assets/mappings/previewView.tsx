import { Alert } from 'antd';
import { fitText, ruleText } from '#ledger/assets/fitText.ts';
import type { MappingPreview } from '#ledger/assets/mappingPreview.ts';
import type { Account } from '#ledger/names/account.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { AmountCell, AssetDoubts, Reconciliation, Table } from '../assetParts.tsx';
import { BalanceCell } from '../certainty.tsx';
import { pathTexts } from '../../shared/assets/pathTexts.ts';
import { keyed, shownText } from '../../shared/assets/transferParts.tsx';
import { shownLabel, shownName } from '../../shared/names/longNames.tsx';
import { TraceLink } from '../../shared/parts/transactionCells.tsx';
import { mappingTexts } from '../../shared/mappings/texts.ts';

/** The names are not links, because a mapping has no pages before it is saved. */
const partyText = (account: Account | null, otherwise: 'mint' | 'burn'): string =>
  account === null ? pathTexts.text(otherwise) : shownLabel(account);

/** A journal whose debits count as credits looks like this. */
const hasNoPayment = ({ mapping, assets, assetCount }: MappingPreview): boolean =>
  mapping.kind !== 'items' && assets.length === assetCount && assets.every(({ paid }) => paid.count === 0);

/** What a draft gives for real records, and what speaks against it. */
export function PreviewView({ preview }: { readonly preview: MappingPreview }) {
  const text = mappingTexts.useText();
  const { fit, objection, objectionRule, laterBlocks, lastBlock: block, holders, transferCount } = preview;
  const isEmpty = holders.length + transferCount === 0;
  const doubt = isEmpty
    ? text('nothing')
    : objection && `${text(`doubt_${objection}`)} ${shownText(ruleText(objectionRule!))}`;
  return (
    <>
      <p>
        {shownText(fitText(fit))} {laterBlocks === 0 && text('whole', { block })}{' '}
        {preview.reconciliation !== null && <Reconciliation of={preview} />}
      </p>
      {doubt !== undefined && <Alert type="warning" title={text('doubtful')} description={doubt} />}
      {doubt === undefined && hasNoPayment(preview) && <Alert type="info" title={text('noPayment')} />}
      <AssetDoubts
        items={preview.omissions}
        first={laterBlocks > 0 && text('bounded', { block, count: laterBlocks })}
      />
      {!isEmpty && (
        <div className="mapping-preview">
          <Holders preview={preview} />
          <Transfers preview={preview} />
        </div>
      )}
    </>
  );
}

function Holders({ preview }: { readonly preview: MappingPreview }) {
  const text = mappingTexts.useText();
  const { holders, chaincode, mapping } = preview;
  const title = text('holders', { block: preview.lastBlock });
  const hasNames = holders.some(({ asset }) => asset !== chaincode);
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <Table
        answer={preview}
        columns={mapping.kind === 'items' ? ['owner', 'itemCount'] : [hasNames && 'asset', 'account', 'balance']}
      >
        {keyed(holders).map(({ item, key }) => (
          <tr key={key}>
            {hasNames && <td className="wrapping">{shownName(item.asset)}</td>}
            <td className="wrapping">{shownLabel(item.account)}</td>
            <BalanceCell of={item.amount} answer={preview} />
          </tr>
        ))}
      </Table>
      {preview.hasMoreHolders && <p className="muted">{text('moreHolders', { count: holders.length })}</p>}
    </section>
  );
}

function Transfers({ preview }: { readonly preview: MappingPreview }) {
  const text = mappingTexts.useText();
  const { transfers, transferCount, channel, chaincode, mapping } = preview;
  const title = text('latest', { shown: transfers.length, count: formatDecimal(String(transferCount)) });
  const hasNames = transfers.some(({ asset }) => asset !== chaincode);
  const hasAmounts = mapping.kind !== 'items';
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <Table columns={['from', 'to', hasNames && 'asset', hasAmounts && 'amount', 'transaction']}>
        {keyed(transfers).map(({ item, key }) => (
          <tr key={key}>
            <td className="wrapping">{partyText(item.from, 'mint')}</td>
            <td className="wrapping">{partyText(item.to, 'burn')}</td>
            {hasNames && <td className="wrapping">{shownName(item.asset)}</td>}
            {hasAmounts && <AmountCell of={item.amount} />}
            <td>
              <TraceLink of={{ channel, txId: item.txId }} />
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
}
