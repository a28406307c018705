import { Button, Spin } from 'antd';
import { Link } from 'react-router';
import type { RelatedGroup, RelatedRecords } from '#ledger/related/answers.ts';
import { relationText } from '#ledger/related/relatedText.ts';
import { casePath } from '#trace/pagePaths.ts';
import { QueryError } from '../../shared/parts/inlineError.tsx';
import { KeyText } from '../../shared/parts/keyLink.tsx';
import { inWords } from '../model/inWords.ts';
import { RelatedTable } from './relatedTable.tsx';
import { recordTexts } from './texts.ts';
import type { Extent, useRelated } from './useRelated.ts';
import './record.css';

/** The API lists no more. */
const MAX_ROWS = 200;

interface Props {
  readonly query: ReturnType<typeof useRelated>;
  readonly onExtend: (more: Extent) => void;
}

/** The records that the key in the address names, and the records that name it. */
export function RelatedPanel({ query, onExtend }: Props) {
  const text = recordTexts.useText();
  const related = query.data;
  const isBusy = query.isLoading || query.isPlaceholderData;
  if (related === undefined && !isBusy && !query.isError) {
    return null;
  }
  return (
    <section className="panel pad stack related" aria-label={text('related')} aria-busy={isBusy}>
      <div className="header-line">
        <h2>{text('related')}</h2>
        {isBusy && (
          <span className="muted">
            <Spin size="small" /> {text('searching')}
          </span>
        )}
        <span className="actions key-actions">
          {related?.unsearched.some(({ reason }) => reason === 'limit') === true && (
            <Button size="small" onClick={() => onExtend({ search: 'all' })}>
              {text('searchAll')}
            </Button>
          )}
          {typeof related?.id === 'string' && (
            <Link to={casePath(related.id)}>
              {recordTexts.rich('file', { value: <KeyText name={related.id} isPassive isShort /> })}
            </Link>
          )}
        </span>
      </div>
      <QueryError query={query} />
      {related !== undefined && <Groups related={related} onMore={() => onExtend({ limit: MAX_ROWS })} />}
    </section>
  );
}

function Groups({ related, onMore }: { readonly related: RelatedRecords; readonly onMore: () => void }) {
  const text = recordTexts.useText();
  const [likely, byChance] = [false, true].map((mark) => related.groups.filter((one) => one.mayBeChance === mark));
  const sections = (groups: readonly RelatedGroup[]) =>
    Array.from(
      Map.groupBy(groups, ({ relation }) => relation),
      ([relation, own]) => (
        <div key={relation} className="related-groups">
          <h3>{inWords(relationText({ relation }))}</h3>
          {own.map((group) => (
            <RelatedTable key={idOf(group)} group={group} related={related} onMore={onMore} />
          ))}
        </div>
      ),
    );
  return (
    <>
      {related.groups.length === 0 && <p className="muted">{text(related.isComplete ? 'none' : 'noneFound')}</p>}
      {sections(likely!)}
      {byChance!.length > 0 && (
        <details>
          <summary className="muted">{text('byChance', { count: byChance!.length })}</summary>
          {sections(byChance!)}
        </details>
      )}
    </>
  );
}

const idOf = ({ channel, chaincode, kind, own, other, value, rows }: RelatedGroup): string =>
  JSON.stringify([channel, chaincode, kind, own, other, value, rows[0]?.isDeleted]);
