import { useState } from 'react';
import type { PatternList } from '#ledger/assets/answers.ts';
import { useAssets } from '../shared/assets/assetQueries.ts';
import { transferTexts } from '../shared/assets/texts.ts';
import { keyed } from '../shared/assets/transferParts.tsx';
import { shownName } from '../shared/names/longNames.tsx';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { FurtherOmissions } from './assetParts.tsx';
import { Empty } from './certainty.tsx';
import type { PanelProps } from './scope.ts';
import { assetTexts } from './texts.ts';
import { TransferPath } from './transferPath.tsx';

const PAGE = 4;

export function Patterns({ scope, overview }: PanelProps) {
  const text = assetTexts.useText();
  const query = useAssets<PatternList>('/patterns', scope);
  const [shown, setShown] = useState(PAGE);
  const patterns = query.data?.items ?? [];
  return (
    <Panel title={text('patterns')} className="pad">
      {query.data === undefined ? (
        <PendingPart query={query} />
      ) : patterns.length === 0 ? (
        <Empty answer={query.data} />
      ) : (
        <div className="stack">
          <p className="muted">{text('patternHint')}</p>
          <FurtherOmissions answers={[query.data]} head={overview} />
          {keyed(patterns.slice(0, shown)).map(({ item: { kind, count, transfers }, key }) => (
            <div key={key} data-pattern={kind}>
              <h3>
                {text(kind === 'ring' && overview.mapping.kind === 'items' ? 'itemRing' : kind, {
                  count,
                  asset: shownName(transfers[0]?.asset ?? ''),
                })}
              </h3>
              <TransferPath transfers={transfers} source={overview} />
              {count > transfers.length && (
                <p className="muted">{transferTexts.text('more', { count: count - transfers.length })}</p>
              )}
            </div>
          ))}
          {patterns.length > shown && (
            <LinkButton onClick={() => setShown(shown + PAGE)}>{text('showMore')}</LinkButton>
          )}
        </div>
      )}
    </Panel>
  );
}
