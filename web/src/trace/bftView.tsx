import type { Trace } from '../shared/api/types.ts';
import { PhaseList } from '../shared/bft/phaseList.tsx';
import { bftTexts } from '../shared/bft/texts.ts';
import { namesOf } from './model/sentences.ts';

/** Shows who proposed and signed the block, and how long each ordering phase took. Complaints appear in the sentence list. */
export function BftView({ trace }: { readonly trace: Trace }) {
  const text = bftTexts.useText();
  const { bft, block } = trace;
  if (bft === undefined || block === null) {
    return null;
  }
  const nameOf = (id: string) => namesOf(trace).get(id) ?? id;
  return (
    <section className="panel pad" aria-labelledby="h-bft">
      <h2 id="h-bft">{text('title')}</h2>
      <dl className="facts">
        <dt>{text('proposer')}</dt>
        <dd title={bft.proposer ?? undefined}>{bft.proposer === null ? text('unknown') : nameOf(bft.proposer)}</dd>
        <dt>{text('view')}</dt>
        <dd>{bft.view ?? text('unknown')}</dd>
        <dt>{text('signers')}</dt>
        <dd title={bft.signers.join('\n')}>
          {bft.signers.map(nameOf).join(', ') || text('unknown')}
          {bft.signersSource === 'record' && <div className="muted">{text('signersRecorded')}</div>}
        </dd>
      </dl>
      <PhaseList agreement={bft} nameOf={nameOf} />
    </section>
  );
}
