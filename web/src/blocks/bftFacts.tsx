import type { BlockDetails } from '../shared/api/types.ts';
import { PhaseList } from '../shared/bft/phaseList.tsx';
import { bftTexts } from '../shared/bft/texts.ts';
import { displayNames } from '../shared/model/names.ts';

/** The view and the phases of a BFT block. The header names its proposer and signers. */
export function BftFacts({ block: { bft } }: { readonly block: BlockDetails }) {
  const text = bftTexts.useText();
  if (bft === undefined || (bft.view === null && bft.phases.length === 0)) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="h-bft">
      <h2 id="h-bft">{text('title')}</h2>
      <div className="block-bft">
        <dl className="facts">
          <dt>{text('view')}</dt>
          <dd>{bft.view ?? text('unknown')}</dd>
        </dl>
        <PhaseList agreement={bft} nameOf={(id) => displayNames([id]).get(id) ?? id} />
      </div>
    </section>
  );
}
