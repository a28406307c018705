import { useQueryClient } from '@tanstack/react-query';
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { Coverage } from '#ledger/assets/answers.ts';
import { fitText } from '#ledger/assets/fitText.ts';
import { periodText } from '#ledger/wording/periodText.ts';
import { assetPath } from '#trace/pagePaths.ts';
import { shownText } from '../shared/assets/transferParts.tsx';
import { editMappingPath } from '../shared/mappings/queries.ts';
import { formatMinute } from '../shared/model/time.ts';
import { timeZone } from '../shared/model/timeZone.ts';
import { userText } from '../shared/model/userText.ts';
import { shownName, WholeName } from '../shared/names/longNames.tsx';
import { AssetDoubts } from './assetParts.tsx';
import type { Scope } from './scope.ts';
import { countsRecords } from './model/countsRecords.ts';
import { assetTexts } from './texts.ts';

interface Props {
  /** Follows the name of the chaincode. */
  readonly title?: ReactNode;
  readonly scope: Scope;
  readonly coverage: Coverage;
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

/** The first panel of a page about one chaincode. It says what the page covers, and what it may lack. */
export function AssetHead({ title, scope: { asset, from, to }, coverage, actions, children }: Props) {
  const text = assetTexts.useText();
  const { channel, chaincode, mapping, fit, dating, firstBlock, lastBlock } = coverage;
  const explained = fit !== undefined && shownText(fitText(fit));
  const facts = [
    channel,
    from !== undefined &&
      text(to === undefined ? 'since' : 'between', { from: formatMinute(from), to: formatMinute(to) }),
    dating === undefined && firstBlock <= 1
      ? text('wholeLedger', { lastBlock })
      : shownText(periodText(coverage, formatMinute)),
    text('timesIn', { zone: timeZone() }),
  ];
  return (
    <section className="panel pad stack">
      <div>
        <div className="header-line">
          <h1>
            <Link to={assetPath(coverage)} className="node-link">
              {userText(chaincode)}
            </Link>
            {mapping.isAdditional && ` / ${mapping.name}`}
            {asset !== undefined && asset !== chaincode && (
              <>
                {' '}
                / {shownName(asset)}
                <WholeName of={asset} />
              </>
            )}
            {title !== undefined && <> / {title}</>}
          </h1>
          <span className="actions screen-only">
            {actions}
            <RefreshButton />
          </span>
        </div>
        <p className="muted">{userText(facts.filter(Boolean).join(' · '))}</p>
      </div>
      <AssetDoubts items={coverage.omissions} />
      {countsRecords(mapping) && (
        <p>
          {text('guessedItems', { name: mapping.name })} {explained}{' '}
          <Link to={editMappingPath(coverage)} className="screen-only">
            {text('chooseRecords')}
          </Link>
        </p>
      )}
      {children}
      {!countsRecords(mapping) && (
        <p className="muted">
          {userText(originText(mapping))} {explained}
        </p>
      )}
    </section>
  );
}

function originText({ name, isConfigured, saved }: Coverage['mapping']): string {
  return saved === undefined
    ? assetTexts.text(isConfigured ? 'configured' : 'guessed', { name })
    : assetTexts.text('saved', { name, by: saved.by, at: formatMinute(saved.at) });
}

export function RefreshButton() {
  const queries = useQueryClient();
  return (
    <Button size="small" onClick={() => void queries.invalidateQueries({ queryKey: ['assets'] })}>
      {assetTexts.text('refresh')}
    </Button>
  );
}
