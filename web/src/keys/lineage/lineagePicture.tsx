import { useMemo, useState } from 'react';
import { useNavigate } from 'react-router';
import type { Lineage, LineageRecord } from '#ledger/lineage/answers.ts';
import { recordId } from '#ledger/lineage/recordIds.ts';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { LineageGraph } from './lineageGraph.tsx';
import { useLineageAddress } from './lineageQueries.ts';
import { evidenceKey, LinkEvidence } from './linkEvidence.tsx';
import { sideText } from './model/captions.ts';
import { foldFans, START } from './model/foldFans.ts';
import { RecordLink } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';

const EXPLAINED_LINKS = 3;

/** The graph, and below it the evidence of the arrow or the records of the fan that the user has clicked. */
export function LineagePicture({ record, lineage }: { readonly record: LineageRecord; readonly lineage: Lineage }) {
  const text = lineageTexts.useText();
  const navigate = useNavigate();
  const { recordPath } = useLineageAddress();
  const folded = useMemo(() => foldFans(record, lineage), [record, lineage]);
  // Another answer gives the same IDs to other records, so a click holds only for the drawing that it was made on.
  const [click, setClick] = useState({ folded, id: null as string | null });
  const chosen = click.folded === folded ? click.id : null;
  const recordsOf = (id: string | null) =>
    folded.groups.find((group) => group.id === id && id !== START)?.records ?? [];
  const links = folded.bundles.find(({ id }) => id === chosen)?.links ?? [];
  const fan = recordsOf(chosen);
  const choose = (id: string | null) => {
    const [only, ...others] = recordsOf(id);
    if (only !== undefined && others.length === 0) {
      void navigate(recordPath(only.key, only.life?.number));
    } else {
      setClick({ folded, id });
    }
  };
  return (
    <>
      <p className="muted lineage-sides" aria-hidden>
        <span>{lineage.madeFrom.length > 0 && `← ${sideText(lineage, 'madeFrom')}`}</span>
        <span>{lineage.wentInto.length > 0 && `${sideText(lineage, 'wentInto')} →`}</span>
      </p>
      <LineageGraph folded={folded} fields={lineage.linkingFields} chosen={chosen} onChoose={choose} />
      <div className="pad lineage-chosen" aria-live="polite">
        {links.length + fan.length === 0 ? (
          <p className="muted">{text('graphHint')}</p>
        ) : (
          <div className="lineage-note">
            {links.slice(0, EXPLAINED_LINKS).map((link) => (
              <LinkEvidence key={evidenceKey(link)} of={link} />
            ))}
            {links.length > EXPLAINED_LINKS && <p>{text('moreLinks', { count: links.length - EXPLAINED_LINKS })}</p>}
            <p className="lineage-names">
              {fan.map((one) => (
                <RecordLink key={recordId(one)} name={one.key} life={one.life?.number} />
              ))}
            </p>
            <LinkButton onClick={() => choose(null)}>{text('close')}</LinkButton>
          </div>
        )}
        {folded.groups.some(({ continues }) => continues) && <p className="warn-text">{text('cut')}</p>}
      </div>
    </>
  );
}
