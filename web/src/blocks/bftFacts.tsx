import type { BlockDetails } from '../shared/api/types.ts';
import { PhaseList } from '../shared/bft/phaseList.tsx';
import { bftTexts } from '../shared/bft/texts.ts';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { Panel } from '../shared/parts/panel.tsx';

/** The view and the phases of a BFT block. The header names its proposer and signers. */
export function BftFacts({ block: { bft } }: { readonly block: BlockDetails }) {
  const text = bftTexts.useText();
  const nameOf = useNodeName();
  if (bft === undefined || (bft.view === null && bft.phases.length === 0)) {
    return null;
  }
  return (
    <Panel title={text('title')}>
      <div className="block-bft">
        <dl className="facts">
          <dt>{text('view')}</dt>
          <dd>{bft.view ?? text('unknown')}</dd>
        </dl>
        <PhaseList agreement={bft} nameOf={nameOf} />
      </div>
    </Panel>
  );
}
