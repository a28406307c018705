import { Button, Spin } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import type { LineagePage } from '../../../../server/lineage/schemas.ts';
import { addressOf } from '../../shared/api/client.ts';
import { SaveLineageChoice } from '../../shared/mappings/saveLineageChoice.tsx';
import { formatCount } from '../../shared/model/countWords.ts';
import { QueryError } from '../../shared/parts/inlineError.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { Caveats, isAboutEvidence } from './caveats.tsx';
import { ChoiceSummary } from './choiceSummary.tsx';
import { FieldChoice } from './fieldChoice.tsx';
import { LineagePicture } from './lineagePicture.tsx';
import { useChooseFields, useLineage, useLineageAddress } from './lineageQueries.ts';
import { LineageTable } from './lineageTable.tsx';
import { SIDES } from './model/foldFans.ts';
import { openFields } from './model/openFields.ts';
import { mayLackDescendants } from './model/records.ts';
import { OtherLives } from './otherLives.tsx';
import { lineageTexts } from './texts.ts';
import './lineage.css';

/** What the key in the address was made from and went into. Without contents it shows nothing, because the key's value says why. */
export function LineagePanel() {
  const text = lineageTexts.useText();
  const query = useLineage();
  const { hasChoice, recallPath } = useLineageAddress();
  const choose = useChooseFields();
  const [isChoosing, setChoosing] = useState(false);
  const lineage = query.data?.hasContents === true ? query.data : null;
  const reset = hasChoice && <LinkButton onClick={() => choose(null)}>{text('resetChoice')}</LinkButton>;
  if (query.isLoading) {
    return (
      <section className="panel" aria-label={text('title')} aria-busy>
        <div className="pad muted">
          <Spin size="small" /> {text('loading')}
        </div>
      </section>
    );
  }
  if (lineage === null) {
    return (
      query.isError && (
        <section className="panel pad" aria-label={text('title')}>
          <QueryError query={query} />
          {reset}
        </section>
      )
    );
  }
  const { record } = lineage;
  const hasLinks = record !== null && lineage.links.length > 0;
  const chooser = (hasLinks || lineage.linkingFields.length > 0) && (
    <LinkButton aria-expanded={isChoosing} onClick={() => setChoosing(!isChoosing)}>
      {text('chooseFields')}
    </LinkButton>
  );
  return (
    <section className="panel lineage" aria-label={text('title')} aria-busy={query.isPlaceholderData}>
      {hasLinks ? (
        <div className="header-line pad">
          <h2>{text('title')}</h2>
          <span className="muted">{text('upToBlock', { block: lineage.lastBlock })}</span>
          <span className="actions key-actions">
            {chooser}
            <Exports lineage={lineage} />
          </span>
        </div>
      ) : (
        <p className="pad muted">
          {text('noLinks')} {record !== null && <Link to={recallPath}>{text('recall')}</Link>} {chooser}
        </p>
      )}
      <div className="stack lineage-notices">
        <QueryError query={query} />
        {record?.life && <OtherLives life={record.life} />}
        {(isChoosing || lineage.chosenBy !== 'ftl') && (
          <div>
            <p className="muted">
              {text(`chosenBy_${lineage.chosenBy}`)} {reset}
            </p>
            <ChoiceSummary choice={lineage.choice} />
          </div>
        )}
        {(isChoosing || hasChoice) && (
          <SaveLineageChoice
            channel={lineage.channel}
            chaincode={lineage.chaincode}
            fields={lineage.chosenBy === 'request' ? lineage.choice : null}
            onSaved={() => choose(null)}
          />
        )}
        <Caveats
          of={{ ...lineage, omissions: lineage.omissions.filter((one) => !isAboutEvidence(one)) }}
          records={hasLinks ? [record, ...lineage.madeFrom, ...lineage.wentInto] : []}
          links={lineage.links}
          open={openFields(lineage)}
        />
      </div>
      {isChoosing && <FieldChoice lineage={lineage} />}
      {hasLinks && <LineagePicture record={record} lineage={lineage} />}
      {SIDES.map((side) => (
        <LineageTable key={side} lineage={lineage} side={side} />
      ))}
    </section>
  );
}

function Exports({ lineage }: { readonly lineage: LineagePage }) {
  const text = lineageTexts.useText();
  const { query, recallPath } = useLineageAddress();
  const count = lineage.wentInto.filter(({ exists }) => exists).length;
  const number = formatCount(count);
  return (
    <>
      <Button size="small" href={addressOf('exportLineage', query)} download>
        {text('csv')}
      </Button>
      <Link to={recallPath} className={count > 0 ? 'lineage-recall' : ''}>
        {count === 0 || lineage.continues.length > 0 || mayLackDescendants(lineage)
          ? text('recall')
          : text('recallCount', { number })}
      </Link>
    </>
  );
}
