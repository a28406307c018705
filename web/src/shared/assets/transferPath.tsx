import { Link } from 'react-router';
import type { Transfer } from '#ledger/assets/answers.ts';
import { isDelegated } from '#ledger/assets/signer.ts';
import { quantityText } from '#ledger/assets/transferText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { tracePath } from '#trace/pagePaths.ts';
import type { AssetSource } from './assetQueries.ts';
import { keyed, shownText } from './transferParts.tsx';
import { formatDate } from '../model/time.ts';
import { Party, Signer, TransferTime } from './transferCells.tsx';
import { pathTexts } from './pathTexts.ts';
import './transferPath.css';

/** Transfers as accounts with arrows between them. A payer is not repeated if it was the previous payee. */
export function TransferPath({
  transfers,
  source,
}: {
  readonly transfers: readonly Transfer[];
  readonly source: AssetSource;
}) {
  const text = pathTexts.useText();
  return (
    <ol className="transfer-path">
      {keyed(transfers).map(({ item, key }) => (
        <li key={key}>
          {(item.from === null || item.from.id !== transfers[key - 1]?.to?.id) && (
            <span className="path-account">
              <Party account={item.from} place={source} otherwise="mint" />
            </span>
          )}
          <span className="path-arrow">
            {source.mapping.kind === 'items' ? (
              <small>
                <TransferTime of={item} format={formatDate} />
              </small>
            ) : (
              <b>{shownText(quantityText(withShortNames(item), source))}</b>
            )}
            <small>
              <Link to={tracePath(source.channel, item.txId)} title={item.txId}>
                {text('oneBlock', { block: item.block })}
              </Link>
              {isDelegated(item) && <> {pathTexts.rich('signedBy', { account: <Signer account={item.signer} /> })}</>}
            </small>
          </span>
          <span className="path-account">
            <Party account={item.to} place={source} otherwise="burn" />
          </span>
        </li>
      ))}
    </ol>
  );
}
