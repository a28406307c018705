import { Button, type ButtonProps } from 'antd';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { ENTRY_SOURCES } from '#trace/entrySources.ts';
import { type Entry, MAX_ENTRIES, useWorthALook, type WorthALookList } from '../../shared/api/worthALook.ts';
import { userText } from '../../shared/model/userText.ts';
import { PendingPart, QueryError } from '../../shared/parts/inlineError.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { useAnchor } from '../../shared/parts/useAnchor.ts';
import { usePutAddress } from '../../shared/parts/usePutAddress.ts';
import { EntryRow, sourceName } from './entryRow.tsx';
import { inWords, isAfter } from './entryWords.ts';
import { entryTexts } from './texts.ts';
import './worthALook.css';

interface Props {
  readonly from: string;
  readonly to: string;
  /** Null in a first visit, when nothing is marked as new. */
  readonly lastVisit: string | null;
}

const PAGE = 10;
/** The entries of the first request. More are requested when the reader gets to their end. */
const FIRST_LIMIT = 50;

/** The ranked list of a period. `source`, `channel` and `chaincode` in the page's address filter it. */
export function WorthALook({ from, to, lastVisit }: Props) {
  const text = entryTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const source = ENTRY_SOURCES.find((one) => one === params.get('source'));
  const [channel, chaincode] = [params.get('channel') || undefined, params.get('chaincode') || undefined];
  const [shown, setShown] = useState(PAGE);
  const limit = shown < FIRST_LIMIT ? FIRST_LIMIT : MAX_ENTRIES;
  const query = useWorthALook({ from, to, source, channel, chaincode, limit });
  useAnchor();
  const list = query.data;
  const fresh = list?.items.filter(({ at }) => isAfter(at, lastVisit)).length ?? 0;
  const place = [channel, chaincode].filter((name) => name !== undefined).join(' / ');
  const choose = (changes: Readonly<Record<string, string | null>>) => {
    setShown(PAGE);
    put(changes);
  };
  return (
    <section
      id="worth-a-look"
      className="panel pad worth-a-look"
      aria-label={text('title')}
      aria-busy={query.isPlaceholderData}
    >
      <header>
        <h2>{text('title')}</h2>
        {list !== undefined && fresh > 0 && (
          <b className="entry-new">
            {list.total > list.items.length
              ? text('newAmong', { count: fresh, shown: list.items.length })
              : text('newCount', { count: fresh })}
          </b>
        )}
      </header>
      {list === undefined ? (
        <PendingPart query={query} />
      ) : (
        <>
          <QueryError query={query} />
          <p className="muted">{inWords(list.caveat)}</p>
          <nav className="entry-sources" aria-label={text('source')}>
            <Choice isOn={source === undefined} onClick={() => choose({ source: null })}>
              {source === undefined ? `${text('all')} ${list.total}` : text('all')}
            </Choice>
            {list.sources
              .filter((one) => one.count > 0 || one.source === source)
              .map((one) => (
                <Choice key={one.source} isOn={one.source === source} onClick={() => choose({ source: one.source })}>
                  {`${sourceName(one.source)} ${one.count}`}
                </Choice>
              ))}
          </nav>
          {place !== '' && (
            <p>
              {text('only', { place: userText(place) })}{' '}
              <LinkButton onClick={() => choose({ source: null, channel: null, chaincode: null })}>
                {text('everything')}
              </LinkButton>
            </p>
          )}
          <Lists list={list} shown={shown} lastVisit={lastVisit} onMore={() => setShown(shown + 2 * PAGE)} />
        </>
      )}
    </section>
  );
}

const Choice = ({ isOn, ...props }: ButtonProps & { readonly isOn: boolean }) => (
  <Button size="small" shape="round" type={isOn ? 'primary' : 'default'} aria-pressed={isOn} {...props} />
);

interface ListsProps extends Pick<Props, 'lastVisit'> {
  readonly list: WorthALookList;
  readonly shown: number;
  readonly onMore: () => void;
}

function Lists({ list, shown, lastVisit, onMore }: ListsProps) {
  const text = entryTexts.useText();
  const { items, total, routine, expected, gaps } = list;
  const rows = (entries: readonly Entry[]) => (
    <ol className="entries">
      {entries.map((entry) => (
        <EntryRow key={JSON.stringify(entry.reports[0]!.subject)} entry={entry} lastVisit={lastVisit} />
      ))}
    </ol>
  );
  const folded = (name: 'routine' | 'expectedList', part: WorthALookList['routine']) =>
    part.total > 0 && (
      <details className={`entries-${name}`}>
        <summary>{text(name, { count: part.total })}</summary>
        {rows(part.items)}
        {part.total > part.items.length && (
          <p className="muted">{text('cut', { count: part.total - part.items.length })}</p>
        )}
      </details>
    );
  const partial = gaps.filter(({ kind }) => kind === 'partial');
  return (
    <>
      {gaps
        .filter(({ kind }) => kind !== 'partial')
        .map((gap) => (
          <p key={gap.message} className="warn-text" data-gap={gap.kind}>
            {inWords(gap)}
          </p>
        ))}
      {total === 0 ? (
        <p>{text(gaps.some(({ kind }) => kind === 'reading') ? 'nothingYet' : 'nothing')}</p>
      ) : (
        rows(items.slice(0, shown))
      )}
      {total > shown &&
        (shown < MAX_ENTRIES ? (
          <Button size="small" className="entries-more" onClick={onMore}>
            {text('more', { count: total - shown })}
          </Button>
        ) : (
          <p className="muted">{text('cut', { count: total - items.length })}</p>
        ))}
      {total > 1 && <p className="muted">{inWords(list.ranking)}</p>}
      {folded('routine', routine)}
      {folded('expectedList', expected)}
      {partial.length > 0 && (
        // Beside an empty list, the reasons are the answer.
        <details className="entry-gaps" open={total === 0}>
          <summary>{text('gaps', { count: partial.length })}</summary>
          <ul>
            {partial.map((gap) => (
              <li key={gap.message}>{inWords(gap)}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
