import { useAssets } from '../shared/assets/assetQueries.ts';
import { DiscrepancySentence, keyed } from '../shared/assets/transferParts.tsx';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import type { PanelProps } from './scope.ts';
import { pathTexts } from '../shared/assets/pathTexts.ts';
import { assetTexts } from './texts.ts';

export function Discrepancies({ scope }: PanelProps) {
  const text = assetTexts.useText();
  const query = useAssets('listDiscrepancies', scope);
  return (
    <Panel title={text('findings')} className="pad">
      <p className="muted">{text('discrepancyHint')}</p>
      {query.data === undefined ? (
        <PendingPart query={query} />
      ) : (
        <ul className="discrepancies">
          {keyed(query.data.items).map(({ item, key }) => (
            <li key={key}>
              <DiscrepancySentence of={item} /> <TraceLink of={{ channel: scope.channel, txId: item.txId }} />{' '}
              {pathTexts.text('oneBlock', { block: item.block })}
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
